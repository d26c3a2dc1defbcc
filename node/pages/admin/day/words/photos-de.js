/** The texts about the players' photos in German. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./photos-en.js").default} */
export default {
  photos: "Fotos",
  count: (photos) => counted(photos, "Foto", "Fotos"),
  none: "Im Moment gibt es keine Fotos.",
  used: (size, quota) => `${size} von ${quota}\u00a0MB belegt.`,
  expires: (time) => `Das automatische Löschen beginnt: ${time}.`,
  nearlyFull: "Der Platz für Fotos ist fast oder ganz belegt. Bitte die Administration um mehr.",
  throttled:
    "Fotos warten auf den Handys, weil zu viele auf einmal hochgeladen wurden. Stehen hier viel weniger, überflutet vielleicht jemand die Suche: Schließe die Anmeldung und sperre unbekannte Spieler. Bitte sonst die Administration um mehr Platz.",
  newest: "Neueste",
  faults: { missing: "Foto fehlt", unavailable: "Noch nicht verfügbar, neuer Versuch…", damaged: "Foto beschädigt" },
  storeDown: "Der Server kann die Fotos gerade nicht lesen. Versuche es noch einmal, oder melde es der Administration.",
  photoOf: (team, station) => `Foto von ${team}: ${station}`,
  place: (at, all) => `${count(at)} von ${count(all)}`,
  previous: "Voriges Foto",
  next: "Nächstes Foto",
  removed: "Dieses Foto wurde abgelehnt oder gelöscht.",

  notViewed: "Ungesehen",
  unviewed: (photos) => `${counted(photos, "Foto wurde", "Fotos wurden")} auf diesem Gerät noch nicht angesehen.`,
  allViewed: "Alle Fotos wurden angesehen.",
  judge: (photos) => `${counted(photos, "Foto", "Fotos")} bewerten`,
  open: "Galerie öffnen",
  bonusPoints: "Bonuspunkte",
  giveBonus: "Bonus geben",
  bonusOf: (points) => `Bonus: ${points}`,
  withdrawBonus: "Bonus entfernen",
  hasBonus: "Dieses Foto hat schon einen Bonus bekommen.",
  bonusReason: "Fotobonus",
  withdrawnReason: "Fotobonus entfernt",
  reject: "Ablehnen",
  rejectTitle: "Dieses Foto ablehnen?",
  rejectHelp:
    "Die Punkte entfallen samt Bonus. Die Station lässt sich dann überspringen oder, wenn noch ein Versuch übrig ist, mit einem neuen Foto lösen.",
  rejectedReason: "Foto abgelehnt",
  deletes: {
    photo: "Das Foto wird endgültig gelöscht.",
    player: "Die zugehörigen Fotos werden endgültig gelöscht.",
    hunt: "Alle Fotos werden endgültig gelöscht. Um sie zu behalten, lade sie vorher unter „Fotos“ herunter.",
  },

  pick: "Auswählen",
  picked: "ausgewählt",
  slideshow: "Diashow",
  playAll: "Alle abspielen",
  playPicks: (photos) => `Auswahl abspielen (${count(photos)})`,
  playUnviewed: "Alle vor dem Bildschirm sehen, was darauf ist.",
  pause: "Pause",
  play: "Abspielen",

  download: "Herunterladen",
  downloadHelp: "Alle Fotos, mit einem Ordner je Station, in ZIP-Dateien von bis zu 200\u00a0MB.",
  preparing: "Die Fotos werden geladen. Lass diese Seite offen.",
  prepared: (photos) => `Die Datei ist fertig und enthält ${counted(photos, "Foto", "Fotos")}.`,
  save: "ZIP-Datei herunterladen",
  savePart: (at, all) => `Teil ${at} von ${all} herunterladen`,
  missingInZip: (photos, file) => `Fotos, die der Server nicht mehr hat: ${count(photos)}. Sie stehen in ${file}.`,
  missingList: "Diese Fotos hat der Server nicht mehr:",
  notExported: "Fotos werden gesondert heruntergeladen.",

  quota: "Platz für Fotos (MB)",
  quotaHelp: "1024 MB reichen für etwa 2500 Fotos. Mit 0 kann die Suche keine Fotostationen haben.",
  sheet: { photo: "Ein Foto senden", link: "Link" },
};
