// Lints an OpenAPI description with Redocly's recommended rules. It uses the library, which unlike Redocly's
// command-line tool has no telemetry and no update check.
//
//     node openapi.mjs FILE
import { existsSync } from "node:fs";
import { createRequire } from "node:module";

const SKIPPED = 77;
const tools = new URL("../../build/browser/", import.meta.url);
if (!existsSync(new URL("node_modules/@redocly/openapi-core", tools))) {
  console.log("skipped: Redocly is missing (./dev install fetches it)");
  process.exit(SKIPPED);
}
const { createConfig, lint } = createRequire(tools)("@redocly/openapi-core");

const config = await createConfig({
  extends: ["recommended"],
  rules: {
    // By default, this rule closes every subschema of a oneOf.
    "no-invalid-media-type-examples": { severity: "error", allowAdditionalProperties: true },
    // The responses to an unknown path or method belong to no operation.
    "no-unused-components": "off",
    // It does not look for a property outside an `if`, `then` or `else`, so it rejects every conditional requirement.
    "no-required-schema-properties-undefined": "off",
  },
});

/** The alternatives of a Correction differ in `type`, and the rule overlooks that their parent requires it. */
const isFalseOverlap = ({ ruleId, location, message }) =>
  ruleId === "no-illogical-composition-keywords" &&
  location[0].pointer === "#/components/schemas/Correction/oneOf" &&
  message.includes("Add `type` to `required`");

const problems = (await lint({ ref: process.argv[2], config })).filter((problem) => !isFalseOverlap(problem));
for (const { location, message, ruleId } of problems) console.log(`${location[0].pointer}: ${message} (${ruleId})`);
process.exit(problems.length > 0 ? 1 : 0);
