# An example hunt with riddles, pictures, routes and teams, which you can play at a desk by tapping its plan.
# docs/hunts.md describes the keys. Upload the pictures in island/ after the hunt:
#   cairnctl hunts put island.yaml && cairnctl files put island island/*.webp
hunt: island
title: The Treasure of Isla Café
plane: flat
language: en
look:
  colour: "#0f6b78"
  logo: 9cd2e24daa7ef44fcf22a55bcb1ff1276aa016443a26e7bd32aae1d87281406f # logo.webp
  teams: true
  welcome: |-
    Captain Inés buried a year's supply of coffee on this island.
    Solve her riddles and tap the map to dig. Every crew takes its own route.
  farewell: |-
    Well done! The island has no secrets left.
    Put the kettle on, and thank you for playing.
map:
  picture: 37aec3147db8df070106acc3281c26179754790bab1a2a433b9505c98a4f4855 # plan.webp
  bounds: [{ x: 0, y: 0 }, { x: 1000, y: 1000 }]
# With `open`, the code is public, and anyone who reaches the server can join.
join: { code: ISLA-K7QX-M2PL, max: 1000, open: true }
public: [finds]
reactions: ["☕", "🦜", "👏"]
rate: { claims: 30, per_ms: 60000 }

# The hunt has no end. To give it one, and to let finds that were made offline arrive 15 minutes later:
# closes_at: 2030-06-01T16:00:00Z
# late_ms: 900000

# Each team starts at one of the stations, and has two of them open at a time. The prize opens after all of them.
route:
  order: rotate
  ahead: 2
  stations: [signal, postcard, ship, summit, beach, riddle]
  last: prize

treasures:
  # Outside the route, so it is open from the start. The map marks shown places.
  - id: landing
    title: The jetty
    hint: Your boat is moored at the jetty.
    at: { x: 560, y: 160 }
    radius: 70
    shown: true
    points: 10
    after: A note is nailed to the last plank. It says, “Leave some coffee for the next crew.”
  - id: summit
    title: The volcano
    hint: Climb to the top for a look at the island.
    at: { x: 430, y: 745 }
    radius: 80
    shown: true
    points: 10
    after: The crater is still warm. This is where the captain roasted her beans.

  # Typed answers. Numbers are compared by value, and words without case, accents or a leading article.
  - id: signal
    title: The signal
    question: The lighthouse keeper has hoisted four flags. Which word do they spell?
    picture: a18b7cf8ad171d57abdbb267c6cf8d2be3354082f771e766d1950dff44316bbb # flags.webp
    answers: [faro, el faro]
    match: auto
    points: 30
    tips:
      - { text: "Find each flag in the row at the bottom of the picture." }
      - { text: "It is the Spanish word for a lighthouse, and begins with F.", cost: 10 }
    after: Faro is Spanish for lighthouse. The keeper has never been good at secrets.
  - id: ship
    title: The wreck
    question: The captain's ship capsized on the reef. What was its name?
    picture: 415a922a5508053922856048cc87fb0ee79060af88c96ff1f26089da0d2e7b62 # ship.webp
    answers: [Doña Inés, La Doña Inés, The Doña Inés]
    match: auto
    points: 20
    tips:
      - { text: "The name is painted on the hull, upside down.", cost: 5 }
    after: The captain named the ship after herself, and blames the reef.
  - id: beach
    title: Babies on the beach
    question: How many turtles are on their way to the sea?
    picture: f0e09e1a9595a0e48494f21c404b429c4be59fe9ea3c3136bf8824b045220512 # beach.webp
    answers: ["7", seven, 7 turtles, seven turtles, siete, sept, sieben, 七]
    match: auto
    points: 20
    tips:
      - { text: "Leave out the crabs, and count the one that has reached the water.", cost: 5 }
    after: All seven reach the sea. The crabs will have to find another lunch.

  # A hidden place. The map shows its search area, whose centre is somewhere else.
  - id: postcard
    title: The postcard
    hint: The captain drew this postcard. Find the spot on the map.
    picture: 35af4b396684f9d2ed7c6576d51d165aafa531fc14d1d88a8bd466c31f48ad9c # postcard.webp
    at: { x: 705, y: 305 }
    radius: 70
    area: { at: { x: 650, y: 410 }, radius: 190 }
    points: 30
    tips:
      - { text: "Look for two palms that form an X, north-east of the jetty.", cost: 10 }
    after: X marks a spot, but only the one where the captain hung her hammock.

  # One station in three variants, of which each team gets one.
  - id: riddle-1
    one_of: riddle
    title: The giant
    hint: I have four arms but no hands, and I work only when the wind blows.
    at: { x: 285, y: 555 }
    radius: 70
    area: { at: { x: 340, y: 490 }, radius: 190 }
    points: 30
    tips:
      - { text: "It grinds flour in the west of the island.", cost: 10 }
    after: The windmill smells of coffee, not of flour. You are on the right track.
  - id: riddle-2
    one_of: riddle
    title: The guardian
    hint: I have two eyes but cannot see, and I grin with teeth of stone.
    at: { x: 650, y: 765 }
    radius: 70
    area: { at: { x: 690, y: 700 }, radius: 190 }
    points: 30
    tips:
      - { text: "Look for a grey rock between the volcano and the lighthouse.", cost: 10 }
    after: The skull keeps grinning. Someone has left a cup between its teeth.
  - id: riddle-3
    one_of: riddle
    title: The traveller
    hint: I cross the river day and night, yet I never take a step.
    at: { x: 662, y: 515 }
    radius: 70
    area: { at: { x: 590, y: 450 }, radius: 190 }
    points: 30
    tips:
      - { text: "Follow the path from the jetty to the lighthouse, and keep your feet dry.", cost: 10 }
    after: A trail of spilt beans leads across the bridge.

  # Limited to the first hundred teams. Claims are pending until their epoch is settled. A real prize would also need a
  # printed `code`, as the dry run warns, because one person can join many times.
  - id: prize
    title: A year of coffee
    hint: Draw one line from the lighthouse to the wreck, and one from the volcano to the jetty. Dig where they cross.
    picture: 64a6943bf7db2306aa1008ba724485bc030fbf599ecfc43958f1c0f5c34022c0 # note.webp
    at: { x: 478, y: 528 }
    radius: 70
    supply: 100
    points: 100
    tips:
      - { text: "One bush on the island has red berries.", cost: 20 }
    after: Under the coffee bush lie twelve sacks of beans, one for each month.
