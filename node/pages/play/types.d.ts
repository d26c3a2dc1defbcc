/* What /play reads from the cluster, and the news that it derives from that; for `tsc` only. */
import type { Draft, Entry, How, Limits, Place } from "./rules.js";
import type { Hunt as Listed } from "../shared/hunt-model.js";

export interface Look {
  colour?: string;
  logo?: string;
  welcome?: string;
  farewell?: string;
  teams?: boolean;
  privacy?: string;
  emblems?: "animals" | "initials";
}

export interface Display {
  language?: string;
  look?: Look;
  /** The `instance` of the run whose solutions are released. */
  solutions?: string;
  divisions?: { id: string; title: string }[];
  map?: { picture?: string; bounds?: Place[]; tiles?: boolean };
}

export type Hunt = Listed &
  Limits & {
    plane: "flat" | "geo";
    reactions?: string[];
    join_rename?: false;
    placed_codes?: boolean;
    /** No treasure has a place. An older node does not say. */
    placeless?: true;
    /** No treasure has a code. */
    codeless?: true;
    /** All stations of the route are open from the start. */
    preloaded?: true;
    /** For how long photos are kept; only if a treasure takes one. */
    photo_days?: number;
    timer?: { limit_ms?: number; penalty?: number; cutoff_ms?: number; has_start?: true };
    display?: Display;
    tiles?: { url: string; attribution: string };
  };

export type TimerRole = "start" | "finish";

/** A player's own clock. It exists once a claim or a repair has touched it. */
export interface Timer {
  start_ms?: number;
  finish_ms?: number;
  elapsed_ms?: number;
  /** Without a pause that is in force. */
  paused_ms?: number;
  /** The points that the finish has lost. */
  penalty?: number;
  cut_off?: true;
}

/** A treasure that this player may find now. It has a place and a radius if it is `shown`. */
export interface Open extends Place {
  id: string;
  points: number;
  title?: string;
  hint?: string;
  display?: {
    question?: string;
    picture?: string;
    alt?: string;
    scan?: string;
    link?: string;
    area?: { at: Place; radius: number };
  };
  /** Its position in the player's route, from 1. */
  step?: number;
  supply_left?: number;
  reactions_missing?: number;
  by_code?: true;
  by_answer?: true;
  photo?: { tries_left: number; rejected: boolean };
  placeless?: true;
  radius?: number;
  choices?: string[];
  input?: "number";
  tries_left?: number;
  wrong_cost?: number;
  /** A tip has its text once it is taken. */
  tips?: { cost: number; text?: string; from_ms?: number }[];
  skip?: true;
  timer?: TimerRole;
  closes_ms?: number;
  /** When its value falls next, and by how much. */
  drop_ms?: number;
  drop_points?: number;
}

export interface Voucher {
  treasure: string;
  code: string;
  collected_ms?: number;
}

/** A correction by the organiser. */
export interface Decision {
  type: "adjusted" | "voided" | "granted" | "timed";
  points: number;
  time_ms: number;
  treasure?: string;
  /** Of the claim that it concerns. */
  seq?: string | number;
  /** The organiser's message to the team. */
  reason?: string;
}

export interface Page {
  name?: string;
  score: string;
  rank?: number;
  banned?: boolean;
  found: string[];
  pending: string[];
  won: string[];
  lost: string[];
  open: Open[];
  /** Of claimed treasures. */
  titles?: Record<string, string>;
  /** Of found treasures that the player did not find by themselves. */
  how?: Record<string, How>;
  /** The organiser's texts for found and won treasures. */
  after?: Record<string, string>;
  /** The tips that were paid for, of found and won treasures. */
  tips?: Record<string, { cost: number; text: string }[]>;
  /** What found and won treasures have earned. */
  points?: Record<string, number>;
  /** The newest first. */
  decisions?: Decision[];
  vouchers?: Voucher[];
  /** Of found treasures, if they were shown. */
  places?: Record<string, Place>;
  /** Treasures that the player can still find, now or later. */
  remaining?: number;
  /** When the next treasures open, in ascending order. */
  upcoming_ms?: number[];
  /** Treasures that have closed unfound. */
  missed?: number;
  timer?: Timer;
  /** The start and the finish, if the player holds them. */
  timer_treasures?: Record<string, TimerRole>;
  division?: string;
  reactions: Record<string, number>;
  last_seq: string;
  epoch?: string;
}

export interface Neighbour {
  rank?: number;
  player: string;
  name?: string;
  score: string;
  elapsed_ms?: number;
  division?: string;
  division_rank?: number;
}

export interface Around {
  rank?: number;
  players: number;
  entries: Neighbour[];
  final?: boolean;
  frozen_epoch?: string;
  missing_ranges?: number[];
}

export type Tab = "stations" | "map" | "ranking" | "more";

/** A view of /play. "home" stands for the one that the player should see next. */
export type Route =
  | { name: "home" | "lobby" | "waiting" | "search" | "prizes" | "finish" }
  | { name: "station"; id: string }
  | { name: "overview"; tab: Tab }
  /**
   * `id` is the station from which the player came, and `text` what the field holds at first. `finish` is a claim that
   * would stop the timer, which the player is asked to confirm instead.
   */
  | { name: "code"; id?: string; text?: string; finish?: Draft };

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
