# An example hunt on a flat map; docs/hunts.md describes the keys. It is always open, and its treasures
# lie within 2000 units of the origin on each axis, so that random clicks sometimes find one.
hunt: harbour
title: Harbour Night
plane: flat
look: { colour: "#1f3468" }
ties: first
claim_ttl_ms: 60000
clock_tolerance_ms: 5000
rate: { claims: 20, per_ms: 1000 }
reactions: ["🔥", "👏", "⚓"]
treasures:
  # Open to every player from the start.
  - id: gate
    at: { x: 0, y: 0 }
    radius: 150
    points: 10
    hint: Where the ships come in
    shown: true
  - id: fish-market
    at: { x: -900, y: 450 }
    radius: 120
    points: 20
    hint: Follow the gulls
    shown: true
  - id: customs-house
    at: { x: 640, y: 880 }
    radius: 120
    points: 20
    hint: Nothing to declare?
  - id: rope-walk
    at: { x: -350, y: -1250 }
    radius: 100
    points: 30
    hint: A quarter of a mile, twisted
  - id: old-crane
    at: { x: 1450, y: -200 }
    radius: 100
    points: 30
    hint: It has not lifted anything since 1962
  - id: buoy
    at: { x: -1700, y: -600 }
    radius: 80
    points: 50
    hint: Red to port when you come home

  # A trail: each treasure requires the previous one.
  - id: lamp-store
    at: { x: 300, y: -300 }
    radius: 80
    points: 40
    hint: Behind the gate, where the oil was kept
    requires: [gate]
  - id: keepers-cottage
    at: { x: 980, y: -760 }
    radius: 80
    points: 60
    hint: The light on the stairs
    requires: [lamp-store]
  - id: lighthouse
    at: { x: 1820, y: -1500 }
    radius: 80
    points: 150
    hint: All the way up
    requires: [keepers-cottage]

  # Requires two other treasures.
  - id: smugglers-door
    at: { x: -1200, y: 1350 }
    radius: 60
    points: 120
    hint: Between the fish and the tax
    requires: [fish-market, customs-house]

  # A tap pattern: three clicks within ten seconds.
  - id: tavern
    at: { x: 150, y: 1600 }
    radius: 100
    points: 80
    hint: They open to those who knock thrice
    taps: { count: 3, within_ms: 10000 }

  # Limited to the first fifty players cluster-wide. Claims are pending until their epoch is settled.
  - id: captains-chest
    at: { x: 1100, y: 1250 }
    radius: 90
    points: 200
    supply: 50
    hint: X marks the spot
    requires: [customs-house]

  # Both limited and behind a tap pattern.
  - id: anchor
    at: { x: 1200, y: -1150 }
    radius: 60
    points: 150
    supply: 3
    hint: Three pulls, and it comes up
    requires: [gate]
    taps: { count: 3, within_ms: 10000 }

  # Claimable only within its window, which here lasts ten years.
  - id: night-ferry
    at: { x: -1750, y: 700 }
    radius: 100
    points: 60
    hint: It sails only for a while
    shown: true
    window: { from: 2026-01-01T00:00:00Z, to: 2036-01-01T00:00:00Z }

  # Unlocked once the player has received five reactions.
  - id: concert-hall
    at: { x: 500, y: -1750 }
    radius: 100
    points: 100
    hint: Let them applaud you first
    shown: true
    unlock: { reactions: 5 }

  # Decays by 5 points a minute, down to 20.
  - id: catch-of-the-day
    at: { x: -600, y: -400 }
    radius: 90
    points: 100
    hint: Fresh in the morning
    decay: { per_ms: 60000, points: 5, floor: 20 }
