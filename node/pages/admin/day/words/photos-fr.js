/** The texts about the players' photos in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./photos-en.js").default} */
export default {
  photos: "Photos",
  count: (photos) => counted(photos, "photo", "photos"),
  none: "Il n’y a aucune photo pour le moment.",
  used: (size, quota) => `${size}\u00a0Mo utilisés sur ${quota}.`,
  expires: (time) => `Début de la suppression automatique\u00a0: ${time}.`,
  nearlyFull: "L’espace pour les photos est plein ou presque. Demandez-en plus à votre administrateur.",
  throttled:
    "Des photos attendent sur les téléphones, car trop ont été envoyées à la fois. S’il y en a bien moins ici, quelqu’un inonde peut-être la chasse\u00a0: fermez les inscriptions et excluez les joueurs inconnus. Sinon, demandez plus d’espace à votre administrateur.",
  newest: "Récentes",
  faults: { missing: "Photo manquante", unavailable: "Indisponible, nouvel essai…", damaged: "Photo endommagée" },
  storeDown: "Le serveur ne peut pas lire les photos pour le moment. Réessayez, ou prévenez votre administrateur.",
  photoOf: (team, station) => `Photo de ${team}\u00a0: ${station}`,
  place: (at, all) => `${count(at)} sur ${count(all)}`,
  previous: "Photo précédente",
  next: "Photo suivante",
  removed: "Cette photo a été refusée ou supprimée.",

  notViewed: "Non vue",
  unviewed: (photos) => `${counted(photos, "photo n’a pas été vue", "photos n’ont pas été vues")} sur cet appareil.`,
  allViewed: "Toutes les photos ont été vues.",
  judge: (photos) => `Évaluer ${counted(photos, "photo", "photos")}`,
  open: "Ouvrir la galerie",
  bonusPoints: "Points de bonus",
  giveBonus: "Donner un bonus",
  bonusOf: (points) => `Bonus\u00a0: ${points}`,
  withdrawBonus: "Retirer le bonus",
  hasBonus: "Cette photo a déjà reçu un bonus.",
  bonusReason: "bonus photo",
  withdrawnReason: "bonus photo retiré",
  reject: "Refuser",
  rejectTitle: "Refuser cette photo\u00a0?",
  rejectHelp:
    "Les points sont retirés, bonus compris. Il sera possible de passer l’étape, ou de reprendre une photo s’il reste un essai.",
  rejectedReason: "photo refusée",
  deletes: {
    photo: "La photo est supprimée définitivement.",
    player: "Ses photos sont supprimées définitivement.",
    hunt: "Toutes les photos sont supprimées définitivement. Pour les garder, téléchargez-les d’abord sous «\u00a0Photos\u00a0».",
  },

  pick: "Choisir",
  picked: "choisie",
  slideshow: "Diaporama",
  playAll: "Tout lire",
  playPicks: (photos) => `Lire la sélection (${count(photos)})`,
  playUnviewed: "Tout le monde devant l’écran en verra le contenu.",
  pause: "Pause",
  play: "Lecture",

  download: "Téléchargement",
  downloadHelp: "Toutes les photos, avec un dossier par étape, en fichiers ZIP de 200\u00a0Mo au plus.",
  preparing: "Chargement des photos. Gardez cette page ouverte.",
  prepared: (photos) => `Le fichier est prêt, avec ${counted(photos, "photo", "photos")}.`,
  save: "Télécharger le fichier ZIP",
  savePart: (at, all) => `Télécharger la partie ${at} sur ${all}`,
  missingInZip: (photos, file) => `Photos que le serveur n’a plus\u00a0: ${count(photos)}. La liste est dans ${file}.`,
  missingList: "Le serveur n’a plus ces photos\u00a0:",
  notExported: "Les photos se téléchargent à part.",

  quota: "Espace pour les photos (Mo)",
  quotaHelp: "1024 Mo contiennent environ 2500 photos. Avec 0, la chasse ne peut pas avoir d’étape photo.",
  sheet: { photo: "Envoyer une photo", link: "Lien" },
};
