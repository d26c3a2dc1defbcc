/** Importing places in the editor. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";

import { waitUntil } from "./harness/nodes.js";
import { inviteOrganiser, join, scoreIs, sendCode, visit, visitAdmin, visitOrganiser } from "./harness/steps.js";
import { xlsx, zip } from "./harness/workbook.js";

const RANDOM_ID = /^[a-z0-9]{8}$/;
const PLACE = { at: { lat: 52.5, lon: 13.4 }, radius: 30, points: 10 };
const KML = `<kml><Placemark><name>oak</name><description>By the gate</description>
<Point><coordinates>13.41,52.51</coordinates></Point></Placemark></kml>`;

function draftOf(page, condition = () => true) {
  const read = () =>
    Object.entries({ ...sessionStorage, ...localStorage }).find(([key]) => key.includes("admin-draft-"))?.[1];
  return waitUntil("the draft", async () => {
    const { tree } = JSON.parse((await page.evaluate(read)) ?? "{}");
    return tree && condition(tree) && tree;
  });
}

async function choose(stage, page, name, content) {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: "Add from a file" }).click(),
  ]);
  // A large Buffer would take seconds to reach the browser.
  writeFileSync(`${stage.cluster.folder}/${name}`, content);
  await chooser.setFiles(`${stage.cluster.folder}/${name}`);
  return page.getByRole("dialog", { name });
}

async function drop(page, name, text) {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await page.dispatchEvent("h1", "drop", { dataTransfer });
  return page.getByRole("dialog", { name });
}

/** For each translated code, a file that causes it. */
const rows = (...lines) => ["name;coordinates;radius;points;supply;code;hint", "Gate;52.5, 13.4", ...lines].join("\n");
const NEAR = ["A;52.51, 13.41", "B;52.52, 13.42"];
const FAULTY = {
  spreadsheet: zip([["xl/workbook.bin", ""]]),
  password_protected: zip([
    ["META-INF/manifest.xml", "<encryption-data/>"],
    ["content.xml", ""],
  ]),
  not_georeferenced: "<CourseData><Control/></CourseData>",
  coarse_position: rows(),
  same_position: rows("A;52.5163, 13.3777", "B;52.5163, 13.3777"),
  question_without_answers: "question,answer\nWho?,",
  several_answers: "question,answer\nTree?,oak or elm",
  title_is_answer: "name,answer\nOak,oak",
  not_a_choice: "options,answer\noak;elm,ash",
  invalid_tolerance: "answer,tolerance\n5,a little",
  invalid_cost: "answer,tip,tip cost\n5,Count,11",
  unknown_format: "%PDF-1.7",
  damaged: "<gpx><wpt",
  wrong_encoding: Buffer.from("name,lat,lon\n\xcf\xe0\xf0\xea,52.5,13.4", "latin1"),
  file_too_large: JSON.stringify({ type: "LineString", coordinates: Array(30000).fill([1, 2]) }),
  too_many_places: rows(...Array(1024).fill(NEAR[0])),
  no_places: "",
  only_lines: "<gpx><trk/></gpx>",
  only_network_link: "<kml><NetworkLink><Link><href>https://maps.example/a.kml</href></Link></NetworkLink></kml>",
  columns_missing: "name,street\nGate,Main Street",
  invalid_row: "name,lat,lon\nGate,52,5,13,4",
  row_of_totals: rows("Total"),
  no_position: rows("Pond"),
  address: rows("Pond;Main Street"),
  link_without_position: rows("Pond;https://maps.app.goo.gl/abc"),
  view_centre: rows("Pond;https://www.openstreetmap.org/#map=17/52.51/13.41"),
  short_plus_code: rows("Pond;G98H+G3 Berlin"),
  projected: rows("Pond;33U 389918 5819699"),
  swapped: rows(...NEAR, "Pond;13.4, 52.5"),
  invalid_position: rows("Pond;95.5, 113.4"),
  whole_degrees: rows("Pond;52, 13"),
  outlier: rows(...NEAR, "Pond;-52.5, 13.4"),
  invalid_radius: rows(`${NEAR[0]};0`),
  invalid_points: rows(`${NEAR[0]};;many`),
  invalid_supply: rows(`${NEAR[0]};;;0`),
  text_too_long: rows(`${NEAR[0]};;;;;${"long ".repeat(101)}`),
  repeated_code: rows("A;;;;;K7QX", "B;;;;;K7QX"),
  code_required: rows(`${NEAR[0]};;;;K7QX`),
  position_column: 'name,pin\nGate,"52.5163, 13.3777"',
  x_and_y: "name,X,Y\nGate,13.3777,52.5163",
};

export const tests = {
  async "an organiser drops a spreadsheet, publishes it, and a player scores"(stage) {
    const hunt = "import-sortie";
    const entrance = { code: "CLOSEDCLOSED", max: 40, closed: true };
    const treasures = [{ id: "placeholder", ...PLACE }];
    await stage.cluster.play({ hunt, title: "Sortie", plane: "geo", listed: false, join: entrance, treasures });
    const page = await visitOrganiser(stage, await inviteOrganiser(stage, hunt, 40), { locale: "fr-FR" });
    assert.equal(await page.getByLabel("Nom de la chasse").inputValue(), "Sortie");
    await stage.picture(page, "start-fr", { fullPage: true });
    const table = `nom;latitude;longitude;code;photo
<b>Fontaine</b>;52,5163;13,3777;;a.jpg
Église;52,517;;;
Cave;;;K7QX M2PL RA;
Pont;52;13;;`;
    const dialog = await drop(page, "lieux.csv", table);
    await dialog.getByText("3 étapes trouvées.").waitFor();
    assert.deepEqual(await dialog.getByRole("listitem").allTextContents(), [
      "Ligne 3, Église La position manque. Saisissez ses coordonnées.",
      "Ligne 5, Pont Les coordonnées n’ont pas de décimales. Ont-elles été perdues\u00a0?",
    ]);
    await dialog.getByText("<b>Fontaine</b>, Cave, Pont").waitFor();
    await dialog.getByText("Colonnes non utilisées : photo").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "import-fr");
    await dialog.getByRole("button", { name: "Ajouter 3 étapes" }).click();
    await page.getByRole("button", { name: "Publier", exact: true }).click();
    await page.waitForURL(/#\/hunt\//);

    const stored = await waitUntil("the new version", async () => {
      const found = await stage.cluster.nodes[0].ask("GET", `/v1/hunts/${hunt}`);
      return found.treasures.length === 3 && found;
    });
    assert.deepEqual([stored.title, stored.language, stored.listed, stored.join.max], ["Sortie", "fr", false, 40]);
    stored.treasures.forEach(({ id }) => assert.match(id, RANDOM_ID));
    assert.deepEqual(
      stored.treasures.map(({ shown }) => shown),
      [true, false, true],
    );
    await waitUntil("joining to open", async () => {
      return !(await stage.cluster.nodes[0].ask("GET", `/v1/hunts/${hunt}/info`)).join_closed;
    });
    const context = await stage.profile();
    await context.addInitScript(() => location.protocol === "https:" && localStorage.setItem("cairn-language", "en"));
    const phone = await visit(stage, context, `/play/${hunt}`);
    await join(phone, "Ada", stored.join.code);
    await sendCode(phone, "k7qxm2plra");
    await scoreIs(phone, "10");
  },

  async "a workbook with a photo becomes a quiz"(stage) {
    const page = await visitAdmin(stage, "/new");
    await page.getByRole("button", { name: "Prize rush" }).click();
    const before = (await draftOf(page)).treasures.length;
    const sheet = [
      ["Summer quiz"],
      ["Name", "Question", "Option A", "Option B", "Correct answer", "Tolerance", "Tip 1", "Tip 1 cost", "After"],
      ["Pond", "How deep is it, in metres?", "", "", 1.1, 0.1, "Read the sign", 3, "Now find the tree."],
      ["Park", "Which tree?", "oak", "elm", "B"],
      ["Library", "Who wrote it?", "", "", "Kafka, Franz Kafka"],
      ["Gate", "When was it built?"],
    ];
    const dialog = await choose(stage, page, "quiz.xlsx", xlsx(sheet, [["xl/media/a.jpg", randomBytes(1_100_000)]]));
    await dialog.getByText("3 stations found.").waitFor();
    assert.deepEqual(await dialog.locator(".import-kinds span").allTextContents(), [
      "Typed answers: 2",
      "Multiple choice: 1",
      "With tips: 1",
      "With a text after the find: 1",
    ]);
    const [missing, several, ...others] = await dialog.getByRole("listitem").allTextContents();
    assert.match(missing, /^Line 6, Gate This question has no answer/);
    assert.match(several, /^Line 5, Library Players must type all of “Kafka, Franz Kafka”/);
    assert.deepEqual(others, []);
    await stage.accessible(page);
    await stage.picture(page, "import-quiz");
    await page.setViewportSize({ width: 360, height: 500 });
    const { y, height } = await dialog.getByRole("button", { name: "Add 3 stations" }).boundingBox();
    assert.ok(y + height < 500, `below a long report, the button ends at ${y + height}`);
    await dialog.getByRole("button", { name: "Add 3 stations" }).click();
    const { treasures } = await draftOf(page, (tree) => tree.treasures.length === before + 3);
    const [pond, park] = treasures.slice(before);
    assert.deepEqual(pond, {
      id: pond.id,
      title: "Pond",
      points: 10,
      question: "How deep is it, in metres?",
      answers: ["1.1"],
      match: "auto",
      tolerance: 0.1,
      tips: [{ text: "Read the sign", cost: 3 }],
      after: "Now find the tree.",
    });
    assert.deepEqual([park.choices, park.answers, park.match], [["oak", "elm"], ["elm"], undefined]);
  },

  async "a long track and a KMZ with photos are added to a route"(stage) {
    const page = await visitAdmin(stage, "/new");
    await page.getByRole("button", { name: "School rally" }).click();
    await page.getByRole("button", { name: "Remove the examples" }).click();
    const points = Array.from(
      { length: 30000 },
      (_, i) => `<trkpt lat="52.${i}" lon="13.${3 * i}"><ele>34</ele></trkpt>`,
    );
    const gpx = `<gpx><trk><trkseg>${points.join("\n")}</trkseg></trk>
<wpt lat="52.5" lon="13.4"><name>Gate</name><desc>Key under the mat</desc></wpt></gpx>`;
    assert.ok(gpx.length > 1 << 20);
    let dialog = await choose(stage, page, "walk.gpx", gpx);
    await dialog.getByText("Tracks, lines and shapes not used: 1").waitFor();
    await dialog.getByRole("button", { name: "Add 1 station" }).click();

    const photo = randomBytes(600_000);
    const kmz = zip([
      ["files/a.jpg", photo],
      ["doc.kml", KML],
      ["files/b.jpg", photo],
    ]);
    dialog = await choose(stage, page, "park.kmz", kmz);
    await dialog.getByLabel("Show the descriptions").check();
    await dialog.getByLabel("Show the places").uncheck();
    await dialog.getByRole("button", { name: "Add 1 station" }).click();
    const { treasures, route } = await draftOf(page, (tree) => tree.treasures.length === 2);
    assert.deepEqual(treasures, [
      { id: route.stations[0], title: "Gate", ...PLACE, shown: true },
      { id: route.stations[1], title: "oak", ...PLACE, at: { lat: 52.51, lon: 13.41 }, hint: "By the gate" },
    ]);

    for (const [content, message] of [
      [randomBytes(1_100_000), "The file is too large."],
      [KML.padEnd((16 << 20) + 1), "The file is too large."],
      [kmz.subarray(0, 500_000), "The file is damaged or incomplete."],
      [rows(...Array(1022).fill(NEAR[0])), "This hunt has room for only 1,022 more."],
    ]) {
      dialog = await choose(stage, page, "wrong.csv", content);
      await dialog.getByText(message).waitFor();
      assert.ok(await dialog.getByRole("button", { name: "Add", exact: true }).isDisabled());
      await dialog.getByRole("button", { name: "Cancel" }).click();
    }
    assert.deepEqual((await draftOf(page)).treasures, treasures);
  },

  async "the importer's messages are translated, also for a pasted position"(stage) {
    const page = await visitAdmin(stage, "/new", { locale: "de-DE" });
    await page.getByLabel("Name der Suche").waitFor();
    const files = Object.entries(FAULTY).map(([key, content]) => [key, Buffer.from(content).toString("base64")]);
    const untranslated = await page.evaluate(async (encoded) => {
      const { send } = await import("/pages/admin-api.js");
      const { explain } = await import("/pages/admin-import-faults.js");
      const missed = [];
      for (const [code, content] of encoded) {
        const body = new Blob([Uint8Array.from(atob(content), (one) => one.charCodeAt(0))]);
        const { value, told } = await send("POST", "/v1/hunts/new/import", body).catch((refusal) => refusal);
        const faults = [...(value ?? told).errors, ...(value ?? told).notes];
        if (!faults.some((fault) => fault.code === code && explain(fault).translated)) missed.push([code, faults]);
      }
      return missed;
    }, files);
    assert.deepEqual(untranslated, []);

    const read = (text) =>
      page.evaluate(async (pasted) => {
        const { readPosition } = await import("/pages/admin-import.js");
        return readPosition("", pasted).catch((error) => error.message);
      }, text);
    assert.deepEqual(await read(`52°30'00"N 13°24'00"E\n`), PLACE.at);
    assert.match(
      (await read("https://www.openstreetmap.org/#map=17/52.5/13.4")).note,
      /^Der Link hat keine Markierung/,
    );
    assert.match(await read("Hauptstraße 1"), /^„Hauptstraße 1“ enthält keine Koordinaten/);
    assert.match(await read("52.5 N, 13.4 N"), /^Die Position ist nicht lesbar/);
  },
};
