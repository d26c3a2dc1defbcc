/**
 * Takes pieces of an event stream (HTML, 9.2.6: "Interpreting an event stream"), as they were cut
 * on their way.
 * @param {(id: string, data: string) => void} take
 * @returns {(piece: string) => void}
 */
export function makeReader(take) {
  let rest = "";
  let id = "";
  /** @type {string[]} */
  let data = [];
  return (piece) => {
    const lines = (rest + piece).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines.map((line) => line.replace(/\r$/, ""))) {
      const colon = line.indexOf(":");
      const field = colon < 0 ? line : line.slice(0, colon);
      const value = line.slice(colon + 1).replace(/^ /, "");
      if (field === "id") id = value;
      else if (field === "data") data.push(value);
      else if (line === "" && data.length > 0) take(id, data.splice(0).join("\n"));
    }
  };
}
