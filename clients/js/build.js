/** Builds dist/ as an ES module and as CommonJS. npm runs this before it packs or installs the folder. */
import { execSync } from "node:child_process";
import { copyFileSync, existsSync, writeFileSync } from "node:fs";

const run = (command) => execSync(command, { stdio: "inherit" });

// npm only links a folder that it installs, and does not fetch its devDependencies.
if (!existsSync("node_modules/.bin/tsc")) run("npm install --prefix . --no-global --include=dev --ignore-scripts");
run("tsc");
run("tsc --module commonjs --verbatimModuleSyntax false --outDir dist/commonjs");
writeFileSync("dist/commonjs/package.json", '{ "type": "commonjs" }\n');
copyFileSync("../../LICENSE", "LICENSE");
