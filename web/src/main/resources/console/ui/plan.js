/** @file Shows SQLite's plan of a statement as a tree. */
import { explain } from "../data/database.js";
import { h } from "./dom.js";
import { badge, notice, placeholder } from "./widgets.js";

/** @param {string} sql one statement, which is not run */
export async function planTree(sql) {
  const { rows, hasParameters } = await explain(`EXPLAIN QUERY PLAN ${sql}`);
  if (rows.length === 0) return placeholder("This statement searches no table.");
  const root = h("ul.tree");
  /** @type {Map<string, HTMLElement>} */
  const childLists = new Map();
  for (const { id, parent, detail } of rows) {
    const children = h("ul");
    (childLists.get(parent) ?? root).append(
      h("li", h("div", h("code", detail), costBadge(detail)), children),
    );
    childLists.set(id, children);
  }
  return h(
    "div.stack",
    root,
    hasParameters &&
      notice(
        "warn",
        "This plan was made without the parameters. With them, SQLite may choose another one.",
      ),
  );
}

/** @param {string} detail */
function costBadge(detail) {
  if (/^SCAN (?!CONSTANT)/.test(detail)) return badge("full scan", "warn");
  if (detail.includes("USING AUTOMATIC")) return badge("temporary index", "warn");
  if (detail.startsWith("SEARCH")) return badge("index", "good");
  return detail.includes("TEMP B-TREE") && badge("sort");
}
