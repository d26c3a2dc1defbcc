/**
 * Page loads without the debugger's network events.
 *
 * A page has up to 200 files, and five events for each cost more CPU time than loading it does. So they are off until
 * the load event, unless the test watches or changes the page's requests. Until then only the page's Content Security
 * Policy reports a request to a stranger. Playwright has no option for this, hence the use of its server's objects.
 */

/** The stage itself listens to each context's requests. */
const STAGE_LISTENERS = 1;

/** @param {import("playwright-core").Page} page */
export function loadQuietly(page) {
  const inner = page._connection.toImpl(page);
  const send = (method) => inner.delegate._mainFrameSession._client.send(method);
  const isWatched = () => {
    const counts = [page, page.context()].flatMap((one) => ["request", "response"].map((to) => one.listenerCount(to)));
    const { offline, extraHTTPHeaders } = inner.browserContext._options;
    const listeners = counts.reduce((sum, count) => sum + count);
    return listeners > STAGE_LISTENERS || inner.needsRequestInterception() || offline || extraHTTPHeaders;
  };
  for (const name of ["goto", "reload"]) {
    const load = page[name].bind(page);
    page[name] = async (...how) => {
      if (isWatched()) return load(...how);
      await send("Network.disable");
      try {
        return await load(...how);
      } finally {
        await send("Network.enable");
      }
    };
  }
}
