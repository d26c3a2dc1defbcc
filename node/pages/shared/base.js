/**
 * The URL below which the cluster is served. A proxy may add a path that the node does not know, so it is derived from
 * the URL of this module.
 */

const root = new URL("..", import.meta.url);

/** Such as "/cairn", or "". */
export const BASE_PATH = root.pathname.slice(0, -1);

/** Such as "https://example.org/cairn". */
export const BASE_URL = root.origin + BASE_PATH;

/**
 * The name of a storage key or a database. Clusters at different paths of one origin share the browser's storage, so
 * their names begin with the path. play/worker.js names its caches in the same way.
 *
 * @param {string} name
 */
export const storageName = (name) => (BASE_PATH === "" ? name : `${BASE_PATH}#${name}`);

/** The hunt that the address of /play or /screen names. */
export const huntOfPage = () => decodeURIComponent(location.pathname.split("/").pop() ?? "");
