/* The types that most modules of /admin name, without importing them; for `tsc` only. */
/** Only for day/player.js. */
type Tree = Definition;
type Refusal = import("./api.js").Refusal;
type Notifier = import("./parts.js").Doer;
type Day = import("./day/day.js").Day;
type Form = import("./editor/fields.js").Form;
type Fault = import("./editor/faults.js").Fault;
type HuntFile = import("./editor/state.js").HuntFile;
type Stored = import("./publish.js").Stored;
type Checked = import("./publish.js").Checked;
