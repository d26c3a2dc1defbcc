/**
 * Fits /play to the part of the window that the keyboard leaves free. Safari does not resize the page for it, so media
 * queries cannot tell. Heights are in rem, so that large text counts as a short window.
 */

/** The classes of play.css, each with the height below which it applies. */
const HEIGHTS_REM = { "is-short": 41, "is-shorter": 36, "is-tiny": 26 };

/** @param {HTMLElement} root */
export function followViewport(root) {
  const fit = () => {
    // While the player has zoomed in, the visual viewport says nothing about the keyboard.
    const visible = visualViewport && visualViewport.scale < 1.01 ? visualViewport : undefined;
    const height = visible?.height ?? innerHeight;
    const rems = height / parseFloat(getComputedStyle(document.documentElement).fontSize);
    const field = document.activeElement?.closest("main input:not([type=radio]):not([type=file]):not([readonly])");
    root.style.height = `${height}px`;
    root.style.top = `${visible?.offsetTop ?? 0}px`;
    for (const [name, below] of Object.entries(HEIGHTS_REM)) root.classList.toggle(name, rems < below);
    root.classList.toggle("is-typing", rems < HEIGHTS_REM["is-tiny"] && Boolean(field));
    field?.scrollIntoView({ block: "nearest" });
  };
  for (const event of ["resize", "scroll"]) visualViewport?.addEventListener(event, fit);
  // A field loses the focus when a tap begins, and nothing may move until that tap has ended.
  for (const event of ["resize", "focusin"])
    addEventListener(event, ({ target }) => target instanceof HTMLButtonElement || fit());
  fit();
}
