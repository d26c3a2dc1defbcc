/** The texts of the dialogs for organiser links in German. */

/** @type {typeof import("./organiser-en.js").default} */
export default {
  invite: "Organisation übergeben",
  inviteHelp:
    "Das legt eine leere Suche und einen Link dazu an. Wer den Link hat, baut und leitet diese Suche, und keine andere.",
  title: "Name der Suche",
  quota: "Höchstzahl an Teilnehmenden",
  quotaHelp: "Ein Team zählt als eine Person.",
  create: "Link erstellen",
  link: "Organisationslink",
  linkOf: (/** @type {string} */ title) => `Organisationslink: ${title}`,
  shownOnce: "Verschicke diesen Link jetzt: Er wird nur einmal angezeigt. Wer ihn hat, kann die Suche steuern.",
  noneHelp:
    "Diese Suche hat keinen Organisationslink. Damit kann jemand diese Suche bearbeiten und leiten, und keine andere.",
  existsHelp: "Diese Suche hat einen Organisationslink. Ein neuer Link ersetzt ihn, und der alte wird ungültig.",
  needsLimit:
    "Lege zuerst im Editor fest, wie viele höchstens beitreten dürfen. Ein Organisationslink braucht diese Grenze.",
  replace: "Link ersetzen",
  revoke: "Link widerrufen",
  revoked: "Organisationslink widerrufen.",
};
