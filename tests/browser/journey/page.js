/**
 * The part of Playwright's Page and Locator that the journey and its steps use, on top of a Driver. Playwright itself
 * drives only its own builds of Firefox and WebKit.
 */
import { waitUntil } from "../harness/nodes.js";

/** @typedef {import("./driver.js").Driver} Driver */

/**
 * @typedef {object} Query
 * @property {string} selector
 * @property {string} [name] the element's label, or its text if it has none
 * @property {string} [text]
 * @property {boolean} [exact] the name or text must match as a whole, not only in part
 */

/** @type {Record<string, string>} */
const ROLES = { button: "button", heading: "h1, h2, h3", status: "[role=status]" };

/**
 * Runs in the page. Returns the first visible match, or null.
 *
 * @param {Query} query
 */
function find({ selector, name, text, exact }) {
  const has = (/** @type {string} */ actual, /** @type {string | undefined} */ wanted) =>
    wanted === undefined || (exact ? actual.trim() === wanted : actual.replace(/\s+/g, " ").includes(wanted));
  const matches = (/** @type {any} */ element) =>
    element.getClientRects().length > 0 &&
    has(element.getAttribute("aria-label") ?? (element.labels?.[0] ?? element).innerText, name) &&
    has(element.innerText, text);
  return [...document.querySelectorAll(selector)].find(matches) ?? null;
}

/**
 * Runs in the page. Scrolls to the element and returns its centre, or null while it is disabled, covered or moving.
 *
 * @param {Element} element
 */
async function reach(element) {
  element.scrollIntoView({ block: "center", behavior: "instant" });
  const { left, top, width, height } = element.getBoundingClientRect();
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  if (element.getBoundingClientRect().top !== top) return null;
  const [x, y] = [Math.round(left + width / 2), Math.round(top + height / 2)];
  return !element.matches(":disabled, [aria-disabled=true]") && element.contains(document.elementFromPoint(x, y))
    ? { x, y }
    : null;
}

/**
 * @param {Driver} driver
 * @param {string} expression
 */
async function evaluateJson(driver, expression) {
  return JSON.parse(await driver.evaluate(`(async () => JSON.stringify((await ${expression}) ?? null))()`));
}

/** The page, or an element, in which others are looked for. */
class Scope {
  /**
   * @param {Driver} driver
   * @param {string} selector
   */
  constructor(driver, selector) {
    this.driver = driver;
    this.selector = selector;
  }

  /**
   * @param {string} selector
   * @param {Omit<Query, "selector">} [options]
   * @returns {Locator}
   */
  locator(selector, options) {
    return new Locator(this.driver, { selector: `${this.selector} :is(${selector})`, ...options });
  }

  /** @param {string} name */
  getByLabel(name) {
    return this.locator("input", { name });
  }

  /**
   * @param {string} role
   * @param {{ name?: string, exact?: boolean }} [options]
   */
  getByRole(role, options) {
    if (!(role in ROLES)) throw new Error(`unknown role ${role}; add it to ROLES`);
    return this.locator(ROLES[role], options);
  }
}

class Locator extends Scope {
  /**
   * @param {Driver} driver
   * @param {Query} query
   */
  constructor(driver, query) {
    super(driver, query.selector);
    this.query = query;
  }

  /**
   * @param {string} text
   * @param {{ exact?: boolean }} [options]
   */
  getByText(text, options) {
    return new Locator(this.driver, { ...this.query, text, ...options });
  }

  /**
   * Waits until the element exists and `inspect`, which runs in the page, returns something for it.
   *
   * @param {(element: Element) => unknown} inspect
   */
  #until(inspect) {
    const query = JSON.stringify(this.query);
    const expression = `((element) => element && (${inspect})(element))((${find})(${query}))`;
    return waitUntil(query, () => evaluateJson(this.driver, expression));
  }

  /** @param {{ state?: "detached" }} [options] */
  async waitFor({ state } = {}) {
    const query = JSON.stringify(this.query);
    if (state === undefined) await this.#until(() => true);
    else await waitUntil(`the removal of ${query}`, () => evaluateJson(this.driver, `!(${find})(${query})`));
  }

  /** With the mouse, because WebKitGTK's WebDriver has no touch input. */
  async tap() {
    const actions = [
      { type: "pointerMove", ...(await this.#until(reach)) },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ];
    await this.driver.perform({ type: "pointer", id: "mouse", parameters: { pointerType: "mouse" }, actions });
  }

  /**
   * Replaces the text of a field by typing.
   *
   * @param {string} text
   */
  async fill(text) {
    // A tap misses if the page moves under it while it loads.
    await waitUntil(`the focus in ${JSON.stringify(this.query)}`, async () => {
      await this.tap();
      return (await this.#until((field) => ({ focused: field === document.activeElement }))).focused;
    });
    await evaluateJson(this.driver, "document.activeElement.select()");
    const actions = [...text].flatMap((value) => ["keyDown", "keyUp"].map((type) => ({ type, value })));
    await this.driver.perform({ type: "key", id: "keyboard", actions });
  }
}

export class Page extends Scope {
  /** @param {Driver} driver */
  constructor(driver) {
    super(driver, ":root");
  }

  /**
   * @template T
   * @param {(argument: T) => unknown} code runs in the page
   * @param {T} [argument]
   */
  evaluate(code, argument) {
    return evaluateJson(this.driver, `(${code})(${JSON.stringify(argument)})`);
  }

  /** @param {string} text */
  getByText(text) {
    return this.locator("body").getByText(text);
  }
}
