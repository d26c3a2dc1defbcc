/* yaml.js, with the API's type for a hunt; for `tsc` only. */
import * as untyped from "untyped/yaml";
export * from "untyped/yaml";

/** For editor.js, which passes both hunts and stations under this name. */
export type Tree = untyped.Tree[string];
export function withoutState(hunt: Definition): Definition;
