/* The types that most modules of /admin name, without importing them; for `tsc` only. */
type Tree = import("./yaml.js").Tree;
type Refusal = import("./api.js").Refusal;
type Doer = import("./parts.js").Doer;
type Day = import("./day/day.js").Day;
type Form = import("./editor/fields.js").Form;
type Fault = import("./editor/faults.js").Fault;
type HuntFile = import("./editor/state.js").HuntFile;
type Stored = import("./publish.js").Stored;
type Checked = import("./publish.js").Checked;
