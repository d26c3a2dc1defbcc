/** The texts about the players' photos in English. */
import { count, counted } from "../../../shared/words.js";

export default {
  photos: "Photos",
  count: (/** @type {number} */ photos) => counted(photos, "photo", "photos"),
  none: "There are no photos at the moment.",
  used: (/** @type {string} */ size, /** @type {string} */ quota) => `${size} of ${quota}\u00a0MB used.`,
  expires: (/** @type {string} */ time) => `Automatic deletion begins: ${time}.`,
  nearlyFull: "The space for photos is nearly or completely full. Ask your administrator for more.",
  throttled:
    "Photos are waiting on phones, because too many were uploaded at once. If far fewer are shown here, someone may be flooding the hunt: close joining, and ban the players you do not know. Otherwise ask your administrator for more space.",
  newest: "Newest",
  faults: { missing: "Photo missing", unavailable: "Not available yet, retrying…", damaged: "Photo damaged" },
  storeDown: "The server cannot read the photos at the moment. Try again, or tell your administrator.",
  photoOf: (/** @type {string} */ team, /** @type {string} */ station) => `Photo by ${team}: ${station}`,
  place: (/** @type {number} */ at, /** @type {number} */ all) => `${count(at)} of ${count(all)}`,
  previous: "Previous photo",
  next: "Next photo",
  removed: "This photo has been rejected or deleted.",

  notViewed: "Not viewed",
  unviewed: (/** @type {number} */ photos) =>
    `${counted(photos, "photo has", "photos have")} not been viewed on this device.`,
  allViewed: "Every photo has been viewed.",
  judge: (/** @type {number} */ photos) => `Judge ${counted(photos, "photo", "photos")}`,
  open: "Open the gallery",
  bonusPoints: "Bonus points",
  giveBonus: "Give bonus",
  bonusOf: (/** @type {string} */ points) => `Bonus: ${points}`,
  withdrawBonus: "Remove bonus",
  hasBonus: "This photo has been given a bonus already.",
  bonusReason: "photo bonus",
  withdrawnReason: "photo bonus removed",
  reject: "Reject",
  rejectTitle: "Reject this photo?",
  rejectHelp:
    "The points and any bonus are removed. The player can skip the station, or take another photo if they have a try left.",
  rejectedReason: "photo rejected",
  deletes: {
    photo: "The photo is deleted for good.",
    player: "Their photos are deleted for good.",
    hunt: "All photos are deleted for good. To keep them, first download them under Photos.",
  },

  pick: "Pick",
  picked: "picked",
  slideshow: "Slideshow",
  playAll: "Play all",
  playPicks: (/** @type {number} */ photos) => `Play picks (${count(photos)})`,
  playUnviewed: "Everyone at the screen will see whatever they show.",
  pause: "Pause",
  play: "Play",

  download: "Download",
  downloadHelp: "All photos, with a folder for each station, in ZIP files of up to 200\u00a0MB.",
  preparing: "Fetching the photos. Keep this page open.",
  prepared: (/** @type {number} */ photos) => `The file is ready, with ${counted(photos, "photo", "photos")}.`,
  save: "Download ZIP file",
  savePart: (/** @type {number} */ at, /** @type {number} */ all) => `Download part ${at} of ${all}`,
  missingInZip: (/** @type {number} */ photos, /** @type {string} */ file) =>
    `Photos that the server no longer has: ${count(photos)}. They are listed in ${file}.`,
  missingList: "The server no longer has these photos:",
  notExported: "Photos have their own download.",

  quota: "Space for photos (MB)",
  quotaHelp: "1024 MB hold about 2500 photos. With 0, the hunt cannot have photo stations.",
  sheet: { photo: "Send a photo", link: "Link" },
};
