/** A school rally in French, from the administrator's invitation to a team's first find, with forms only. */
import assert from "node:assert/strict";

import { cairnctl, cardLinkOf } from "./harness/cairnctl.js";
import { gpsPhoto, hasMetadata } from "./harness/photos.js";
import { assertPrints } from "./harness/printing.js";
import { scoreIs, visitAdmin, visitOrganiser } from "./harness/steps.js";

const FRENCH = { locale: "fr-FR", timezoneId: "Europe/Paris" };

/** Name, question, answer and place. */
const STATIONS = [
  ["Le zoo", "Quel animal porte une trompe ?", "l'éléphant", "45.7790, 4.8560"],
  ["La roseraie", "De quelle couleur est le kiosque ?", "vert", "45.7832, 4.8493"],
  ["Le lac", "Combien d’îles voyez-vous ?", "quatre", "45,7801 ; 4,8519"],
  ["Les serres", "Quelle plante mange les mouches ?", "dionée", "45°46'25\"N 4°51'17\"E"],
  ["Le vélodrome", "Quelle est la longueur de la piste ?", "333", "45.7818, 4.8548"],
  ["La grille", "Quel fleuve est nommé sur la plaque ?", "Rhône", "45.7772, 4.8452"],
  ["Le manège", "Quel animal mène la ronde ?", "cheval", "45.7752, 4.8505"],
  ["L’orangerie", "Combien de fenêtres ?", "neuf", "45.7745, 4.8527"],
  ["Le théâtre", "Qui est la vedette ?", "Guignol", "45.7765, 4.8540"],
  ["L’embarcadère", "Que peut-on louer ici ?", "barque", "45.7787, 4.8513"],
];
const TEAMS = ["Hiboux", "Renards", "Lièvres", "Blaireaux", "Baleines", "Tortues"];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const field = (page, name) => page.getByRole("textbox", { name, exact: true });

async function invite(stage, teams) {
  const admin = await visitAdmin(stage, "/", FRENCH);
  await button(admin, "Confier une chasse…").click();
  await admin.getByLabel("Nom de la chasse").fill("Rallye du parc");
  await admin.getByLabel("Nombre maximal de joueurs").fill(String(teams));
  await button(admin, "Créer le lien").click();
  const link = new URL(await field(admin, "Lien d’organisation").inputValue());
  await admin.close();
  return { link: link.pathname + link.hash, id: /hunt=([^&]+)/.exec(link.hash)[1] };
}

/** Counts what the organiser does. Each text field counts as filled in, whether it is reached by Tab or by a click. */
function organiserAt(page) {
  const effort = { clicks: 0, fields: 0 };
  return {
    effort,
    async click(locator) {
      effort.clicks++;
      await locator.click();
    },
    async fill(name, text) {
      effort.fields++;
      await page.getByLabel(name, { exact: true }).fill(text);
    },
  };
}

async function addStation(page, { click, fill }, [name, question, answer, place], photo) {
  await click(button(page, "Ajouter une étape").last());
  await fill("Nom de l’étape", name);
  await fill("Question", question);
  await fill("Réponse 1", answer);
  const there = page.getByLabel("Il faut aussi être sur place");
  if (!(await there.isChecked())) {
    await click(page.getByText("Indice, carte et lieu"));
    await click(there);
  }
  await fill("Lieu", place);
  await page.keyboard.press("Enter");
  await page
    .locator(".map-pin")
    .nth(STATIONS.findIndex(([one]) => one === name))
    .waitFor({ state: "attached" });
  if (!photo) return;
  const chooser = page.waitForEvent("filechooser");
  await click(page.locator(".station.is-open .picture-field label").first());
  await (await chooser).setFiles(photo);
  await page.getByText("Image ajoutée").waitFor();
}

/** Resolves to the page, which then shows the team cards. */
async function build(stage, link, { stations, photos, teams }) {
  const page = await visitOrganiser(stage, link, { ...FRENCH, viewport: { width: 1400, height: 900 } });
  const organiser = organiserAt(page);
  const { click, fill, effort } = organiser;
  await button(page, /Rallye scolaire/).waitFor();
  await stage.picture(page, "rally-start");
  await click(button(page, /Rallye scolaire/));
  await click(button(page, "Supprimer les exemples"));
  for (const [i, station] of STATIONS.slice(0, stations).entries()) {
    const photo = i < photos && (await gpsPhoto(page, { seed: i }));
    assert.ok(!photo || hasMetadata(photo.buffer));
    await addStation(page, organiser, station, photo);
  }
  await page.reload();
  await page
    .locator(".station")
    .nth(stations - 1)
    .waitFor();
  await stage.accessible(page);
  await stage.picture(page, "rally-stations");
  await click(page.getByRole("link", { name: "Joueurs et équipes", exact: true }));
  await fill("Nombre d’équipes", String(teams));
  await click(page.getByRole("link", { name: "Horaires et règles", exact: true }));
  await click(page.getByLabel("Tout de suite"));
  await click(button(page, "Publier"));
  await click(button(page, "Imprimer les cartes d’équipe"));
  await button(page, "Imprimer").click({ trial: true });
  await stage.picture(page, "rally-cards");
  console.log(`        ${effort.clicks} clicks and ${effort.fields} text fields from the link to the Print button`);
  return page;
}

/** `size` has the numbers of stations, photos and teams. */
async function playRally(stage, size) {
  const [home, second, third] = stage.cluster.nodes;
  const { link, id } = await invite(stage, size.teams);
  const page = await build(stage, link, size);
  const names = TEAMS.slice(0, size.teams);
  const { teams } = await cairnctl(stage.cluster, "teams", "cards", id, ...names, "--url", home.url);
  const cards = teams.map(cardLinkOf);
  await assertPrints(page, "rally", "A4", [cards]);

  const { treasures } = await second.ask("GET", `/v1/hunts/${id}`);
  assert.deepEqual(
    treasures.map(({ title, question, answers }) => [title, question, ...answers]),
    STATIONS.slice(0, size.stations).map((station) => station.slice(0, 3)),
  );
  const pictures = treasures.flatMap((one) => one.picture ?? []);
  const { files } = await third.ask("GET", `/v1/hunts/${id}/files`);
  assert.deepEqual(files.map((one) => one.file).sort(), pictures.sort());
  assert.equal(files.length, size.photos);
  // Decoding as UTF-8 keeps the ASCII markers that hasMetadata() looks for.
  for (const { file } of files) assert.ok(!hasMetadata(await third.read(`/v1/hunts/${id}/files/${file}`)));

  const phones = new Map();
  for (const card of cards) {
    const phone = await (
      await stage.profile({ serviceWorkers: "block", geolocation: { latitude: 45.779, longitude: 4.856 } })
    ).newPage();
    await phone.goto(card);
    await button(phone, "C’est parti").tap();
    await phone.getByRole("textbox").waitFor();
    const title = await phone.locator("main h2").innerText();
    phones.set(title, phone);
    if (title !== "1. Le zoo") await phone.close();
  }
  assert.equal(phones.size, size.teams, `the cards open ${[...phones.keys()]}`);

  const phone = phones.get("1. Le zoo");
  await phone.locator("main img[src^='blob:']").first().waitFor();
  await phone.getByRole("textbox").fill("L’ÉLÉPHANT");
  await button(phone, "Valider la réponse").tap();
  await scoreIs(phone, String(treasures[0].points));
}

export const tests = {
  "an organiser builds a rally with forms, and two printed cards lead to two stations": (stage) =>
    playRally(stage, { stations: 4, photos: 1, teams: 2 }),
};

export const longTests = {
  "an organiser builds a rally of ten stations, and six printed cards lead to six of them": (stage) =>
    playRally(stage, { stations: 10, photos: 3, teams: 6 }),
};
