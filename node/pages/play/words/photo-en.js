/** The texts of photo stations in English. */

export default {
  take: "Take a photo",
  choose: "Choose a photo",
  send: "Send photo",
  discard: "Discard",
  delete: "Delete photo",
  askDelete: "This photo has not been sent yet. Delete it?",
  yourPhoto: "Your photo",
  there: "Take it at the place.",
  about: (/** @type {string} */ what, /** @type {string} */ text) => `${what}: ${text}`,

  preparing: "Preparing your photo…",
  badFile: /** @type {Record<string, string>} */ ({
    heic: "This browser cannot read HEIC photos. Take the photo with the button here, or choose a JPEG.",
    tiff: "This browser cannot read TIFF or RAW files. Take the photo with the button here, or choose a JPEG.",
    huge: "That file is too large. Choose a smaller photo.",
    scrambled:
      "This browser’s protection against fingerprinting would turn the photo into noise. Allow this page to use canvas data, or use another browser.",
    unreadable: "That file is not a photo, or it is damaged. Choose another.",
  }),
  tooFar: (/** @type {string} */ metres) => `You are still ${metres} m away. Send the photo when you get there.`,
  tooMany: (/** @type {string} */ count) =>
    `Not saved: ${count} photos are waiting on this phone already. Go online so that they can be sent.`,

  saved: "Photo saved.",
  keptInMemory: "This browser cannot store your photo. Keep this page open until it is sent.",
  uploading: "Uploading…",
  checking: "Uploaded. Waiting for the result…",
  waiting: {
    turn: "Your photo is sent shortly. You can play on.",
    offline: "Your photo is sent when you are back online.",
    paused: "Your photo counts as soon as play continues.",
    down: "The server cannot store photos right now. Yours stays on this phone, and is sent later.",
    full: "The server has no room for more photos. Tell the organiser. Yours stays on this phone until there is.",
    rate: "Many photos are being sent, so yours follows after a short wait.",
    large: "The server refuses photos of this size. Tell the organiser. Yours stays on this phone.",
    denied: "Your photo is sent once this phone has access again.",
    storage: "This browser cannot read your saved photo right now. Reload the page.",
  },
  overtaken: "Nothing found yet. This is tried again once your photo has been sent.",

  rejected: "The organiser has rejected your photo.",
  misplaced: "Your photo does not count: this was not the right place.",
  failed: /** @type {Record<string, string>} */ ({
    ended: "Your photo arrived after the hunt had ended, so it does not count.",
    nothing: "Your photo does not count: this station takes none from you now.",
    closed: "Your photo does not count: the station is closed, or no tries are left.",
    invalid_photo: "The server could not read your photo. Please take another.",
    lost: "This browser could not keep your photo. Please take another.",
    other_hunt: "Your photo was for an earlier run of the hunt, so it does not count.",
  }),

  takeAgain: "Take a new photo",
  goesHere: "Your photo goes here",
  doesNotCount: "Does not count",
};
