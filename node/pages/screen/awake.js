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
