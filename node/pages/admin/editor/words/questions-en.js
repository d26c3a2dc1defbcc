/** The texts of the editor's questions, tips, vouchers and phone card, in English. */
import { counted } from "../../../shared/words.js";

export default {
  kind: "Kind of answer",
  kinds: { typed: "Typed answer", choice: "Multiple choice" },
  answersHelp: (/** @type {number} */ most) => `Up to ${most}, one in each field.`,
  splitHelp: (/** @type {string[]} */ parts) =>
    `Players would have to type all of this. Did you mean “${parts.join("” or “")}”?`,
  split: (/** @type {number} */ parts) => `Split into ${parts} answers`,
  match: "Comparison",
  matches: { auto: "Normal", typos: "Forgive one typing error", exact: "Exact", text: "Letters and digits only" },
  matchHelps: {
    auto: "Capitals, accents, articles and a plural s do not matter. Numbers count by value: 2.5 equals 2,50. If all answers are numbers, players are asked for one. In a formula such as x/2, every sign counts.",
    typos:
      "Like Normal, but a word of six letters or more may have one error. Ireland then passes for Iceland. Digits, Roman numerals and single letters must be right.",
    exact: "Only capitals, accents and spaces do not matter. Choose this if the article or the plural is the question.",
    text: "Punctuation is ignored, so 5.0 equals 50, and −5 equals 5. Choose Normal for numbers.",
  },
  tolerance: "Tolerance",
  toleranceHelp: "How far a number may be off. With 5, the answer 100 accepts 95 to 105.",
  choices: "Choices",
  choicesHelp: (/** @type {number} */ least, /** @type {number} */ most) =>
    `${least} to ${most}, in the order that players see. Tick each one that is right.`,
  choice: (/** @type {number} */ number) => `Choice ${number}`,
  anotherChoice: "Another (optional)",
  right: "Right",
  isRight: (/** @type {number} */ number) => `Right: choice ${number}`,
  tickOne: "Tick the right choice.",
  tries: "Tries",
  triesHelp: "Up to 8. After the last, the station closes with 0 points.",
  unlimited: "No limit",
  wrongCost: "Cost of a mistake",
  wrongCostHelp: "Points off this station for each wrong answer.",
  prizeWithChoices: "A multiple-choice question cannot have a prize.",
  prizeWithScan: "A question behind a card cannot have a prize.",
  whereabouts: "Hint, card and place",
  scoring: "Points, tries and comparison",
  scan: "Scan a card first",
  scanHelp:
    "Players see the question only after scanning a card that you put up at the station. After publishing, print it under “Invite”.",
  scanShort: "Card first",
  voucher: "Winners get a voucher",
  voucherHelp: "Their phone shows a code that your desk scans. It works once.",

  prizeWithPhoto: "A photo station cannot have a prize, because any picture scores.",
  photoTask: "What to photograph",
  photoTaskHelp: "Every photo gets the points at once. Afterwards you can add a bonus, or reject it.",
  photoTriesHelp: "Up to 8 photos. Players can send another only if you reject one.",

  story: "Help and story",
  link: "Link",
  linkHelp: "A web page or a video, offered with the hint.",
  addTip: "Add a tip",
  tipsHelp: (/** @type {number} */ most) => `Up to ${most} tips that players can ask for, one after another.`,
  tip: (/** @type {number} */ number) => `Tip ${number}`,
  tipCost: (/** @type {number} */ number) => `Cost of tip ${number} in points`,
  removeTip: (/** @type {number} */ number) => `Remove tip ${number}`,
  skip: "Players may skip this station",
  skipHelp: "They get no points for it, and go on.",
  after: "Text after the find",
  afterHelp: "Shown once players have found or skipped the station: the next part of your story, or the solution.",
  afterVoucher: "Shown on the voucher. Say where to collect the prize.",

  phone: {
    caption: "On the player's phone",
    answer: "Your answer",
    number: "Enter a number",
    check: "Check",
    photo: "Take a photo",
    tip: (/** @type {number} */ cost) => `Show a tip${cost > 0 ? ` (−${counted(cost, "point", "points")})` : ""}`,
    skip: "Skip",
  },
};
