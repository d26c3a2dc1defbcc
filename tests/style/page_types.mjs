// Generates the API's types from openapi.yaml into build/pages/openapi.d.ts, and type-checks the pages against them.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";

const SKIPPED = 77;
const root = new URL("../../", import.meta.url);
const tools = new URL("build/browser/", root);
if (!existsSync(new URL("node_modules/openapi-typescript", tools))) {
  console.log("skipped: openapi-typescript is missing (./dev install fetches it)");
  process.exit(SKIPPED);
}
const generator = await import(new URL("node_modules/openapi-typescript/dist/index.mjs", tools));

/** Beside `properties`, alternatives only say which members go together. As a union, they would hide the members. */
function dropAlternatives(schema) {
  if (!schema.properties) return;
  delete schema.anyOf;
  delete schema.oneOf;
}

const types = await generator.default(new URL("node/routes/openapi.yaml", root), {
  transform: dropAlternatives,
  defaultNonNullable: false,
  rootTypes: true,
  rootTypesNoSchemaPrefix: true,
});
mkdirSync(new URL("build/pages", root), { recursive: true });
writeFileSync(new URL("build/pages/openapi.d.ts", root), `export as namespace Api;\n${generator.astToString(types)}`);

const compiler = "build/browser/node_modules/typescript-7/bin/tsc";
const { status, error } = spawnSync(process.execPath, [compiler, "-p", "node/pages"], { cwd: root, stdio: "inherit" });
if (error) throw error;
process.exit(status ?? 1);
