/** The texts of photo stations in German. */

/** @type {typeof import("./photo-en.js").default} */
export default {
  take: "Foto aufnehmen",
  choose: "Foto auswählen",
  send: "Foto senden",
  discard: "Verwerfen",
  delete: "Foto löschen",
  askDelete: "Dieses Foto wurde noch nicht gesendet. Löschen?",
  yourPhoto: "Dein Foto",
  there: "Nimm es vor Ort auf.",
  about: (what, text) => `${what}: ${text}`,

  preparing: "Dein Foto wird vorbereitet…",
  badFile: {
    heic: "Dieser Browser kann keine HEIC-Fotos lesen. Nimm das Foto hier auf oder wähle ein JPEG.",
    tiff: "Dieser Browser kann keine TIFF- oder RAW-Dateien lesen. Nimm das Foto hier auf oder wähle ein JPEG.",
    huge: "Diese Datei ist zu groß. Wähle ein kleineres Foto.",
    scrambled:
      "Der Fingerprinting-Schutz dieses Browsers würde das Foto unkenntlich machen. Erlaube dieser Seite Canvas-Daten oder nimm einen anderen Browser.",
    unreadable: "Diese Datei ist kein Foto oder beschädigt. Wähle eine andere.",
  },
  tooFar: (metres) => `Du bist noch ${metres} m entfernt. Sende das Foto, wenn du dort bist.`,
  tooMany: (count) =>
    `Nicht gespeichert: Auf diesem Telefon warten schon ${count} Fotos. Geh online, damit sie gesendet werden.`,

  saved: "Foto gespeichert.",
  keptInMemory: "Dieser Browser kann dein Foto nicht speichern. Lass die Seite offen, bis es gesendet ist.",
  uploading: "Wird hochgeladen…",
  checking: "Hochgeladen. Das Ergebnis folgt…",
  waiting: {
    turn: "Dein Foto wird gleich gesendet. Du kannst weiterspielen.",
    offline: "Dein Foto wird gesendet, sobald du wieder online bist.",
    paused: "Dein Foto zählt, sobald das Spiel weitergeht.",
    down: "Der Server kann gerade keine Fotos speichern. Deins bleibt auf diesem Telefon und wird später gesendet.",
    full: "Der Server hat keinen Platz für weitere Fotos. Sag der Spielleitung Bescheid. Deins bleibt so lange auf diesem Telefon.",
    rate: "Es werden gerade viele Fotos gesendet. Deins folgt nach einer kurzen Pause.",
    large: "Der Server lehnt Fotos dieser Größe ab. Sag der Spielleitung Bescheid. Deins bleibt auf diesem Telefon.",
    denied: "Dein Foto wird gesendet, sobald dieses Telefon wieder Zugang hat.",
    storage: "Dieser Browser kann dein gespeichertes Foto gerade nicht lesen. Lade die Seite neu.",
  },
  overtaken: "Noch nichts gefunden. Sobald dein Foto gesendet ist, wird es noch einmal versucht.",

  rejected: "Die Spielleitung hat dein Foto abgelehnt.",
  misplaced: "Dein Foto zählt nicht: Das war nicht der richtige Ort.",
  failed: {
    ended: "Dein Foto kam erst nach dem Ende an und zählt deshalb nicht.",
    nothing: "Dein Foto zählt nicht: Diese Station nimmt gerade keins von dir an.",
    closed: "Dein Foto zählt nicht: Die Station ist geschlossen, oder es sind keine Versuche mehr übrig.",
    invalid_photo: "Der Server konnte dein Foto nicht lesen. Bitte nimm ein neues auf.",
    lost: "Dieser Browser konnte dein Foto nicht aufbewahren. Bitte nimm ein neues auf.",
    other_hunt: "Dein Foto war für einen früheren Durchlauf und zählt deshalb nicht.",
  },

  takeAgain: "Neues Foto",
  goesHere: "Hier kommt dein Foto hin",
  doesNotCount: "Zählt nicht",
};
