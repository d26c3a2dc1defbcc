/** The templates of a new hunt and their example stations, in English. */

const QUESTIONS = [
  {
    title: "Time",
    question: "How many minutes are there in two and a half hours?",
    answers: "150",
    tip: "An hour has 60 minutes.",
  },
  {
    title: "Trees",
    question: "Which tree grows from an acorn?",
    answers: "Oak",
    choices: ["Beech", "Oak", "Birch"],
  },
  {
    title: "Compass",
    question: "In which direction does the sun rise?",
    answers: "east; in the east",
    after: "And at noon it is at its highest.",
  },
];

const CARDS = [
  { title: "The entrance", hint: "Look where everyone comes in." },
  { title: "The window", hint: "Look where the daylight falls." },
  { title: "The seat", hint: "Sit down, and look underneath." },
];

export default {
  templates: {
    walk: {
      name: "City walk",
      help: "Players follow the map and score when their phone reaches a place.",
      next: "You add: places on the map",
      welcome: "Welcome! Follow the map to the stations, and mind the traffic.",
      stations: [
        { title: "Pathfinder", hint: "Follow the arrow, and watch the distance shrink." },
        { title: "Step counter", hint: "Guess how many steps it is. Then count them." },
        { title: "Listening post", hint: "When you arrive, stop and listen. How many sounds can you hear?" },
      ],
    },
    rally: {
      name: "School rally",
      help: "Teams answer questions along a route. Each team starts at a different station.",
      next: "You add: questions and teams",
      welcome: "Welcome! Stay together as a team, and answer the question at each station.",
      stations: QUESTIONS,
    },
    home: {
      name: "Riddles at home",
      help: "One riddle opens the next. Everyone plays under their own name, with nothing to print.",
      next: "You add: riddles and their answers",
      welcome: "Welcome! Solve each riddle to open the next one.",
      stations: [
        {
          title: "First riddle",
          question: "I am cold inside, and my light comes on when you open my door. What am I?",
          answers: "fridge; refrigerator",
          tip: "Look in the kitchen.",
          after: "Now go to the bathroom.",
        },
        {
          title: "Second riddle",
          question: "The more I dry, the wetter I get. What am I?",
          answers: "towel",
          tip: "You need me after a shower.",
          after: "Now go to the bedroom.",
        },
        {
          title: "Last riddle",
          question: "I carry your head all night, but I never dream. What am I?",
          answers: "pillow; cushion",
          tip: "I lie on your bed.",
          after: "That was the last one!",
        },
      ],
    },
    codes: {
      name: "QR hunt",
      help: "You print and hide cards, and players scan them. Works indoors, without GPS.",
      next: "You add: a hint for each card",
      welcome: "Welcome! Find the hidden cards, scan them, and leave them where they are.",
      stations: CARDS,
    },
    safari: {
      name: "Photo safari",
      help: "Teams answer with photos. You give bonuses, and show the best at the end.",
      next: "You add: things to photograph",
      welcome: "Welcome! Catch each task with your camera. Ask before you photograph anyone.",
      stations: [
        { title: "The hidden face", hint: "Find a thing that seems to have a face." },
        { title: "The shadow beast", hint: "Make the shadow of one big animal, with all your hands." },
        { title: "The rainbow", hint: "Get five things in five colours into one picture." },
      ],
    },
    prizes: {
      name: "Prize rush",
      help: "Prizes are limited, and the first players to find them win.",
      next: "You add: prizes, and how many of each",
      welcome: "Welcome! Prizes go to those who find them first. Good luck!",
      stations: [
        { title: "First prize", hint: "Look up high." },
        { title: "Free drink", hint: "Look where people queue." },
        { title: "Sticker", hint: "Look near the entrance." },
      ],
    },
    race: {
      name: "Timed rally",
      help: "Teams start when they are ready. With equal points, the faster one wins.",
      next: "You add: questions and teams",
      welcome: "Welcome! Your time runs from the start card to the finish card. Points count first.",
      stations: QUESTIONS,
    },
    trail: {
      name: "Always-open trail",
      help: "Visitors play on any day, each against their own clock. For a museum or a park.",
      next: "You add: a hint for each card",
      welcome: "Welcome! Your time starts with your first find, and stops at the finish card.",
      stations: CARDS,
    },
    score: {
      name: "Score orienteering",
      help: "Runners collect controls in an hour. Each minute more costs points.",
      next: "You add: controls and their points",
      welcome: "Welcome! Visit as many controls as you can, in any order, and reach the finish in time.",
      stations: [
        { title: "Control 31", hint: "Path junction, north side." },
        { title: "Control 32", hint: "Footbridge, east end." },
        { title: "Control 33", hint: "Hilltop, at the boulder." },
      ],
    },
    advent: {
      name: "Advent calendar",
      help: "A new riddle opens each day, starting today.",
      next: "You add: riddles, and the first day",
      welcome: "Welcome! A new door opens each day, so come back tomorrow.",
      stations: [
        { title: "Door 1", question: "I grow shorter the longer I shine. What am I?", answers: "candle" },
        { title: "Door 2", question: "I have a carrot for a nose, and I fear the sun. What am I?", answers: "snowman" },
        {
          title: "Door 3",
          question: "I have many needles, but I never sew. What am I?",
          answers: "fir; fir tree; Christmas tree; pine; spruce",
        },
      ],
    },
  },
  timed: "Against the clock, or over several days",
  noStreetMap: "This server has no street map. Set each place by standing there, or paste its coordinates.",
  farewell: "Thank you for playing!",
  collect: "Show this voucher at the information desk.",
};
