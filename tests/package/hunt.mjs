/**
 * An organiser signs in and a player finds a place, in Chromium, for test_deploy.py:
 *
 *     node hunt.mjs ADMIN_URL ADDRESS TOKEN CHAIN
 *
 * The URL's host resolves to ADDRESS. The browser trusts the issuer in CHAIN, a PEM file.
 */
import { createHash, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

import { eventually, join, open, press, said, scoreIs } from "../browser/harness/steps.js";

const { chromium } = createRequire(new URL("../../build/browser/any.js", import.meta.url))("playwright-core");
const [url, address, token, chain] = process.argv.slice(2);
const { hostname, origin } = new URL(url);
const issuer = new X509Certificate(readFileSync(chain, "utf8").split(/(?=-----BEGIN)/)[1]);
const issuerKey = issuer.publicKey.export({ type: "spki", format: "der" });

const browser = await chromium.launch({
  executablePath: "/usr/bin/chromium-headless-shell",
  args: [
    "--no-proxy-server",
    `--host-resolver-rules=MAP ${hostname} ${address}, MAP * ~NOTFOUND`,
    `--ignore-certificate-errors-spki-list=${createHash("sha256").update(issuerKey).digest("base64")}`,
  ],
});
try {
  const context = await browser.newContext({
    viewport: { width: 360, height: 740 },
    hasTouch: true,
    locale: "en-GB",
    permissions: ["geolocation"],
    geolocation: { latitude: 52.5, longitude: 13.4, accuracy: 5 },
  });
  context.setDefaultTimeout(60000);

  const admin = await open(context, `${url}#/hunt/rally/invite`);
  await admin.getByLabel("Token").fill(token);
  await press(admin, "Sign in");
  await admin.getByRole("button", { name: "Sign out" }).waitFor({ state: "attached" });

  const phone = await open(context, `${origin}/play/rally`);
  await join(phone, "Anna", "TENT");
  await eventually(phone, phone.getByText("Fountain").first()); // a new hunt opens with the next epoch
  await press(phone, "I am here");
  await said(phone, "Found: Fountain");
  await scoreIs(phone, "10");
} finally {
  await browser.close();
}
