/**
 * Shows the notice in play.html if the browser is too old for the page's modules. This is a classic script, in syntax
 * that such a browser can parse. docs/player-page.md names the oldest versions that pass.
 */
if (!Object.hasOwn || !window.HTMLDialogElement) {
  const notice = document.getElementById("too-old");
  if (notice) notice.hidden = false;
}
