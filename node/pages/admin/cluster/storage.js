/** The card that replaces the ranges on a single server: its free disk space and its photo store. */
import { html } from "../../vendor/preact.js";
import { mebibytes, photoWords } from "../day/photo-words.js";
import { usePolled } from "../parts.js";
import { readUsage } from "../usage.js";
import { w } from "../words.js";
import { t } from "./cluster-words.js";
import { BASE_URL } from "../../shared/base.js";
import { askOne } from "../../shared/cluster.js";
import { locale } from "../../shared/words.js";

const EVERY_MS = 30_000;

/** A proxy may keep the metrics to itself. */
async function readFreeSpace() {
  const { text } = await askOne(`${BASE_URL}/metrics`, { personal: true });
  const [, bytes] = /^cairn_disk_free_bytes (\S+)/m.exec(text) ?? [];
  const format = new Intl.NumberFormat(locale, { style: "unit", unit: "gigabyte", maximumFractionDigits: 1 });
  return bytes && format.format(Number(bytes) / 1e9);
}

/** Only the administrator may read these. */
async function readPhotoCount() {
  const { hunts } = await readUsage();
  const sum = (/** @type {"photos" | "photo_bytes"} */ key) => hunts.reduce((all, one) => all + (one[key] ?? 0), 0);
  return w.usage.sized(sum("photos"), mebibytes(sum("photo_bytes")));
}

/** @param {{ health: Api.ClusterHealth }} props */
export function Storage({ health }) {
  const free = usePolled(() => readFreeSpace().catch(() => ""), EVERY_MS, [locale]).value;
  const photos = usePolled(() => readPhotoCount().catch(() => ""), EVERY_MS, [locale]).value;
  const fault = health.warnings.find(({ cause }) => cause?.startsWith("photo"))?.cause;
  const figure = (/** @type {string} */ label, /** @type {string} */ value) =>
    html`<div>
      <dt>${label}</dt>
      <dd>${value}</dd>
    </div>`;
  return html`<section class="card cluster-storage" aria-labelledby="storage">
    <header><h2 id="storage">${t.storage}</h2></header>
    <dl class="figures">
      ${figure(t.diskFree, free || "–")} ${figure(t.photoStore, fault ? t.causes[fault] : t.conditions.whole)}
      ${photos && figure(photoWords.photos, photos)}
    </dl>
  </section>`;
}
