# An example hunt in the streets of Nice, with positions in degrees and distances in metres.
# max_speed rejects a claim that implies more than 15 metres per second since the last find.
hunt: riviera
title: Riviera Walk
plane: geo
look: { colour: "#0b5fa5" }
map: { tiles: true }
closes_at: 2036-01-01T00:00:00Z
ties: shared
claim_ttl_ms: 60000
clock_tolerance_ms: 5000
max_speed: 15
rate: { claims: 10, per_ms: 1000 }
reactions: ["🌞", "🌊", "👏"]
treasures:
  # Open to every player from the start.
  - id: promenade
    at: { lat: 43.6950, lon: 7.2650 }
    radius: 80
    points: 10
    hint: Blue chairs, bluer water
    shown: true
  - id: station
    at: { lat: 43.7046, lon: 7.2620 }
    radius: 60
    points: 10
    hint: You may have come through it
    shown: true
  - id: port
    at: { lat: 43.6938, lon: 7.2853 }
    radius: 80
    points: 20
    hint: Painted hulls, pointed at both ends

  # A trail through the old town: each treasure requires the previous one.
  - id: flower-market
    at: { lat: 43.6954, lon: 7.2750 }
    radius: 30
    points: 20
    hint: Follow your nose
    requires: [promenade]
  - id: cathedral
    at: { lat: 43.6973, lon: 7.2760 }
    radius: 25
    points: 30
    hint: Glazed tiles on the dome
    requires: [flower-market]
  - id: castle-hill
    at: { lat: 43.6954, lon: 7.2802 }
    radius: 50
    points: 60
    hint: There is no castle
    requires: [cathedral]
  - id: waterfall
    at: { lat: 43.6958, lon: 7.2795 }
    radius: 25
    points: 80
    hint: Hear it before you see it
    requires: [castle-hill]

  # Limited to the first ten players cluster-wide. Claims are pending until their epoch is settled.
  - id: noon-cannon
    at: { lat: 43.6949, lon: 7.2787 }
    radius: 40
    points: 200
    supply: 10
    hint: It startles the tourists every day
    requires: [flower-market]

  # Decays by 5 points every ten minutes after the hunt becomes active, down to 25.
  - id: socca
    at: { lat: 43.6989, lon: 7.2817 }
    radius: 30
    points: 100
    hint: Best when it is hot
    decay: { per_ms: 600000, points: 5, floor: 25 }

  # A tap pattern: two clicks within five seconds.
  - id: opera
    at: { lat: 43.6953, lon: 7.2716 }
    radius: 30
    points: 50
    hint: Applause, please
    taps: { count: 2, within_ms: 5000 }

  # Unlocked once the player has received three reactions.
  - id: villa
    at: { lat: 43.6945, lon: 7.2585 }
    radius: 40
    points: 120
    hint: By invitation only
    shown: true
    unlock: { reactions: 3 }

  # Claimable only within its window, which here lasts ten years.
  - id: beach-bar
    at: { lat: 43.6921, lon: 7.2572 }
    radius: 60
    points: 40
    hint: Open for some seasons to come
    window: { from: 2026-01-01T00:00:00Z, to: 2036-01-01T00:00:00Z }
