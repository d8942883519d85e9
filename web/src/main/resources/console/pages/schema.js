/** @file Tables and views, with their rows, columns, keys, indexes and definitions; routines. */
import { dialectZone, listColumns, listTables, query, quoteName } from "../data/database.js";
import { CLOCK_DEFAULTS, commentsOf, withoutTypeChecks } from "../data/definitions.js";
import { listFunctionTriggers, listRoutines } from "../data/routines.js";
import { h, input, render } from "../ui/dom.js";
import { plural } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { TableBrowser } from "../ui/table-browser.js";
import { badge, button, card, editorLink, errorNotice, placeholder, table } from "../ui/widgets.js";

/** @import { Row } from "../data/database.js" */

/** @type {import("../main.js").Page} */
export async function schemaPage(root, signal, parameters) {
  root.append(placeholder("Loading…"));
  const [tables, routines] = await Promise.all([listTables(), listRoutines()]);
  if (tables.length + routines.length === 0) {
    const href = editorLink("CREATE TABLE product (id INTEGER PRIMARY KEY, name TEXT NOT NULL);");
    root.replaceChildren(
      card(
        { title: "Tables", actions: h("a.button.primary", { href }, "Create a table") },
        placeholder("The database has no tables yet."),
      ),
    );
    return;
  }
  const isRoutine = parameters.has("routine") || tables.length === 0;
  const kind = isRoutine ? "routine" : "table";
  /** @type {Row[]} */
  const candidates = isRoutine ? routines : tables;
  const wanted = parameters.get(kind) ?? candidates[0].name;
  const chosen =
    candidates.find(({ name }) => name === wanted) ??
    candidates.find(({ name }) => name.toLowerCase() === wanted.toLowerCase());
  const details = h("div.stack");
  root.replaceChildren(h("div.schema", tableList([...tables, ...routines], chosen), details));
  if (!chosen || isRoutine) {
    details.append(chosen ? routineCard(chosen) : errorNotice(`There is no ${kind} ${wanted}.`));
    return;
  }
  // Each card fails on its own: a user may see the columns of a table, but not its rows.
  for (const makeCard of [rowsCard, columnsCard, indexesCard, definitionCard]) {
    details.append(await makeCard(chosen, signal).catch(errorNotice));
  }
}

/** @param {Row} routine */
function routineCard({ name, type, sql }) {
  const href = editorLink(`${sql.replace("CREATE", "CREATE OR REPLACE")};`);
  return card(
    { title: name, hint: `A ${type}`, actions: h("a.button", { href }, icon("sql"), "Edit") },
    h("div.padded", h("pre", `${sql};`)),
  );
}

/** @param {string} name */
function routineLink(name) {
  return `#/schema?${new URLSearchParams({ routine: name })}`;
}

/** @param {string} name */
function tableLink(name) {
  return `#/schema?${new URLSearchParams({ table: name })}`;
}

/**
 * @param {Row[]} tables
 * @param {Row | undefined} chosen
 */
function tableList(tables, chosen) {
  const links = h("nav", { "aria-label": "Tables" });
  const filter = input({
    type: "search",
    placeholder: "Filter",
    "aria-label": "Filter tables",
    oninput: showLinks,
  });
  function showLinks() {
    const matches = tables.filter(({ name }) =>
      name.toLowerCase().includes(filter.value.toLowerCase()),
    );
    render(
      links,
      matches.map(({ name, type, sql }) =>
        h(
          "a",
          {
            href: sql ? routineLink(name) : tableLink(name),
            "aria-current": name === chosen?.name && type === chosen.type,
          },
          icon(sql ? "sql" : "schema"),
          h("span", name),
          type !== "table" && badge(type),
        ),
      ),
    );
  }
  showLinks();
  return h("div.card.table-list", filter, links);
}

/** @param {Row} chosen */
async function columnsCard({ name }) {
  const columns = await listColumns(name);
  const foreignKeys = await query(`PRAGMA foreign_key_list(${quoteName(name)})`);
  const [definition] = await query(
    "SELECT sql FROM sqlite_schema WHERE type IN ('table', 'view') AND name = ?",
    name,
  );
  const comments = commentsOf(definition?.sql ?? "");
  /** @param {Row} column */
  const keys = (column) =>
    h(
      "div.actions",
      column.pk !== "0" && badge("primary key", "accent"),
      foreignKeys
        .filter(({ from }) => from === column.name)
        .map((key) =>
          h("a", { href: tableLink(key.table) }, `→ ${key.table}`, key.to && `.${key.to}`),
        ),
    );
  return card(
    { title: "Columns", hint: comments.table },
    table(columns, [
      ["Column", (column) => h("b", column.name)],
      ["Type", (column) => h("code", column.type)],
      ["Constraint", (column) => column.notnull === "1" && badge("not null")],
      [
        "Default",
        (column) => h("code", CLOCK_DEFAULTS.get(column.dflt_value) ?? column.dflt_value),
      ],
      ["Key", keys],
      ["Comment", (column) => comments.columns.get(column.name.toLowerCase())],
    ]),
  );
}

/** @param {Row} chosen */
async function indexesCard({ name }) {
  const indexes = await query(`PRAGMA index_list(${quoteName(name)})`);
  for (const index of indexes) {
    const parts = await query(`PRAGMA index_info(${quoteName(index.name)})`);
    index.columns = parts.map((part) => part.name || "(expression)").join(", ");
  }
  return card(
    { title: "Indexes" },
    table(indexes, [
      ["Name", (index) => index.name],
      ["Columns", (index) => h("code", index.columns)],
      [
        "",
        (index) =>
          h(
            "div.actions",
            index.unique === "1" && badge("unique", "accent"),
            index.partial === "1" && badge("partial"),
          ),
      ],
    ]),
  );
}

/**
 * @param {Row} chosen
 * @param {AbortSignal} signal
 */
async function rowsCard({ name, type }, signal) {
  // Leave out the hidden columns of virtual tables, as SELECT * does.
  const columns = (await listColumns(name)).filter(({ hidden }) => hidden !== "1");
  const zone = await dialectZone();
  const browser = new TableBrowser({ name, isView: type === "view", columns, zone }, signal);
  const href = editorLink(`SELECT * FROM ${quoteName(name)} LIMIT 100;`);
  return card(
    {
      title: name,
      hint: `A ${type} with ${plural(columns.length, "column")}`,
      actions: [
        button("Refresh", () => browser.refresh()),
        h("a.button", { href }, icon("sql"), "Query"),
      ],
    },
    browser.element,
  );
}

/** @param {Row} chosen */
async function definitionCard({ name }) {
  const objects = await query(
    `SELECT sql FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE AND name NOT GLOB 'sqlite_*'
      AND name NOT GLOB 'lockstep_before_*' ORDER BY type IN ('index', 'trigger'), type, name`,
    name,
  );
  const statements = objects.map(({ sql }) => `${withoutTypeChecks(sql)};`);
  statements.push(...(await listFunctionTriggers(name)));
  return card({ title: "Definition" }, h("div.padded", h("pre", statements.join("\n\n"))));
}
