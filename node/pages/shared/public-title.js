/** The rule for which titles of stations may be printed or projected. */

/**
 * Whether every player sees the station's title from the start. Any other title is a secret until they get there.
 *
 * @param {{ route?: { stations: string[], last?: string, ahead?: number } }} file The hunt.
 * @param {{ id?: string, one_of?: unknown, requires?: string[] }} treasure
 */
export function hasPublicTitle({ route }, { id = "", one_of, requires = [] }) {
  const opensLater = route?.last === id || (route?.stations.includes(id) && (route.ahead ?? 0) < route.stations.length);
  return !opensLater && !one_of && requires.length === 0;
}
