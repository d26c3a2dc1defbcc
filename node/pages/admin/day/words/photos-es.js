/** The texts about the players' photos in Spanish. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./photos-en.js").default} */
export default {
  photos: "Fotos",
  count: (photos) => counted(photos, "foto", "fotos"),
  none: "Por ahora no hay fotos.",
  used: (size, quota) => `${size} de ${quota}\u00a0MB en uso.`,
  expires: (time) => `Inicio del borrado automático: ${time}.`,
  nearlyFull: "El espacio para fotos está lleno o casi lleno. Pide más a la administración.",
  throttled:
    "Hay fotos esperando en los móviles porque se subieron demasiadas a la vez. Si aquí aparecen muchas menos, puede que alguien esté saturando la búsqueda: cierra la inscripción y expulsa a quienes no conozcas. Si no, pide más espacio a la administración.",
  newest: "Recientes",
  faults: { missing: "Falta la foto", unavailable: "Aún no disponible, reintentando…", damaged: "Foto dañada" },
  storeDown: "El servidor no puede leer las fotos ahora. Inténtalo de nuevo o avisa a la administración.",
  photoOf: (team, station) => `Foto de ${team}: ${station}`,
  place: (at, all) => `${count(at)} de ${count(all)}`,
  previous: "Foto anterior",
  next: "Foto siguiente",
  removed: "Esta foto se ha rechazado o borrado.",

  notViewed: "Sin ver",
  unviewed: (photos) => `${counted(photos, "foto no se ha", "fotos no se han")} visto en este dispositivo.`,
  allViewed: "Se han visto todas las fotos.",
  judge: (photos) => `Valorar ${counted(photos, "foto", "fotos")}`,
  open: "Abrir la galería",
  bonusPoints: "Puntos extra",
  giveBonus: "Dar puntos extra",
  bonusOf: (points) => `Extra: ${points}`,
  withdrawBonus: "Quitar puntos extra",
  hasBonus: "Esta foto ya ha recibido puntos extra.",
  bonusReason: "puntos extra por foto",
  withdrawnReason: "puntos extra por foto retirados",
  reject: "Rechazar",
  rejectTitle: "¿Rechazar esta foto?",
  rejectHelp:
    "Se quitan los puntos, también los extra. Se podrá saltar la estación, o hacer otra foto si queda algún intento.",
  rejectedReason: "foto rechazada",
  deletes: {
    photo: "La foto se borra para siempre.",
    player: "Sus fotos se borran para siempre.",
    hunt: "Todas las fotos se borran para siempre. Para conservarlas, descárgalas antes en «Fotos».",
  },

  pick: "Elegir",
  picked: "elegida",
  slideshow: "Presentación",
  playAll: "Reproducir todas",
  playPicks: (photos) => `Reproducir las elegidas (${count(photos)})`,
  playUnviewed: "Todos los que estén ante la pantalla verán su contenido.",
  pause: "Pausa",
  play: "Reproducir",

  download: "Descarga",
  downloadHelp: "Todas las fotos, con una carpeta por estación, en archivos ZIP de hasta 200\u00a0MB.",
  preparing: "Cargando las fotos. Deja esta página abierta.",
  prepared: (photos) => `El archivo está listo, con ${counted(photos, "foto", "fotos")}.`,
  save: "Descargar el archivo ZIP",
  savePart: (at, all) => `Descargar la parte ${at} de ${all}`,
  missingInZip: (photos, file) => `Fotos que el servidor ya no tiene: ${count(photos)}. La lista está en ${file}.`,
  missingList: "El servidor ya no tiene estas fotos:",
  notExported: "Las fotos se descargan aparte.",

  quota: "Espacio para fotos (MB)",
  quotaHelp: "En 1024 MB caben unas 2500 fotos. Con 0, la búsqueda no puede tener estaciones de foto.",
  sheet: { photo: "Enviar una foto", link: "Enlace" },
};
