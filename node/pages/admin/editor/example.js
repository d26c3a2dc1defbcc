/** The file that a new hunt's YAML starts from. As it is, it has no warnings and can be played at /play. */
import { randomCode } from "../tree.js";

export const exampleHunt = () => `hunt: my-hunt
title: "My hunt"
plane: geo
join: { code: ${randomCode()}, max: 500, reuse: true }
# opens_at: 2030-06-01T14:00:00+02:00
# closes_at: 2030-06-01T18:00:00+02:00
treasures:
  - { id: fountain, at: { lat: 52.5163, lon: 13.3777 }, radius: 30, points: 10, shown: true,
      hint: "Where the water is" }
  - { id: frog, at: { lat: 52.5170, lon: 13.3800 }, radius: 30, points: 100, supply: 1,
      hint: "Go east, and be the first to find the frog" }
`;
