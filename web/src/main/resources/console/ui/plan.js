/** @file Shows the plan of a statement as a tree, with its hints. */
import { explain } from "../data/database.js";
import { h } from "./dom.js";
import { badge, notice } from "./widgets.js";

const HINT = "Hint: ";
const INDENT = 2;

/** @param {string} sql one statement, which is not run */
export async function planTree(sql) {
  const { rows, hasParameters } = await explain(`EXPLAIN (ANALYZE OFF) ${sql}`);
  const lines = rows.map((row) => row["QUERY PLAN"]);
  /** The list that takes the next line of each depth. */
  const lists = [h("ul.tree")];
  for (const line of lines.filter((each) => !each.startsWith(HINT))) {
    const step = line.trimStart();
    const depth = Math.min((line.length - step.length) / INDENT, lists.length - 1);
    const children = h("ul");
    lists[depth].append(h("li", h("div", h("code", step), costBadge(step)), children));
    lists.splice(depth + 1, lists.length, children);
  }
  return h(
    "div.stack",
    lists[0],
    ...lines.filter((line) => line.startsWith(HINT)).map((hint) => notice("warn", hint)),
    hasParameters &&
      notice(
        "warn",
        "This plan was made without the parameters. With them, SQLite may choose another one.",
      ),
  );
}

/** @param {string} step */
function costBadge(step) {
  if (step.startsWith("Seq Scan")) return badge("full scan", "warn");
  if (step.startsWith("Temporary Index")) return badge("temporary index", "warn");
  if (step.startsWith("Index Cond")) return badge("index", "good");
  return step.startsWith("Sort") && badge("sort");
}
