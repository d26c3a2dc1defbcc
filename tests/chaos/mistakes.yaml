# A valid hunt with mistakes, for test_hunt_file_run.py: swapped coordinates, a short code and a window after the end.
hunt: village-fair
plane: geo
opens_at: 2031-05-01T10:00:00Z
closes_at: 2031-05-01T16:00:00Z
max_speed: 3
join: { code: FAIR, max: 5 }
look: { logo: 9cd2e24daa7ef44fcf22a55bcb1ff1276aa016443a26e7bd32aae1d87281406f }
route: { order: rotate, stations: [mill, bridge, school], last: hall }
treasures:
  - { id: mill, at: { lat: 52.5163, lon: 13.3777 }, radius: 30, points: 10 }
  - { id: bridge, at: { lat: 13.3790, lon: 52.5170 }, radius: 30, points: 10 }
  - { id: school, at: { lat: 52.5180, lon: 13.3800 }, radius: 30, points: 10 }
  - { id: hall, code: "1", points: 50, supply: 1 }
  - { id: fireworks, at: { lat: 52.5190, lon: 13.3810 }, radius: 30, points: 10,
      window: { from: 2031-05-01T21:00:00Z, to: 2031-05-01T22:00:00Z } }
