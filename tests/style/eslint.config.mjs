// ESLint's recommended rules. ./dev installs its packages in build/browser.
import { createRequire } from "node:module";

const require = createRequire(new URL("../../build/browser/", import.meta.url));
const globals = require("globals");

/** The types of a JSDoc comment's tags, without their string literals. */
function* typesIn(comment) {
  const text = comment.replace(/\n *\*/g, " ");
  for (const tag of text.matchAll(/@\w+ +{/g)) {
    let end = tag.index + tag[0].length;
    for (let depth = 1; depth > 0 && end < text.length; end++) depth += { "{": 1, "}": -1 }[text[end]] ?? 0;
    yield text.slice(tag.index, end).replace(/"[^"]*"/g, '""');
  }
}

/** `*` and `?` are JSDoc's other spellings of `any`, and `Tree` is the exempt files' alias. */
const ANY = /\b(any|Tree)\b(?!\??:)|[{<,:] *[*?] *[}>,)[]/;

// typescript-eslint's no-explicit-any does not read comments.
const noJsdocAny = {
  create: (context) => ({
    Program() {
      for (const { value, loc } of context.sourceCode.getAllComments())
        if ([...typesIn(value)].some((type) => ANY.test(type)))
          context.report({ loc, message: "Unexpected any. Use a type of Api, or unknown." });
    },
  }),
};

export default [
  require("@eslint/js").configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ["tests/**"], languageOptions: { globals: globals.node } },
  ...require("typescript-eslint").configs.recommended.map((config) => ({ ...config, files: ["**/*.ts"] })),
  {
    files: ["node/pages/**/*.js"],
    plugins: { cairn: { rules: { "no-jsdoc-any": noJsdocAny } } },
    rules: { "cairn/no-jsdoc-any": "error" },
  },
];
