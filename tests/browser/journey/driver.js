/** The interface between the journey and a browser, and what its implementations share. */
import { spawn } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { waitUntil } from "../harness/nodes.js";

/** @typedef {{ latitude: number, longitude: number, accuracy: number }} Position */

/**
 * A running browser with a fresh profile and permission to use the position. Commands go to its newest tab.
 *
 * @typedef {object} Driver
 * @property {string} version
 * @property {(url: string) => Promise<unknown>} goto
 * @property {() => Promise<unknown>} reload
 * @property {() => Promise<unknown>} openTab
 * @property {(expression: string) => Promise<string>} evaluate awaits an expression that yields a string
 * @property {(source: object) => Promise<unknown>} perform runs the actions of a WebDriver input source
 * @property {(position: Position) => Promise<unknown>} setPosition reports one fix to all tabs
 * @property {() => Promise<string>} screenshot a PNG in Base64
 * @property {() => string[]} errors the uncaught errors and policy violations so far
 */

/**
 * @typedef {object} Engine
 * @property {() => string | undefined} missing names a dependency that is not installed
 * @property {(proxy: string) => Promise<Driver>} launch takes the proxy's host and port; any certificate is accepted
 */

export const VIEWPORT = { width: 360, height: 740 };
export const COMMAND_TIMEOUT_MS = 60000;

/** An empty home directory, and no D-Bus, which would reach the machine's location and network services. */
export function freshEnvironment() {
  return {
    PATH: "/usr/bin:/bin",
    HOME: mkdtempSync(join(tmpdir(), "home-")),
    TMPDIR: tmpdir(),
    LANG: "C.UTF-8",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    DBUS_SYSTEM_BUS_ADDRESS: "disabled:",
  };
}

/** A child process and its output. It ends with the PID namespace of `isolate`. */
export class Program {
  /** @type {Program[]} */
  static all = [];

  /**
   * @param {string} path
   * @param {string[]} args
   * @param {Record<string, string>} env
   */
  constructor(path, args, env) {
    this.path = path;
    this.output = "";
    this.process = spawn(path, args, { env });
    for (const stream of [this.process.stdout, this.process.stderr]) stream.on("data", (text) => (this.output += text));
    Program.all.push(this);
  }

  /**
   * @param {RegExp} pattern
   * @returns {Promise<RegExpExecArray>}
   */
  waitForOutput(pattern) {
    return waitUntil(`${this.path} to print ${pattern}`, () => {
      const status = this.process.exitCode ?? this.process.signalCode;
      if (status !== null) throw new Error(`${this.path} exited with ${status}`);
      return pattern.exec(this.output);
    });
  }
}
