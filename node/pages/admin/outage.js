/** The one warning of /admin that the server cannot be reached, or has a problem. */
import { html, useEffect, useState } from "../vendor/preact.js";
import { isServerFault } from "./api.js";
import { silences, usePolled } from "./parts.js";
import { deskOf, organiserOf } from "./session.js";
import { w } from "./words.js";
import { ask, Silence } from "../shared/cluster.js";

const HEALTH_MS = 3000;

/** A node without a quorum still serves old data, and takes seconds to fail other requests. */
async function checkHealth() {
  const { health } = await ask("/v1/cluster");
  if (health.state === "down") throw new Silence(health.text, true);
  return true;
}

export function Outage() {
  const [, redraw] = useState({});
  useEffect(() => void (silences.onChange = () => redraw({})), []);
  usePolled(checkHealth, HEALTH_MS, []);
  const current = [...silences.current];
  if (current.length === 0) return null;
  const advice = deskOf()
    ? w.outage.tellOrganiser
    : organiserOf()
      ? w.outage.tellAdministrator
      : html`<a href="#/cluster">${w.outage.openCluster}</a>`;
  return html`<p class="outage-warning" role="alert">
    ${
      current.some(isServerFault)
        ? html`<strong>${w.outage.server}</strong> ${w.outage.saved} ${advice}`
        : html`<strong>${w.outage.offline}</strong> ${w.outage.offlineHelp}`
    }
  </p>`;
}
