/** @file The objects of each schema. A table comes with its rows, columns, indexes and definition. */
import {
  keyOf,
  listColumnTypes,
  listSchemas,
  listTables,
  listTypes,
  materializedQuery,
  splitName,
  typeFinder,
} from "../data/catalog.js";
import { listColumns, query, quoteName, shownName, shownSql, userZone } from "../data/database.js";
import { CLOCK_DEFAULTS, commentsOf, withoutTypeChecks } from "../data/definitions.js";
import { listFunctionTriggers, listRoutines } from "../data/routines.js";
import { tableSql } from "../data/table-query.js";
import { h } from "../ui/dom.js";
import { plural } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { objectList } from "../ui/object-list.js";
import { TableBrowser } from "../ui/table-browser.js";
import { typeCard, typeUsesCard } from "../ui/type-cards.js";
import {
  badge,
  button,
  card,
  editorLink,
  errorNotice,
  placeholder,
  schemaLink,
  table,
  utcNotice,
} from "../ui/widgets.js";

/** @import { Row } from "../data/database.js" */

/** Names are unique only within such a group, so a link names the group. */
const GROUPS = /** @type {const} */ (["table", "type", "routine"]);

/**
 * @typedef {object} Kind
 * @property {Parameters<typeof icon>[0]} symbol
 * @property {((chosen: Row, signal: AbortSignal) => Promise<HTMLElement>)[]} cards
 */

/** @type {Record<string, Kind>} in the order of the list */
const KINDS = {
  table: { symbol: "schema", cards: [rowsCard, columnsCard, indexesCard, definitionCard] },
  view: { symbol: "view", cards: [rowsCard, columnsCard, definitionCard] },
  "materialized view": {
    symbol: "view",
    cards: [rowsCard, columnsCard, indexesCard, definitionCard],
  },
  feed: { symbol: "feeds", cards: [rowsCard, columnsCard, feedDefinitionCard] },
  sequence: { symbol: "sequence", cards: [rowsCard] },
  enum: { symbol: "type", cards: [typeCard, typeUsesCard] },
  domain: { symbol: "type", cards: [typeCard, typeUsesCard] },
  function: { symbol: "sql", cards: [routineCard] },
  procedure: { symbol: "sql", cards: [routineCard] },
};

/** @type {import("../main.js").Page} */
export async function schemaPage(root, signal, parameters) {
  root.append(placeholder("Loading…"));
  const [schemas, ...lists] = await Promise.all([
    listSchemas(),
    listTables(),
    listTypes(),
    listRoutines(),
  ]);
  const objects = GROUPS.flatMap((group, i) => lists[i].map((row) => ({ group, row })));
  /**
   * The first schema in a routine's name may be that of a parameter's type.
   * @param {string} name
   */
  const placeOf = (name) => {
    const { schema, local } = splitName(name);
    const index = schemas.map(keyOf).indexOf(keyOf(schema));
    return index < 0 ? { index: 0, local: name } : { index, local };
  };
  /** @param {Row} row */
  const rank = ({ name, kind }) =>
    placeOf(name).index * Object.keys(KINDS).length + Object.keys(KINDS).indexOf(kind);
  objects.sort((a, b) => rank(a.row) - rank(b.row));

  const group = GROUPS.find((each) => parameters.has(each)) ?? objects[0]?.group;
  const wanted = parameters.get(group) ?? objects[0]?.row.name;
  const chosen = objects.find(
    (each) => each.group === group && keyOf(each.row.name) === keyOf(wanted),
  )?.row;
  const sections = schemas.map((schema, index) => ({
    name: schema,
    entries: objects
      .filter(({ row }) => placeOf(row.name).index === index)
      .map(({ group, row }) => ({
        label: shownName(placeOf(row.name).local),
        href: schemaLink(group, row.name),
        symbol: KINDS[row.kind].symbol,
        note: row.kind !== "table" && row.kind,
        isChosen: row === chosen,
      })),
  }));
  const details = h("div.stack");
  root.replaceChildren(h("div.list-and-details", objectList("Objects", sections), details));
  if (!chosen) {
    details.append(
      objects.length > 0 ? errorNotice(`There is no ${group} ${shownName(wanted)}.`) : emptyCard(),
    );
    return;
  }
  // Each card fails on its own: a user may see the columns of a table, but not its rows.
  for (const makeCard of KINDS[chosen.kind].cards) {
    details.append(await makeCard(chosen, signal).catch(errorNotice));
  }
}

function emptyCard() {
  const href = editorLink("CREATE TABLE product (id INTEGER PRIMARY KEY, name TEXT NOT NULL);");
  return card(
    { title: "Tables", actions: h("a.button.primary", { href }, "Create a table") },
    placeholder("The database has no tables yet."),
  );
}

/** @param {Row} routine */
async function routineCard({ name, kind, sql }) {
  const href = editorLink(`${shownSql(sql).replace("CREATE", "CREATE OR REPLACE")};`);
  return card(
    {
      title: shownName(name),
      hint: `A ${kind}`,
      actions: h("a.button", { href }, icon("sql"), "Edit"),
    },
    h("div.padded", h("pre", `${shownSql(sql)};`)),
  );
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
  const findType = typeFinder(await listColumnTypes(name));
  /** @param {Row} column */
  const type = (column) => {
    const found = findType(name, column.name);
    const text = h("code", found?.text ?? shownName(column.type));
    return found?.type ? h("a", { href: schemaLink("type", found.type) }, text) : text;
  };
  /** @param {Row} column */
  const keys = (column) =>
    h(
      "div.actions",
      column.pk !== "0" && badge("primary key", "accent"),
      foreignKeys
        .filter(({ from }) => from === column.name)
        .map((key) =>
          h(
            "a",
            { href: schemaLink("table", key.table) },
            `→ ${shownName(key.table)}`,
            key.to && `.${key.to}`,
          ),
        ),
    );
  return card(
    { title: "Columns", hint: comments.table },
    table(columns, [
      ["Column", (column) => h("b", column.name)],
      ["Type", type],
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
      ["Name", (index) => shownName(index.name)],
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
async function rowsCard({ name, type, kind }, signal) {
  // Leave out the hidden columns of virtual tables, as SELECT * does.
  const columns = (await listColumns(name)).filter(({ hidden }) => hidden !== "1");
  const { zone, refusedZone } = await userZone();
  const source = { name, isView: type === "view", columns, zone };
  const browser = new TableBrowser(source, signal);
  const href = editorLink(`SELECT * FROM ${tableSql(source)} LIMIT 100;`);
  return card(
    {
      title: shownName(name),
      hint: `A ${kind} with ${plural(columns.length, "column")}`,
      actions: [
        button("Refresh", () => browser.refresh()),
        kind === "table" &&
          h(
            "a.button",
            { href: `#/diagram?${new URLSearchParams({ table: name })}` },
            icon("diagram"),
            "Neighbours",
          ),
        kind === "feed" &&
          h(
            "a.button",
            { href: `#/feeds?${new URLSearchParams({ feed: name })}` },
            icon("feeds"),
            "Watch",
          ),
        h("a.button", { href }, icon("sql"), "Query"),
      ],
    },
    refusedZone && h("div.padded", utcNotice(refusedZone)),
    browser.element,
  );
}

/** @param {Row} chosen */
async function definitionCard({ name, kind }) {
  const objects = await query(
    `SELECT sql FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE AND name NOT GLOB 'sqlite_*'
      AND name NOT GLOB 'lockstep_before_*' ORDER BY type IN ('index', 'trigger'), type, name`,
    name,
  );
  const statements = objects.map(({ sql }) => `${withoutTypeChecks(sql)};`);
  if (kind === "materialized view") {
    const shown = /^[\w∷]+$/.test(name) ? name : quoteName(name);
    statements[0] = `CREATE MATERIALIZED VIEW ${shown} AS ${await materializedQuery(name)};`;
  }
  statements.push(...(await listFunctionTriggers(name)));
  const text = statements.map(shownSql).join("\n\n");
  return card({ title: "Definition" }, h("div.padded", h("pre", text)));
}

/** @param {Row} feed */
async function feedDefinitionCard({ name }) {
  const [{ definition }] = await query(
    "SELECT definition FROM lockstep.feeds WHERE name = ?",
    name,
  );
  return card({ title: "Definition" }, h("div.padded", h("pre", `${shownSql(definition)};`)));
}
