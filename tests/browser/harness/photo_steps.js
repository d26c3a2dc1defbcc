/** A player's steps at photo stations, and what the cluster then has. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { show } from "./play_steps.js";

/** Gives the station a file, as the camera does. It is queued at once. */
export async function takePhoto(station, file) {
  await show(station);
  await station.getByLabel(/^Take a (new )?photo$/).setInputFiles(file);
}

/** Resolves once the photo is in the phone's queue, or has left it again. */
export async function sendPhoto(station, file) {
  await takePhoto(station, file);
  await station.locator(".photo-waiting, main.verdict").first().waitFor();
}

/** The bodies of a hunt's photos, read from the store's directory. */
export async function storedPhotos(cluster, hunt) {
  const { photos } = await cluster.nodes[0].ask("GET", `/v1/hunts/${hunt}/photos`);
  const folder = join(cluster.folder, "photos");
  const files = readdirSync(folder, { recursive: true });
  return photos.map((row) => {
    const body = readFileSync(
      join(
        folder,
        files.find((file) => file.endsWith(`${row.id}.jpg`)),
      ),
    );
    const start = body.length - 2 - body.readUInt16BE(body.length - 2);
    return { ...row, body, photo: body.subarray(0, start), thumbnail: body.subarray(start, -2) };
  });
}

/** Runs in a page: a JPEG's size, and which of its corners are red. */
export async function inspectJpeg(base64) {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (one) => one.charCodeAt(0))]));
  const { width, height } = image;
  const context = Object.assign(document.createElement("canvas"), { width, height }).getContext("2d");
  context.drawImage(image, 0, 0);
  const corners = { topLeft: [1, 1], topRight: [7, 1], bottomLeft: [1, 7], bottomRight: [7, 7] };
  const colourAt = ([x, y]) => [...context.getImageData((x * width) / 8, (y * height) / 8, 1, 1).data];
  const isRed = ([red, green, blue]) => red > 245 && green < 10 && blue < 10;
  const red = Object.keys(corners).filter((name) => isRed(colourAt(corners[name])));
  return { width, height, red, centre: colourAt([4, 4]) };
}
