/** The screen's sounds, synthesised with Web Audio. They are off until somebody presses the button. */
import { useEffect, useRef } from "../vendor/preact.js";

/** Notes in semitones above middle C, the time between them, and how long the last one rings. */
const TUNES = {
  arrival: { notes: [7, 12], stepS: 0.09, ringS: 0.3 },
  find: { notes: [16, 19, 24], stepS: 0.07, ringS: 0.4 },
  start: { notes: [7, 7, 7, 19], stepS: 0.22, ringS: 1.2 },
  place: { notes: [0, 4, 7, 12], stepS: 0.11, ringS: 0.9 },
  winner: { notes: [7, 7, 7, 12, 16, 19, 24], stepS: 0.15, ringS: 2 },
};
const MIDDLE_C_HZ = 261.63;
const VOLUME = 0.2;
/** Arrivals and finds sound a few times in a row, and from then on only once per interval. */
const BURST = 4;
const INTERVALS_MS = new Map([
  ["arrival", 4000],
  ["find", 20_000],
]);

/** @type {AudioContext | undefined} */
let audio;
/** When each limited tune has its whole burst again. */
const restedAt = new Map();

export const isSoundOn = () => audio !== undefined;

/** Browsers allow sound only after a click or a key press, so the choice cannot outlast the page. */
export function toggleSound() {
  void audio?.close();
  audio = audio ? undefined : new AudioContext();
  play("arrival");
}

/** @param {keyof typeof TUNES} tune */
export function play(tune) {
  const [now, intervalMs] = [performance.now(), INTERVALS_MS.get(tune) ?? 0];
  const rested = Math.max(now, restedAt.get(tune) ?? 0);
  if (!audio || rested - now > (BURST - 1) * intervalMs) return;
  restedAt.set(tune, rested + intervalMs);
  const { notes, stepS, ringS } = TUNES[tune];
  for (const [at, note] of notes.entries()) {
    const start = audio.currentTime + at * stepS;
    const end = start + (at === notes.length - 1 ? ringS : 2 * stepS);
    const tone = new OscillatorNode(audio, { type: "triangle", frequency: MIDDLE_C_HZ * 2 ** (note / 12) });
    const envelope = new GainNode(audio, { gain: 0 });
    envelope.gain.setValueAtTime(0, start).linearRampToValueAtTime(VOLUME, start + 0.01);
    envelope.gain.exponentialRampToValueAtTime(0.001, end);
    tone.connect(envelope).connect(audio.destination);
    tone.start(start);
    tone.stop(end);
  }
}

/**
 * Plays a tune whenever a number rises.
 * @param {keyof typeof TUNES} tune
 * @param {number | undefined} value Undefined while it is unknown.
 */
export function useSound(tune, value) {
  const last = useRef(value);
  useEffect(() => {
    if (Number(value) > Number(last.current)) play(tune);
    last.current = value;
  }, [value]);
}
