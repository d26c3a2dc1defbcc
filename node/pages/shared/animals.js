/** The twelve animals of the emblems: their drawings on a square of 48 units, and their names in the four languages. */

const [INK, WHITE, TINT] = ["#1b1d2a", "#fff", "currentColor"];

/** @typedef {{ d: string, fill: string, stroke?: string, "stroke-width"?: number }} Path */

/** @type {(fill: string, d: string) => Path} */
const shape = (fill, d) => ({ d, fill });
/** @type {(stroke: string, width: number, d: string) => Path} One of no length is a dot. */
const line = (stroke, width, d) => ({ d, fill: "none", stroke, "stroke-width": width });

/**
 * Printed cards show the emblem that an id selects, so the order must not change. `names` matches a word in lower case
 * without accents. `colour` is the index of the animal's own colour.
 *
 * @type {{ id: string, colour: number, names: RegExp, paths: Path[] }[]}
 */
export const ANIMALS = [
  {
    id: "owl",
    colour: 0,
    names: /^(owls?|eulen?|uhus?|hiboux?|chouettes?|buhos?|lechuzas?)$/,
    paths: [
      shape(INK, "M10 10l8 4h12l8-4v17a14 13 0 0 1-28 0z"),
      line(WHITE, 11.5, "M18 24h0M30 24h0"),
      line(INK, 5, "M18.5 24h0M29.5 24h0"),
      shape(TINT, "M21 30h6l-3 6z"),
    ],
  },
  {
    id: "fox",
    colour: 1,
    names: /^(fox|foxes|fuchs|fuchse|fuechse|renards?|zorros?)$/,
    paths: [
      shape(INK, "M11 8l10 8h6l10-8 3 19-16 14L8 27z"),
      shape(WHITE, "M10.5 26.5c7-2 11 2 12.5 11zM37.5 26.5c-7-2-11 2-12.5 11zM13 13l4 4-5 3zM35 13l-4 4 5 3z"),
      line(INK, 3, "M18 29.5h0M30 29.5h0"),
      shape(INK, "M21.2 38.5a2.8 2.8 0 1 0 0-.01z"),
    ],
  },
  {
    id: "hare",
    colour: 2,
    names: /^(hares?|rabbits?|hasen?|kaninchen|lievres?|lapins?|liebres?|conejos?)$/,
    paths: [
      line(INK, 8, "M17 10l2 13M31 10l-2 13"),
      line(WHITE, 2.6, "M17 11l1.3 9M31 11l-1.3 9"),
      shape(INK, "M12 31.5a12 10 0 1 0 0-.01z"),
      line(WHITE, 3.6, "M19 30h0M29 30h0"),
      shape(TINT, "M21.5 33h5L24 36z"),
      shape(WHITE, "M22 37h4v3h-4z"),
    ],
  },
  {
    id: "badger",
    colour: 3,
    names: /^(badgers?|dachse?|blaireaux?|tejon|tejones)$/,
    paths: [
      line(INK, 9, "M13 15h0M35 15h0"),
      shape(WHITE, "M24 41C15 36 9 29 9 23c0-7 7-11 15-11s15 4 15 11c0 6-6 13-15 18z"),
      shape(INK, "M14 15l7-3 1 24c-6-5-9-12-8-21zM34 15l-7-3-1 24c6-5 9-12 8-21z"),
      line(WHITE, 3, "M18.5 25h0M29.5 25h0"),
      shape(INK, "M20 38.5a4 3 0 1 0 0-.01z"),
    ],
  },
  {
    id: "whale",
    colour: 4,
    names: /^(whales?|wale?|baleines?|ballenas?)$/,
    paths: [
      shape(
        INK,
        "M7 28c0-7 5-10 12-10 9 0 10 9 14 8 2-1 1-4-2-8 3-1 5 0 6 2 1-2 3-3 6-2-1 12-8 20-22 20-9 0-14-3-14-10z",
      ),
      shape(WHITE, "M9 31h16c-1 6-13 7-16 0z"),
      shape(WHITE, "M14.1 26a1.9 1.9 0 1 0 0-.01z"),
      line(INK, 2.2, "M18 15q0-5-4-5m4 5q0-5 4-5"),
    ],
  },
  {
    id: "turtle",
    colour: 5,
    names: /^(turtles?|schildkroe?ten?|tortues?|tortugas?)$/,
    paths: [
      line(WHITE, 6, "M14 31v4M28 31v4M32 28l6-4"),
      shape(WHITE, "M33.4 23a4.6 4.6 0 1 0 0-.01z"),
      shape(INK, "M7 31a14 16 0 0 1 28 0z"),
      line(TINT, 1.7, "M15 30l2-7h8l2 7M17 23l-3-4M25 23l3-4"),
      shape(INK, "M37.7 22a1.3 1.3 0 1 0 0-.01z"),
    ],
  },
  {
    id: "frog",
    colour: 6,
    names: /^(frogs?|frosch|froe?sche|grenouilles?|ranas?)$/,
    paths: [
      shape(INK, "M7.5 28a16.5 10.5 0 1 0 0-.01z"),
      line(INK, 13, "M16 17h0M32 17h0"),
      line(WHITE, 8, "M16 17h0M32 17h0"),
      line(INK, 4, "M16.5 17h0M31.5 17h0"),
      line(WHITE, 2.4, "M15 28q9 8 18 0"),
    ],
  },
  {
    id: "bear",
    colour: 7,
    names: /^(bears?|baer|bae?ren|ours|osos?)$/,
    paths: [
      line(INK, 11, "M14 15h0M34 15h0"),
      line(TINT, 4, "M14 15h0M34 15h0"),
      shape(INK, "M9.5 26a14.5 13 0 1 0 0-.01z"),
      shape(WHITE, "M17 31a7 5.8 0 1 0 0-.01z"),
      shape(INK, "M21 29.5a3 2.2 0 1 0 0-.01z"),
      line(WHITE, 3.6, "M17.5 23h0M30.5 23h0"),
    ],
  },
  {
    id: "bee",
    colour: 0,
    names: /^(bees?|bienen?|abeilles?|abejas?)$/,
    paths: [
      line(WHITE, 9, "M19 14l3 7M30 14l-4 7"),
      shape(INK, "M9 29a15 10 0 1 0 0-.01z"),
      shape(INK, "M10 26l-6 3 6 3z"),
      line(TINT, 3.6, "M17 20v18M25 19v20"),
      shape(WHITE, "M31 27a2 2 0 1 0 0-.01z"),
      line(INK, 1.8, "M33 22q1-5 5-6"),
    ],
  },
  {
    id: "hedgehog",
    colour: 1,
    names: /^(hedgehogs?|igel|herissons?|erizos?)$/,
    paths: [
      shape(INK, "M9 35l-3-6 4-1-3-6 5 0-1-7 6 2 2-7 4 5 5-5 1 6 6-2-1 6 3 3-8 12z"),
      shape(WHITE, "M24 35c0-8 4-12 9-12 2 4 5 6 9 7-3 4-8 5-18 5z"),
      line(INK, 3.6, "M32 29h0M41.5 30h0"),
      line(INK, 3, "M15 35v3M27 36v2"),
    ],
  },
  {
    id: "penguin",
    colour: 4,
    names: /^(penguins?|pinguine?|pingouins?|manchots?|pinguinos?)$/,
    paths: [
      shape(INK, "M11 37V23a13 14 0 0 1 26 0v14q-13 9-26 0z"),
      shape(WHITE, "M15 37V24c0-7 7-8 9-2 2-6 9-5 9 2v13q-9 5-18 0z"),
      line(INK, 3.4, "M19.5 25h0M28.5 25h0"),
      shape(INK, "M20 29h8l-4 5z"),
    ],
  },
  {
    id: "crab",
    colour: 2,
    names: /^(crabs?|krabben?|krebse?|crabes?|cangrejos?)$/,
    paths: [
      shape(INK, "M12 30a12 8 0 1 0 0-.01z"),
      line(INK, 2.4, "M14 27l-3-6M34 27l3-6M13 31l-5 2M35 31l5 2M16 35l-4 4M32 35l4 4M20 23v-2M28 23v-2"),
      shape(INK, "M11 11l1 6 4-4a5.5 5.5 0 1 1-5-2zM37 11l-1 6-4-4a5.5 5.5 0 1 0 5-2z"),
      line(WHITE, 6, "M20.5 21h0M27.5 21h0"),
      line(INK, 2.6, "M20.5 21h0M27.5 21h0"),
      line(WHITE, 2, "M20 31q4 3 8 0"),
    ],
  },
];
