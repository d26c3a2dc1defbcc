/* The views of /play, and the news that it derives from the API's responses; for `tsc` only. */
import type { Draft, Entry } from "./rules.js";

/** A player's page as the player's own token gets it, with the members that other callers do not get. */
export type Page = Api.Player &
  Required<Pick<Api.Player, "score" | "found" | "pending" | "won" | "lost" | "open" | "reactions" | "last_seq">>;

export type Hunt = Api.HuntInfo;

export type TimerRole = NonNullable<Api.OpenTreasure["timer"]>;

/** What a phone stores for a hunt, by name. */
export interface Local {
  me: import("./identity.js").Me;
  info: Hunt;
  page: Page;
  around: Api.Around;
  places: Record<string, Api.OpenTreasure>;
  station: Api.OpenTreasure;
  timed: { stations: import("./timing-state.js").Known[]; total?: number };
  ahead: number;
  dismissed: string;
  unread: string[];
  seen: string[];
  scans: string[];
  lent: true;
  "hide-map": true;
}

export type Tab = "stations" | "map" | "ranking" | "more";

/** A claim for the finish. `left` is the number of stations that remained at the scan, once that is known. */
export type Finish = Draft & { left?: number };

/** A view of /play. "home" stands for the one that the player should see next. */
export type Route =
  | { name: "home" | "lobby" | "waiting" | "search" | "prizes" | "finish" }
  | { name: "station"; id: string }
  | { name: "overview"; tab: Tab }
  /**
   * `id` is the station from which the player came, and `text` what the field holds at first. `finish` is a claim that
   * would stop the timer, which the player is asked to confirm instead.
   */
  | { name: "code"; id?: string; text?: string; finish?: Finish };

export type News =
  /** A claim of this phone was accepted. */
  | { kind: "found" | "pending"; treasure: string; points: number; entry: Entry }
  /** A pending prize was decided. */
  | { kind: "won"; treasure: string }
  | { kind: "lost"; treasure: string }
  /** Finds that another phone of this player has made. */
  | { kind: "elsewhere"; treasures: string[] }
  /** Finds that the organiser has granted. */
  | { kind: "granted"; treasures: string[] }
  | { kind: "reactions"; emoji: string[] }
  /** Claims that had to wait have ended. */
  | { kind: "late" }
  | { kind: "forgotten" };
