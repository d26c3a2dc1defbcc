/* The interface between the preview's dialog and its frame; for `tsc` only. */
import type { Place } from "../rules.js";
import type { Hunt } from "../types";

/** What the frame may use of the editor. It is the `game` property of the iframe element. */
export interface Host {
  player: string;
  name: string;
  /** The node's last response. The frame exists only once there is one. */
  played?: { info: Hunt };
  /** Where the phone is. "real": where the organiser is. */
  position: { lat: number; lon: number } | "real";
  /** The time in the preview. */
  now(): number;
  /** Responds like a node. Rejects if no node does. */
  respond(
    path: string,
    body: { claims?: Api.Claim[]; name?: string; division?: string },
  ): Promise<{ status: number; value: unknown }>;
  picture(file: string): Promise<Blob | undefined>;
  close(): void;
  /** Set by the frame once the page runs. */
  phone?: Phone;
}

export interface Phone {
  /** `position` has changed. */
  moved(): void;
  refresh(): void;
  /** Shows a question as its scanned card does. */
  scan(code: string): void;
  /** Claims as a scanned QR code does or, with a place, as a tap on a flat hunt's map. `finish`: it is the finish's. */
  claim(action: Place & { code?: string }, finish?: boolean): void;
}
