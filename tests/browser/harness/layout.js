/** What a phone shows of /play without scrolling. */
import assert from "node:assert/strict";

export const SMALL = { width: 360, height: 640 };
export const LARGE = { width: 390, height: 844 };
/** The height of a phone's keyboard with its row of suggestions. */
const KEYBOARD = 300;

/** All that the player needs for the view's task. Links for help, and the rest of a long list, may be further down. */
const TASK =
  "main h2:not(.unseen), .hint, .question, .choice, main input[name]:not([type=radio]), .map-view, .guide, main > .picture, .is-next, .prizes li, .dock > *";

/** Runs in the page: the parts that are cut off or covered, and whether the page itself scrolls. */
function findHidden(selector) {
  const { height, width } = visualViewport;
  const isCut = (part) => {
    const [box, frame] = [part, part.closest("main") ?? document.querySelector(".play")].map((one) =>
      one.getBoundingClientRect(),
    );
    const centre = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    const isInside =
      box.top >= frame.top - 1 &&
      box.bottom <= Math.min(frame.bottom, height) + 1 &&
      box.left >= 0 &&
      box.right <= width;
    return !isInside || box.height < 10 || !part.contains(centre);
  };
  const main = document.querySelector("main");
  return [
    ...[...document.querySelectorAll(selector)].filter(isCut).map((part) => part.outerHTML.slice(0, 120)),
    ...(document.querySelectorAll(".dock .main").length === 1 ? [] : ["not one main button"]),
    ...(main.scrollTop > 0 || main.scrollWidth > main.clientWidth || scrollY > 0 ? ["the view is scrolled"] : []),
  ];
}

async function assertInSight(page, height) {
  await page.waitForFunction((wanted) => document.querySelector(".play").clientHeight === wanted, height);
  const title = await page.locator("main h2").textContent();
  assert.deepEqual(await page.evaluate(findHidden, TASK), [], `${title}, at a height of ${height}`);
}

/** Safari keeps the window's size when the keyboard opens, and reports only a smaller visual viewport. */
const coverWithKeyboard = (page, covered) =>
  page.evaluate((pixels) => {
    Object.defineProperty(visualViewport, "height", { get: () => innerHeight - pixels, configurable: true });
    visualViewport.dispatchEvent(new Event("resize"));
  }, covered);

/** Asserts that the task and its button are visible without scrolling, also with the keyboard of either kind of browser. */
export async function assertTaskVisible(page, size = page.viewportSize()) {
  await page.setViewportSize(size);
  await assertInSight(page, size.height);
  const field = page.locator("main").getByRole("textbox");
  if ((await field.count()) === 0) return;
  await field.focus();
  await page.setViewportSize({ ...size, height: size.height - KEYBOARD });
  await assertInSight(page, size.height - KEYBOARD);
  await page.setViewportSize(size);
  await page.waitForFunction((height) => innerHeight === height, size.height);
  await coverWithKeyboard(page, KEYBOARD);
  await assertInSight(page, size.height - KEYBOARD);
  await coverWithKeyboard(page, 0);
}
