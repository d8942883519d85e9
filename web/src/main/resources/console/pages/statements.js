/** @file Where the leader's time goes: totals by statement, and the latest slow requests. */
import { query, split } from "../data/database.js";
import { h, input } from "../ui/dom.js";
import { count, duration } from "../ui/format.js";
import { planTree } from "../ui/plan.js";
import { badge, button, card, dialog, errorNotice, liveView, table } from "../ui/widgets.js";

/** @import { Row } from "../data/database.js" */

const STATEMENTS_SHOWN = 50;

/** Selects per-statement totals, omitting system table queries (mostly the console's own). */
const TOTALS = `SELECT *, total_millis / calls AS mean_millis FROM lockstep.statements
  WHERE text NOT LIKE '%FROM lockstep.%' AND instr(lower(text), lower(?)) > 0`;

/** @type {import("../main.js").Page} */
export function statementsPage(root, signal) {
  const [totals, slow] = [h("div.limited"), h("div.limited")];
  const filter = input({
    type: "search",
    placeholder: "Filter",
    "aria-label": "Filter statements",
  });
  let order = "total_millis";
  /** @type {(label: string, column: string) => Element} */
  const sortButton = (label, column) =>
    button(
      column === order ? `${label} ↓` : label,
      () => {
        order = column;
        return refreshTotals();
      },
      { class: "sort" },
    );
  const refreshTotals = liveView(totals, signal, async () =>
    totalsTable(
      await query(`${TOTALS} ORDER BY ${order} DESC LIMIT ${STATEMENTS_SHOWN}`, filter.value),
      sortButton,
    ),
  );
  filter.oninput = refreshTotals;
  liveView(slow, signal, async () =>
    slowTable(await query("SELECT * FROM lockstep.slow_statements ORDER BY ended DESC")),
  );
  root.append(
    card(
      {
        title: "Totals",
        hint: `The top ${STATEMENTS_SHOWN} since the leader started. Choose one to see its plan.`,
        actions: filter,
      },
      totals,
    ),
    card(
      {
        title: "Slow requests",
        hint: "The leader's latest requests above --slow-statement-millis.",
      },
      slow,
    ),
  );
}

/**
 * @param {Row[]} rows
 * @param {(label: string, column: string) => Element} sortButton
 */
function totalsTable(rows, sortButton) {
  const max = Math.max(...rows.map((row) => Number(row.total_millis)));
  return table(
    rows,
    [
      ["Statement", (row) => statementButton(row, showStatement), "wide"],
      [
        sortButton("Total time", "total_millis"),
        (row) => [
          duration(row.total_millis),
          h("progress.bar", { max, value: row.total_millis, "aria-hidden": true }),
        ],
        "number",
      ],
      [sortButton("Calls", "calls"), (row) => count(row.calls), "number"],
      [sortButton("Mean", "mean_millis"), (row) => duration(row.mean_millis), "number"],
      [sortButton("Longest", "max_millis"), (row) => duration(row.max_millis), "number"],
      [sortButton("Rows", '"rows"'), (row) => count(row.rows), "number"],
      [
        sortButton("Errors", "errors"),
        (row) => (row.errors === "0" ? "0" : badge(count(row.errors), "bad")),
        "number",
      ],
      [
        sortButton("Conflicts", "conflicts"),
        (row) => (row.conflicts === "0" ? "0" : badge(count(row.conflicts), "bad")),
        "number",
      ],
      [
        sortButton("Lock waits", "lock_wait_millis"),
        (row) =>
          row.lock_waits === "0"
            ? "0"
            : `${count(row.lock_waits)} in ${duration(row.lock_wait_millis)}`,
        "number",
      ],
    ],
    "No statements.",
  );
}

/** @param {Row[]} rows */
function slowTable(rows) {
  return table(
    rows,
    [
      ["Statement", (row) => statementButton(row, showSlowRequest), "wide"],
      ["Ended (UTC)", (row) => row.ended.replace(/[.+].*/, "")],
      ["Time", (row) => h("b", duration(row.millis)), "number"],
      ["Waiting", (row) => duration(row.waiting_millis), "number"],
      ["Consensus", (row) => duration(row.consensus_millis), "number"],
      ["Work", (row) => duration(row.work_millis), "number"],
      [
        "Rows",
        (row) => (row.sqlstate ? badge(`error ${row.sqlstate}`, "bad") : count(row.rows)),
        "number",
      ],
    ],
    "No request was slow.",
  );
}

/**
 * @param {Row} row
 * @param {(row: Row) => unknown} showDetails
 */
function statementButton(row, showDetails) {
  return button(h("code.clipped", row.text), () => showDetails(row), { class: "link" });
}

/** @param {Row} row */
async function showStatement({ text }) {
  const plans = await Promise.all(
    (await split(text)).map((sql) => planTree(sql).catch(errorNotice)),
  );
  return dialog("Statement and plan", [h("pre", text), ...plans]);
}

/**
 * For a request without a readable plan, such as a call, shows the plans that the node has noted.
 * @param {Row} row
 */
async function showSlowRequest({ text, plan, connection_id, application }) {
  const plans = await split(text)
    .then((statements) => Promise.all(statements.map(planTree)))
    .catch(() => [plan && h("pre", plan)]);
  return dialog(`Slow request of ${connection_id} ${application}`, [h("pre", text), ...plans]);
}
