# A hunt for test_hunt_file_run.py, with the keys that the sample hunts lack. Its last treasure can never be found.
hunt: rallye-lyon
title: "Rallye de la Presqu'île"
plane: geo
lobby: true
frozen_at: 2031-06-01T15:30:00+02:00
closes_at: 2031-06-01T16:00:00+02:00
late_ms: 900000
timing: player
claim_ttl_ms: 14400000
max_speed: 5
max_speed_misses: true
rate: { claims: 3, per_ms: 60000 }
join: { code: LYON-K7QX-M2PL, max: 12, rename: false }
keep_answers: true
reactions: ["❤️", "👏"]
look: { logo: 9cd2e24daa7ef44fcf22a55bcb1ff1276aa016443a26e7bd32aae1d87281406f }
route:
  order: rotate
  stations: [fountain, height, trees]
  last: cup
  starts: { 4be0643f-1d98-573b-97cd-ca98a65347dd: trees, 5be0643f-1d98-573b-97cd-ca98a65347dd: height }
treasures:
  - { id: fountain, at: { lat: 45.7675, lon: 4.8335 }, radius: 30, points: 100,
      decay: { per_ms: 60000, points: 1, floor: 10, delay_ms: 600000 } }
  - { id: height, answers: 12.5, match: auto, tolerance: 0.5, tries: 2, points: 20, skip: true, hint: The height,
      tips: [{ text: Count the floors., cost: 3 }], at: { lat: 45.7622, lon: 4.8226 }, radius: 40 }
  - { id: oak, one_of: trees, choices: [Chêne, Orme], answers: Chêne, points: 10, hint: Which tree }
  - { id: elm, one_of: trees, code: WT4C-93HN-KX, at: { lat: 45.7578, lon: 4.8320 }, radius: 60, points: 10 }
  - { id: cup, code: K7QX M2PL RA, points: 200, supply: 3, voucher: true }
  - { id: stage, at: { lat: 45.7676, lon: 4.8336 }, radius: 50, points: 30, unlock: { reactions: 1 } }
  - { id: view, photo: true, at: { lat: 45.7626, lon: 4.8225 }, radius: 40, points: 25 }
  - { id: group, photo: true, requires: [view], points: 5 }
  - { id: lunch, at: { lat: 45.7640, lon: 4.8357 }, radius: 30, points: 15,
      window: { from: 2031-06-01T12:00:00+02:00, to: 2031-06-01T15:30:00+02:00 } }
  - { id: supper, at: { lat: 45.7600, lon: 4.8400 }, radius: 30, points: 15,
      window: { from: 2031-06-01T19:00:00+02:00, to: 2031-06-01T20:00:00+02:00 } }
