/** @file Shows the rows of a query, a page at a time. */
import { displayText } from "../data/values.js";
import { h, render } from "./dom.js";
import { count } from "./format.js";
import { button, dialog, table } from "./widgets.js";

/** @import { Result, Value } from "../data/values.js" */

const PAGE_ROWS = 100;
const CELL_CHARACTERS_MAX = 120;

/** @param {Result} result */
export function resultGrid({ cols, rows }) {
  const grid = h("div.result");

  /** @param {number} first */
  function showPage(first) {
    const end = Math.min(first + PAGE_ROWS, rows.length);
    render(
      grid,
      resultTable(cols, rows.slice(first, end), (i) => cols[i].name),
      rows.length > PAGE_ROWS &&
        h(
          "div.toolbar",
          button("Previous", () => showPage(first - PAGE_ROWS), { disabled: first === 0 }),
          button("Next", () => showPage(end), { disabled: end === rows.length }),
          h("span.hint", `Rows ${count(first + 1)} to ${count(end)} of ${count(rows.length)}`),
        ),
    );
  }

  showPage(0);
  return grid;
}

/**
 * @param {Result["cols"]} cols
 * @param {Value[][]} rows
 * @param {(column: number) => import("./dom.js").Child} heading
 */
export function resultTable(cols, rows, heading) {
  return table(
    rows,
    cols.map((column, i) => [
      [heading(i), h("small", column.decltype)],
      (row) => cell(column, row[i]),
      rows.some((row) => isNumber(row[i])) ? "number" : undefined,
    ]),
    "No rows.",
  );
}

/** @param {Value} value a boolean is a number in the protocol, but may be shown as a letter */
function isNumber(value) {
  return (value.type === "integer" || value.type === "float") && !/^[tf]$/.test(value.text ?? "");
}

/**
 * @param {Result["cols"][number]} column
 * @param {Value} value
 */
function cell(column, value) {
  if (value.type === "null") return h("i.hint", "NULL");
  const text = displayText(value, column.decltype);
  if (text.length <= CELL_CHARACTERS_MAX) return text;
  return [
    text.slice(0, CELL_CHARACTERS_MAX),
    button("… show all", () => dialog(column.name, h("pre", text)), { class: "link" }),
  ];
}
