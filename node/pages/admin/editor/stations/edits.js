/**
 * Edits of a draft's stations, as pure functions from one hunt file to the next. Each keeps `route`, `requires`,
 * `timer` and the `one_of` groups valid.
 *
 * The editor calls every treasure a station. An entry of `route.stations`, a treasure or a group, is a *stop* here.
 */

/**
 * @typedef {"any" | "listed" | "rotate" | "shuffle"} Order `listed` is a chain of `requires`.
 * @typedef {"start" | "finish"} Role of a station in the timer
 */

export const STATIONS_MAX = 1024;
export const STOPS_MAX = 64;
export const REQUIRES_MAX = 64;
export const GROUP_MAX = 16;
/** With two stops open, one hard riddle does not stop play. */
const AHEAD = 2;

/** @param {Definition} tree @returns {Station[]} */
export const stationsOf = (tree) => tree.treasures ?? [];

/** @param {Definition} tree @returns {string[]} */
export const stopsOf = (tree) => tree.route?.stations ?? [];

/** @param {Station} station @returns {string} */
export const stopOf = (station) => station.one_of ?? station.id;

/** @param {Station} station @returns {string[]} */
export const requiresOf = (station) => station.requires ?? [];

/** @type {(tree: Definition, id: string) => Role | undefined} */
export const roleOf = ({ timer }, id) => (id === timer?.finish ? "finish" : id === timer?.start ? "start" : undefined);

/** The stations besides the timer's start and finish, which are part of no order. */
export const ordinaryStations = (/** @type {Definition} */ tree) =>
  stationsOf(tree).filter(({ id }) => !roleOf(tree, id));

/**
 * A copy with these members; an undefined one is removed.
 *
 * @template {object} T
 * @param {T | undefined} object
 * @param {NoInfer<Patch<T>>} members
 */
export const merged = (object, members) =>
  /** @type {T} */ (
    Object.fromEntries(Object.entries({ ...object, ...members }).filter(([, value]) => value !== undefined))
  );

/**
 * @param {Station} station
 * @param {string[]} ids
 * @param {number} [any] how many of them suffice
 */
export function requiring(station, ids, any = station.requires_any) {
  if (ids.join() === requiresOf(station).join()) return station;
  return merged(station, {
    requires: ids.length > 0 ? ids : undefined,
    requires_any: Number(any) < ids.length ? any : undefined,
  });
}

/**
 * Whether the station has nothing that could block a route.
 *
 * @param {Station} station
 */
const suitsRoute = (station) =>
  requiresOf(station).length === 0 && ["supply", "unlock", "window"].every((key) => !(key in station));

/**
 * The stops that the route could have, in the order of the list.
 *
 * @param {Definition} tree
 */
export function possibleStops(tree) {
  const unfit = new Set(
    stationsOf(tree).flatMap((one) => (suitsRoute(one) && !roleOf(tree, one.id) ? [] : stopOf(one))),
  );
  return [...new Set(stationsOf(tree).map(stopOf))].filter((stop) => !unfit.has(stop) && stop !== tree.route?.last);
}

// --- The listed order

/**
 * Makes each station require the one before it. None requires a prize, which may run out, or an alternative.
 *
 * @param {Definition} tree
 */
function chained(tree) {
  /** @type {string[]} */
  let previous = [];
  return stationsOf(tree).map((station) => {
    if (roleOf(tree, station.id)) return station;
    const next = requiring(station, previous);
    if (!("supply" in station || "one_of" in station)) previous = [station.id];
    return next;
  });
}

/** @param {Definition} tree @returns {Order} */
export function orderOf(tree) {
  if (tree.route) return tree.route.order === "shuffle" ? "shuffle" : "rotate";
  const isChain = ordinaryStations(tree).some((one) => requiresOf(one).length > 0);
  return isChain && chained(tree).every((one, at) => one === tree.treasures[at]) ? "listed" : "any";
}

// --- Consistency

/**
 * Whether the route visits its stops in the order of the list. A hunt file need not.
 *
 * @param {Definition} tree
 */
export function followsList(tree) {
  const listed = [...new Set(stationsOf(tree).map(stopOf))].filter((stop) => stopsOf(tree).includes(stop));
  return listed.join() === stopsOf(tree).join();
}

/**
 * Gives the route these stops. A team whose first stop is gone starts at the one with the fewest teams.
 *
 * @param {Definition} tree
 * @param {string[]} stops
 */
function withStops(tree, stops) {
  const starts = Object.entries(tree.route?.starts ?? {});
  const teamsAt = (/** @type {string} */ stop) => starts.filter(([, first]) => first === stop).length;
  for (const start of starts) {
    if (!stops.includes(start[1])) start[1] = [...stops].sort((a, b) => teamsAt(a) - teamsAt(b))[0];
  }
  const kept = starts.length > 0 && stops.length > 0 ? Object.fromEntries(starts) : undefined;
  return { ...tree, route: merged(tree.route, { stations: stops, starts: kept }) };
}

/**
 * Dissolves groups of one, and drops requirements that cannot be met.
 *
 * @param {Station[]} stations
 */
function withValidReferences(stations) {
  const sizes = new Map();
  for (const { one_of } of stations) sizes.set(one_of, (sizes.get(one_of) ?? 0) + 1);
  const grouped = stations.map((one) =>
    one.one_of && sizes.get(one.one_of) < 2 ? merged(one, { one_of: undefined }) : one,
  );
  const requirable = new Set(grouped.flatMap((one) => (one.one_of ? [] : one.id)));
  return grouped.map((one) =>
    requiring(
      one,
      requiresOf(one).filter((id) => requirable.has(id)),
    ),
  );
}

/**
 * The route of `before`, for the stations of `after`. A station that was left off the route stays off; one that is new
 * or has just become suitable joins it while there is room.
 *
 * @param {Definition} before
 * @param {Definition} after
 */
function rerouted(before, after) {
  const now = new Map(stationsOf(after).map((one) => [one.id, one]));
  const last = now.get(after.route?.last ?? "");
  const route = merged(after.route, { last: last?.one_of || last?.id === after.timer?.start ? undefined : last?.id });
  const possible = possibleStops({ ...after, route });

  /** @type {Map<string, string>} a stop's new name, if it has joined or left a group */
  const renamed = new Map();
  for (const one of stationsOf(before)) {
    const next = now.get(one.id);
    if (next && renamed.get(stopOf(one)) !== stopOf(one)) renamed.set(stopOf(one), stopOf(next));
  }
  const rename = (/** @type {string} */ stop) => renamed.get(stop) ?? stop;
  const known = new Set(possibleStops(before).map(rename));
  const kept = stopsOf(before)
    .map(rename)
    .filter((stop) => possible.includes(stop));
  const stops = [...new Set([...kept, ...possible.filter((stop) => !known.has(stop))])].slice(0, STOPS_MAX);
  if (route.starts) route.starts = Object.fromEntries(Object.entries(route.starts).map(([id, at]) => [id, rename(at)]));
  return withStops({ ...after, route }, followsList(before) ? possible.filter((one) => stops.includes(one)) : stops);
}

/**
 * The timer goes with its finish.
 *
 * @param {Definition} tree
 * @param {Station[]} stations
 * @param {boolean} [rechain]
 * @param {Partial<Setting<"timer">>} [timer]
 * @returns {Definition}
 */
export function withStations(tree, stations, rechain = orderOf(tree) === "listed", timer = tree.timer ?? {}) {
  const [start, finish] = [timer.start, timer.finish].map((id) => stations.find((one) => one.id === id)?.id);
  const treasures = withValidReferences(stations);
  const valid = merged(tree, { timer: finish ? merged(timer, { start }) : undefined, treasures });
  const next = rechain ? { ...valid, treasures: chained(valid) } : valid;
  return tree.route ? rerouted(tree, next) : next;
}

// --- Stations

/** The index of a new station. The timer's finish stays last. */
export const endOf = (/** @type {Definition} */ tree) =>
  stationsOf(tree).length - Number(roleOf(tree, stationsOf(tree).at(-1)?.id ?? "") === "finish");

/** @param {Definition} tree @param {Station[]} added */
export const addStations = (tree, added) =>
  withStations(tree, [...stationsOf(tree).slice(0, endOf(tree)), ...added, ...stationsOf(tree).slice(endOf(tree))]);

/**
 * Stations that required it require what it required, unless "any of these" would then mean something else.
 *
 * @param {Definition} tree
 * @param {string} id
 */
export function removeStation(tree, id) {
  const removed = stationsOf(tree).find((one) => one.id === id) ?? /** @type {Station} */ ({});
  const bridged = (/** @type {Station} */ station) => {
    const others = requiresOf(station).filter((one) => one !== id);
    if (others.length === requiresOf(station).length) return station;
    if (others.length === 0) return requiring(station, requiresOf(removed), removed.requires_any ?? REQUIRES_MAX);
    const inherited = station.requires_any || removed.requires_any ? [] : requiresOf(removed);
    return requiring(station, [...new Set([...others, ...inherited])].slice(0, REQUIRES_MAX));
  };
  return withStations(
    tree,
    stationsOf(tree).flatMap((one) => (one.id === id ? [] : bridged(one))),
  );
}

/**
 * Inserts a copy after a station. The copy is no alternative, since the group may be full.
 *
 * @param {Definition} tree
 * @param {string} id
 * @param {Partial<Station>} own the members in which the copy differs, at least `id`
 */
export const duplicateStation = (tree, id, own) =>
  withStations(
    tree,
    stationsOf(tree).flatMap((one) => (one.id === id ? [one, merged(one, { one_of: undefined, ...own })] : one)),
  );

/** @param {Definition} tree @param {string} id @param {number} to its new index */
export function moveStation(tree, id, to) {
  const others = stationsOf(tree).filter((one) => one.id !== id);
  const moved = stationsOf(tree).filter((one) => one.id === id);
  return withStations(tree, [...others.slice(0, to), ...moved, ...others.slice(to)]);
}

/**
 * @param {Definition} tree
 * @param {string} id
 * @param {(station: Station) => Station} edit
 */
export function editStation(tree, id, edit) {
  const before = stationsOf(tree).find((one) => one.id === id);
  if (before === undefined) return tree;
  const after = edit(before);
  const stations = stationsOf(tree).map((one) => (one === before ? after : one));
  if (before.requires !== after.requires) return withStations(tree, stations, false);
  const structural =
    ["supply", "window"].some((key) => key in before !== key in after) || before.one_of !== after.one_of;
  return structural ? withStations(tree, stations) : { ...tree, treasures: stations };
}

/**
 * Makes a station an alternative to another one.
 *
 * @param {Definition} tree
 * @param {string} id
 * @param {string} other
 * @param {string} name for the group, if `other` has none yet
 */
export function groupStations(tree, id, other, name) {
  const one_of = stationsOf(tree).find((one) => one.id === other)?.one_of ?? name;
  return withStations(
    tree,
    stationsOf(tree).map((one) => (one.id === id || one.id === other ? { ...one, one_of } : one)),
  );
}

/**
 * The stations that one may require in addition: no alternative, neither start nor finish, and none that depends on it.
 *
 * @param {Definition} tree
 * @param {Station} station
 */
export function requirableBy(tree, station) {
  const stations = stationsOf(tree);
  const dependent = new Set([station.id]);
  for (const id of dependent) for (const one of stations) if (one.requires?.includes(id)) dependent.add(one.id);
  return ordinaryStations(tree).filter(
    (one) => !one.one_of && !dependent.has(one.id) && !requiresOf(station).includes(one.id),
  );
}

// --- The route

/** @param {Definition} tree @param {Order} order @returns {Definition} */
export function setOrder(tree, order) {
  const was = orderOf(tree);
  if (order === was) return tree;
  if (order === "listed") return withStations(merged(tree, { route: undefined }), stationsOf(tree), true);
  const unchained = (/** @type {Station} */ one) => (roleOf(tree, one.id) ? one : requiring(one, []));
  const free = was === "listed" ? { ...tree, treasures: stationsOf(tree).map(unchained) } : tree;
  if (order === "any") return merged(free, { route: undefined });
  const route = tree.route ?? { ahead: AHEAD, stations: possibleStops(free).slice(0, STOPS_MAX), order };
  return { ...free, route: merged(route, { order, starts: undefined }) };
}

/** @param {Definition} tree */
export const loadsAll = (tree) => tree.route?.ahead === STOPS_MAX;

/** @param {Definition} tree @param {boolean} all */
export const setLoadsAll = (tree, all) => ({ ...tree, route: merged(tree.route, { ahead: all ? STOPS_MAX : AHEAD }) });

/**
 * Whether a phone learns of the station only once the server has judged another, whatever `route.ahead` is.
 *
 * @param {Definition} tree
 * @param {Station} station
 */
export const needsSignal = (tree, station) => requiresOf(station).length > 0 || station.id === tree.route?.last;

/**
 * Also puts the stops in the order of the list, unless they had another.
 *
 * @param {Definition} tree
 * @param {string[]} stops
 */
export function setStops(tree, stops, sort = followsList(tree)) {
  const possible = possibleStops(tree);
  const valid = sort ? possible.filter((one) => stops.includes(one)) : stops.filter((one) => possible.includes(one));
  return withStops(tree, valid);
}

/**
 * The previous last station returns to the route.
 *
 * @param {Definition} tree
 * @param {string | undefined} last
 */
export const setLast = (tree, last) => rerouted(tree, { ...tree, route: merged(tree.route, { last }) });
