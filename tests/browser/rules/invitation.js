/** What the start page reads from invitations as people paste and type them. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { readInvitation } from "../../../node/pages/index/invitation.js";

const LINK = "https://play.example.org/play/park-k7qx#j=TENT-24";
const READ = { scheme: "https://", site: "play.example.org", hunt: "park-k7qx", target: "/play/park-k7qx#j=TENT-24" };

test("a link survives messages, mail filters and word processors", () => {
  const texts = [
    LINK,
    `  ${LINK}\n`,
    `The admin says: join us at ${LINK}. See you!`,
    `Link:${LINK}`,
    `<${LINK}>`,
    `(${LINK}),`,
    `“${LINK}”`,
    `[Play](${LINK})`,
    `<a href="${LINK}">Play</a>`,
    `\u200e${LINK}\u200b`,
    LINK.replaceAll("-", "\u2011"),
    LINK.replace("#j=", "%23j%3D"),
    LINK.replace("#j=", "#j%3D"),
    LINK.replace("#", "/#"),
    LINK.replace("#", "?utm_source=mail&fbclid=x#"),
    LINK.replace("https", "Https").replace("play/park", "Play/Park"),
    `https://filter.example/?url=${encodeURIComponent(LINK)}&data=05`,
    `https://search.example/url?q=${LINK.replace("#j=", "%23j%3D")}&sa=D`,
    "https://play.example.org/play/park-k7qx and enter the code TENT-24.",
    "https://play.example.org/play/park-k7qx TENT-24",
  ];
  for (const text of texts) assert.deepEqual(readInvitation(text), READ, text);
});

test("an address may lack its scheme or host, and have a port or a path prefix", () => {
  const sites = ["", "example.org", "192.168.1.20:7801", "[::1]:7801", "example.org/games/cairn", "example.org/admin"];
  for (const site of sites)
    assert.deepEqual(readInvitation(`${site}/play/a1`), { scheme: "", site, hunt: "a1", target: "/play/a1" });
  assert.equal(readInvitation("example.org/play/a1 see you there").target, "/play/a1");
});

test("cards, screens and organisers' links keep their secrets whole", () => {
  for (const target of [
    "/play/a#t=p1.abc_-&e=7H2K-Q9MW-0B4Z",
    "/play/a#c=K7QX&j=TENT",
    "/screen/a",
    "/admin#hunt=a&o=o1.xy_",
  ])
    assert.equal(readInvitation(`http://n1${target.replace("&", "&amp;")}.`).target, target);
});

test("a card's code is read as people type it, also after the server's address", () => {
  const texts = [
    "7h2k-q9mw-0b4z",
    "7H2KQ9MW0B4Z",
    " 7h2k q9mw 0b4z ",
    "7h2k – q9mw – 0b4z",
    "7h2k. Q9mw. 0b4z.",
    "7h2k_q9mw_0b4z",
    "7h2 kq9 mw0 b4z",
    "play.example.org/7H2K-Q9MW-0B4Z",
    "No camera? Open play.example.org and enter\n7H2K-Q9MW-0B4Z",
  ];
  for (const text of texts) assert.equal(readInvitation(text).code, "7H2KQ9MW0B4Z", text);
  assert.equal(readInvitation("our-park-walk-2031").hunt, "our-park-walk-2031");
});

test("other text is an id or a code, and a generated code is never looked up as an id", () => {
  for (const text of ["park-k7qx", " Park K7QX. ", "“PARK–K7QX”", "Code: park - k7qx", "ｐａｒｋ－ｋ７ｑｘ"])
    assert.deepEqual(readInvitation(text), { hunt: "park-k7qx", code: "PARKK7QX" }, text);
  assert.deepEqual(readInvitation("k7cx-m4ph-rt34"), { code: "K7CXM4PHRT34" });
  assert.deepEqual(readInvitation("a".repeat(25)), { hunt: "a".repeat(25) });
  for (const text of ["", " ", "a".repeat(65), "https://example.org/", "javascript:alert(1)", "../v1", "%E0%A4%A"])
    assert.deepEqual(readInvitation(text), {}, text);
});
