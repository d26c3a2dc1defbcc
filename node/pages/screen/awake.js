/** A screen that runs unattended: its display stays on, and its controls step aside. */

const REST_MS = 4000;

/** Keeps the display on. The browser releases the lock whenever the page is hidden, so it is requested again. */

export function keepAwake() {
  const { wakeLock } = /** @type {{ wakeLock?: { request(type: "screen"): Promise<unknown> } }} */ (navigator);
  const request = () => {
    // The API is missing on plain HTTP, and a browser may refuse, for example to save its battery.
    if (!document.hidden) wakeLock?.request("screen").catch(() => {});
  };
  document.addEventListener("visibilitychange", request);
  request();
}

/** Gives the page the class `resting` while nobody uses the mouse or the keyboard, which hides its controls. */
export function noteRestingMouse() {
  let timer = 0;
  const wake = () => {
    document.documentElement.classList.remove("resting");
    clearTimeout(timer);
    timer = window.setTimeout(() => document.documentElement.classList.add("resting"), REST_MS);
  };
  for (const type of ["pointermove", "pointerdown", "keydown"]) addEventListener(type, wake);
  wake();
}
