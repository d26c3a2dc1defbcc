/** Reordering of a list by a handle, with a mouse or a finger. */

/** Within this many pixels of the window's top or bottom, the page scrolls. The editor's bar covers the top. */
const EDGE = 100;
const SCROLL_STEP = 12;

/**
 * Follows the pointer until it is released. Meanwhile the item has `data-dragged`, and the one at whose edge it would
 * land has `data-drop`, "before" or "after". Escape cancels.
 *
 * @param {PointerEvent} event the handle's `pointerdown`
 * @param {string} selector of the items, which are siblings
 * @param {(index: number) => void} drop gets the item's new index, if that differs
 */
export function startDrag(event, selector, drop) {
  const handle = /** @type {HTMLElement} */ (event.currentTarget);
  const item = /** @type {HTMLElement} */ (handle.closest(selector));
  if (event.button !== 0 || !item.parentElement) return;
  event.preventDefault();
  const items = /** @type {HTMLElement[]} */ ([...item.parentElement.children]).filter((one) => one.matches(selector));
  const from = items.indexOf(item);
  const grip = event.pageY;
  let [to, y, frame] = [from, event.clientY, 0];

  const isAbove = (/** @type {HTMLElement} */ other) => {
    const { top, height } = other.getBoundingClientRect();
    return other !== item && top + height / 2 < y;
  };
  const follow = () => {
    delete items[to].dataset.drop;
    to = items.filter(isAbove).length;
    if (to !== from) items[to].dataset.drop = to < from ? "before" : "after";
    item.style.translate = `0 ${y + scrollY - grip}px`;
  };
  const scroll = () => {
    const step = y < EDGE && to > 0 ? -1 : y > innerHeight - EDGE && to < items.length - 1 ? 1 : 0;
    if (step !== 0 && y !== event.clientY) {
      scrollBy(0, step * SCROLL_STEP);
      follow();
    }
    frame = requestAnimationFrame(scroll);
  };
  const listeners = new AbortController();
  const end = (/** @type {boolean} */ dropped) => {
    listeners.abort();
    cancelAnimationFrame(frame);
    delete items[to].dataset.drop;
    delete item.dataset.dragged;
    item.style.translate = "";
    if (dropped && to !== from) drop(to);
  };
  const move = (/** @type {PointerEvent} */ { clientY }) => {
    y = clientY;
    follow();
  };
  const { signal } = listeners;
  addEventListener("pointermove", move, { signal });
  addEventListener("pointerup", () => end(true), { signal });
  addEventListener("pointercancel", () => end(false), { signal });
  addEventListener("keydown", ({ key }) => key === "Escape" && end(false), { signal });
  handle.setPointerCapture(event.pointerId);
  item.dataset.dragged = "";
  scroll();
}
