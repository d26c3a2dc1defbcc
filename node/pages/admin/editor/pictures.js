/** The pictures of a draft: adding one within the hunt's quota, and publishing them. */
import { send } from "../api.js";
import { reuseWords } from "../reuse-words.js";
import { sw } from "./stations/words.js";
import { clearDrafts, draftSizes, readDraft, storeDrafts } from "./picture-drafts.js";
import { encodePicture, LIMITS } from "../../shared/picture-encode.js";
import { sha256 } from "../picture-hash.js";
import { clearPictures, loadPicture } from "../../shared/picture-store.js";

/** A hunt's quota, as in cluster/base/bounds.h. */
const FILES_MAX = 256;
const BYTES_MAX = 8 << 20;

/** @type {Set<string>} the hunts whose published pictures this page has downloaded */
const downloaded = new Set();

/** @type {(tree?: Definition) => unknown[]} */
const referencesOf = (tree) => [
  tree?.look?.logo,
  tree?.map?.picture,
  ...(tree?.treasures ?? []).map((one) => one.picture),
];

/** @param {unknown[]} values */
const hashesIn = (values) => [...new Set(values.map(String))].filter((file) => /^[0-9a-f]{64}$/.test(file));

/**
 * The hashes of the pictures that a hunt refers to.
 *
 * @param {Definition} [tree]
 */
export const picturesOf = (tree) => hashesIn(referencesOf(tree));

/**
 * A picture of a draft, whether it is published or not. Never rejects.
 *
 * @param {string} id the hunt's; "" for a new one
 * @param {string} file
 * @returns {Promise<Blob | undefined>}
 */
export async function draftPicture(id, file) {
  const picture = await readDraft(file);
  if (picture !== undefined || !id) return picture;
  downloaded.add(id);
  return loadPicture(id, file);
}

/** For signing out. Never rejects. */
export async function clearDraftPictures() {
  await Promise.allSettled([clearDrafts(), ...[...downloaded].map(clearPictures)]);
}

/**
 * @param {string} id
 * @returns {Promise<Map<string, number>>} the sizes of the hunt's files
 */
async function listFiles(id) {
  const { files } = (await send("GET", `/v1/hunts/${id}/files`)).value;
  return new Map(files.map((/** @type {{ file: string, bytes: number }} */ { file, bytes }) => [file, bytes]));
}

/**
 * Re-encodes a picture and keeps it in this browser. Rejects with an Error for the organiser.
 *
 * @param {Blob} source
 * @param {{ id: string, tree: Definition, kind: keyof typeof LIMITS, replaces?: string }} target
 * @returns {Promise<{ file: string, size: import("../../shared/picture-encode.js").Size, animated: boolean, stored: boolean }>}
 *   without `stored`, a reload loses it
 */
export async function addPicture(source, { id, tree, kind, replaces }) {
  const [{ picture, size, animated }, published, drafts] = await Promise.all([
    encodePicture(source, LIMITS[kind]).catch((/** @type {import("../../shared/picture-encode.js").Failure} */ why) => {
      throw new Error(sw.badPicture[why]);
    }),
    // In the park there may be no network. Publishing checks the quota again.
    id && picturesOf(tree).length > 0 ? listFiles(id).catch(() => []) : [],
    draftSizes(),
  ]);
  const file = sha256(new Uint8Array(await picture.arrayBuffer()));
  const references = referencesOf(tree);
  if (replaces) references[references.indexOf(replaces)] = undefined;
  const used = hashesIn([...references, file]);
  const sizes = new Map([...published, ...drafts, [file, picture.size]]);
  if (used.length > FILES_MAX) throw new Error(sw.tooManyPictures(FILES_MAX));
  if (used.reduce((sum, one) => sum + (sizes.get(one) ?? 0), 0) > BYTES_MAX) throw new Error(sw.picturesFull);
  return { file, size, animated, stored: await storeDrafts(new Map([[file, picture]]), picturesOf(tree)) };
}

/**
 * @param {string} id
 * @param {string[]} files
 */
async function deleteFiles(id, files) {
  for (const file of files) await send("DELETE", `/v1/hunts/${id}/files/${file}`);
}

/**
 * Uploads the pictures that a published hunt lacks and this browser has. Idempotent. If the hunt is full, it first
 * deletes the files that `tree` does not refer to, since the forms offer no other way to make room.
 *
 * @param {string} id
 * @param {Definition} tree
 */
export async function uploadPictures(id, tree) {
  const used = picturesOf(tree);
  if (used.length === 0) return;
  const published = await listFiles(id);
  const unused = [...published.keys()].filter((file) => !used.includes(file));
  for (const file of used.filter((one) => !published.has(one))) {
    const picture = await readDraft(file);
    if (picture === undefined) continue;
    const put = () => send("PUT", `/v1/hunts/${id}/files/${file}`, picture, { "Content-Type": picture.type });
    try {
      await put().catch(async (/** @type {Refusal} */ refusal) => {
        if (refusal.code !== "full" || unused.length === 0) throw refusal;
        await deleteFiles(id, unused.splice(0));
        await put();
      });
    } catch (error) {
      const { code } = /** @type {Refusal} */ (error);
      throw code === "full" ? new Error(sw.serverFull) : code === "body_too_large" ? new Error(sw.serverLimit) : error;
    }
  }
}

/**
 * Deletes the pictures that the previous version referred to and the published one does not. Idempotent.
 *
 * @param {string} id
 * @param {Definition | undefined} before
 * @param {Definition} after
 */
export function deleteUnused(id, before, after) {
  const used = picturesOf(after);
  return deleteFiles(
    id,
    picturesOf(before).filter((file) => !used.includes(file)),
  );
}

/**
 * The pictures that a draft refers to, without those that neither this browser nor the published hunt has.
 *
 * @param {string} id the published hunt's; "" if there is none
 * @param {Definition} tree
 */
export async function readPictures(id, tree) {
  /** @type {Map<string, Blob>} */
  const pictures = new Map();
  for (const file of picturesOf(tree)) {
    const picture = await draftPicture(id, file);
    if (picture) pictures.set(file, picture);
    else if (id && (await listFiles(id)).has(file)) throw new Error(reuseWords.pictureFailed);
  }
  return pictures;
}

/**
 * Uploads the pictures of one published hunt to another. Idempotent.
 *
 * @param {string} from
 * @param {string} to
 * @param {Definition} tree The hunt that both are.
 */
export async function copyPictures(from, to, tree) {
  const used = picturesOf(tree);
  if (used.length === 0) return;
  const [original, copied] = await Promise.all([listFiles(from), listFiles(to)]);
  for (const file of used.filter((one) => original.has(one) && !copied.has(one))) {
    const picture = await draftPicture(from, file);
    if (picture === undefined) throw new Error(reuseWords.pictureFailed);
    await send("PUT", `/v1/hunts/${to}/files/${file}`, picture, { "Content-Type": picture.type });
  }
}
