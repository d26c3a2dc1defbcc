/** The texts of the dialogs for organiser links in Spanish. */

/** @type {typeof import("./organiser-en.js").default} */
export default {
  invite: "Invitar a organizar",
  inviteHelp:
    "Se crea una búsqueda vacía y un enlace a ella. Con el enlace se prepara y se dirige esa búsqueda, y ninguna otra.",
  title: "Nombre de la búsqueda",
  quota: "Número máximo de jugadores",
  quotaHelp: "Un equipo cuenta como un jugador.",
  create: "Crear enlace",
  link: "Enlace de organización",
  linkOf: (/** @type {string} */ title) => `Enlace de organización: ${title}`,
  shownOnce: "Envía este enlace ahora: solo se muestra una vez. Quien lo tenga controla la búsqueda.",
  noneHelp:
    "Esta búsqueda no tiene enlace de organización. Con uno se puede editar y dirigir esta búsqueda, y ninguna otra.",
  existsHelp:
    "Esta búsqueda tiene un enlace de organización. Un enlace nuevo lo sustituye, y el anterior deja de funcionar.",
  needsLimit: "Fija primero en el editor el número máximo de jugadores. Un enlace de organización necesita ese límite.",
  replace: "Sustituir enlace",
  revoke: "Revocar enlace",
  revoked: "Enlace de organización revocado.",
};
