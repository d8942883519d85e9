/**
 * @file Reads what a database contains: schemas, tables, types and keys. Objects have their stored
 * names, which include any schema but `public`.
 */
import { isStandardMode, query, quoteName } from "./database.js";

/** @import { Row } from "./database.js" */

const SEPARATOR = "∷";

/** Holds for the user's schemas besides `public`, and not for a second name of `public`. */
const IS_FURTHER_SCHEMA = `lower('lockstep_schema_' || nspname)
  IN (SELECT lower(name) FROM sqlite_schema WHERE name GLOB 'lockstep_schema_*')`;

/** @type {Record<string, string>} by `pg_class.relkind` */
const KINDS = { r: "table", v: "view", m: "materialized view", S: "sequence" };

/**
 * Runs a query on `pg_catalog`. A database in SQLite's mode lacks that, and gives no rows.
 * @param {Parameters<typeof query>} request
 */
export async function queryCatalog(...request) {
  return (await isStandardMode()) ? query(...request) : [];
}

/**
 * @param {string} stored
 * @returns {{ schema: string, local: string }}
 */
export function splitName(stored) {
  const end = stored.indexOf(SEPARATOR);
  return { schema: end < 0 ? "public" : stored.slice(0, end), local: stored.slice(end + 1) };
}

/**
 * Returns the name for a statement. It names even `public`, because the search path would prefer a
 * schema with the user's name.
 * @param {string} stored
 */
export function qualifiedSql(stored) {
  const { schema, local } = splitName(stored);
  return `${quoteName(schema)}.${quoteName(local)}`;
}

/**
 * Returns a table's name as `lockstep.grants` writes it: a part with a dot is in quotes.
 * @param {string} stored
 */
export function distinctName(stored) {
  return stored
    .split(SEPARATOR)
    .map((part) => (part.includes(".") ? quoteName(part) : part))
    .join(".");
}

/**
 * Returns the same text for all spellings of a name. Names ignore the case of A to Z.
 * @param {string} name
 */
export function keyOf(name) {
  return name.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/**
 * Returns an SQL expression for an object's stored name.
 * @param {string} namespace a column with the OID of its schema
 * @param {string} name a column with its name
 */
export function storedName(namespace, name) {
  return `coalesce((SELECT nspname || '${SEPARATOR}' FROM pg_catalog.pg_namespace
    n WHERE n.oid = ${namespace} AND ${IS_FURTHER_SCHEMA}), '') || ${name}`;
}

/** Returns the names of the user's schemas, `public` first. */
export async function listSchemas() {
  const rows = await queryCatalog(`SELECT nspname FROM pg_catalog.pg_namespace
    WHERE ${IS_FURTHER_SCHEMA} ORDER BY nspname`);
  return ["public", ...rows.map(({ nspname }) => nspname)];
}

/**
 * Returns all that a query can read.
 * @returns {Promise<Row[]>} `name`, SQLite's `type` (table or view), and the user's `kind`
 */
export async function listTables() {
  const [stored, relations, feeds] = await Promise.all([
    query(`SELECT name, type, sql GLOB '*(next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)'
        AS is_sequence
      FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*'
      ORDER BY name COLLATE NOCASE`),
    queryCatalog(`SELECT ${storedName("relnamespace", "relname")} AS name, relkind
      FROM pg_catalog.pg_class WHERE relkind <> 'i'`),
    query("SELECT name FROM lockstep.feeds"),
  ]);
  const kinds = new Map(relations.map(({ name, relkind }) => [keyOf(name), KINDS[relkind]]));
  feeds.forEach(({ name }) => kinds.set(keyOf(name), "feed"));
  // The views that the catalog does not list store other objects, such as types and routines.
  const hasCatalog = await isStandardMode();
  return stored
    .filter(
      ({ name, type }) =>
        type === "table" || kinds.has(keyOf(name)) || (!hasCatalog && name !== "lockstep_schema"),
    )
    .map(({ name, type, is_sequence }) => ({
      name,
      type,
      kind: kinds.get(keyOf(name)) ?? (is_sequence === "1" ? "sequence" : type),
    }));
}

/**
 * Returns the query of a materialized view.
 * @param {string} name
 */
export async function materializedQuery(name) {
  const [view] = await query(
    `SELECT pg_get_viewdef(oid) AS text FROM pg_catalog.pg_class
      WHERE relkind = 'm' AND lower(${storedName("relnamespace", "relname")}) = lower(?)`,
    name,
  );
  return view.text.trim().replace(/;$/, "");
}

/** Returns `name` and `kind` of each enum and domain, and a domain's `base`, `notnull`, `initial`. */
export function listTypes() {
  return queryCatalog(`SELECT ${storedName("typnamespace", "typname")} AS name,
      CASE typtype WHEN 'e' THEN 'enum' ELSE 'domain' END AS kind,
      format_type(typbasetype, typtypmod) AS base, typnotnull AS "notnull", typdefault AS initial
    FROM pg_catalog.pg_type WHERE typtype IN ('e', 'd') ORDER BY 1`);
}

/**
 * Returns an enum's labels in their order, or a domain's checks.
 * @param {Row} type
 */
export async function listTypeRules({ name, kind }) {
  const isThisType = `${storedName("typnamespace", "typname")} = ?`;
  const rows = await query(
    kind === "enum"
      ? `SELECT enumlabel AS rule FROM pg_catalog.pg_enum
          JOIN pg_catalog.pg_type t ON t.oid = enumtypid WHERE ${isThisType} ORDER BY enumsortorder`
      : `SELECT pg_get_constraintdef(c.oid) AS rule FROM pg_catalog.pg_constraint c
          JOIN pg_catalog.pg_type t ON t.oid = contypid WHERE ${isThisType} ORDER BY conname`,
    name,
  );
  return rows.map(({ rule }) => rule);
}

/**
 * Returns the types of columns. SQLite knows only a domain's base type, and calls every serial key
 * INTEGER. In SQLite's mode the result is empty, because the declared types are all there is.
 * @param {string} [table] by default all tables and views
 * @returns {Promise<Row[]>} `table`, `column`, the type as `text`, and in `type` the stored name of
 *   the enum or domain, if it is one or an array of one
 */
export async function listColumnTypes(table) {
  const rows = await queryCatalog(
    `SELECT c.name AS "table", attname AS "column", t.name AS type,
        format_type(atttypid, atttypmod) AS text
      FROM (SELECT oid, ${storedName("relnamespace", "relname")} AS name
        FROM pg_catalog.pg_class WHERE relkind IN ('r', 'v', 'm')) c
      JOIN pg_catalog.pg_attribute ON attrelid = c.oid
      LEFT JOIN (SELECT oid, typarray, ${storedName("typnamespace", "typname")} AS name
        FROM pg_catalog.pg_type WHERE typtype IN ('e', 'd')) t ON atttypid IN (t.oid, t.typarray)
      ${table ? "WHERE lower(c.name) = lower(?)" : ""} ORDER BY 1, attnum`,
    ...(table ? [table] : []),
  );
  return rows.map((row) => ({ ...row, text: shortTypeName(row.text) }));
}

/** @param {string} type as `format_type` writes it */
function shortTypeName(type) {
  return type
    .replace(/^character varying/, "varchar")
    .replace(/^(time|timestamp)(\(\d\))? with time zone/, "$1tz$2")
    .replace(/^(time|timestamp)(\(\d\))? without time zone/, "$1$2");
}

/**
 * @param {Row[]} types the result of {@link listColumnTypes}
 * @returns {(table: string, column: string) => Row | undefined}
 */
export function typeFinder(types) {
  const byName = new Map(types.map((row) => [keyOf(`${row.table}\0${row.column}`), row]));
  return (table, column) => byName.get(keyOf(`${table}\0${column}`));
}

/**
 * @typedef {object} Table
 * @property {string} name
 * @property {{ name: string, type: string, isPrimary: boolean }[]} columns
 */

/**
 * @typedef {object} ForeignKey
 * @property {Table} child
 * @property {string[]} childColumns
 * @property {Table} parent
 * @property {string[]} parentColumns
 */

/**
 * Returns all tables with their columns, and the foreign keys between them.
 * @returns {Promise<{ tables: Table[], keys: ForeignKey[] }>}
 */
export async function loadTablesAndKeys() {
  const isTable = "s.type = 'table' AND s.name NOT GLOB 'sqlite_*'";
  const [listed, findType, columns, parts] = await Promise.all([
    listTables(),
    listColumnTypes().then(typeFinder),
    query(`SELECT s.name AS owner, c.name, c.type, c.pk
      FROM sqlite_schema s, pragma_table_xinfo(s.name) c
      WHERE ${isTable} AND c.hidden <> 1 ORDER BY c.cid`),
    query(`SELECT s.name AS owner, k.id, k."table" AS parent, k."from" AS source,
        coalesce(k."to", (SELECT name FROM pragma_table_info(k."table") WHERE pk = k.seq + 1))
          AS target
      FROM sqlite_schema s, pragma_foreign_key_list(s.name) k WHERE ${isTable} ORDER BY k.seq`),
  ]);
  /** @type {Map<string, Table>} */
  const tables = new Map();
  for (const { name, kind } of listed) {
    if (kind === "table") tables.set(keyOf(name), { name, columns: [] });
  }
  for (const { owner, name, type, pk } of columns) {
    const text = findType(owner, name)?.text ?? type.toLowerCase();
    tables.get(keyOf(owner))?.columns.push({ name, type: text, isPrimary: pk !== "0" });
  }
  /** @type {Map<string, ForeignKey>} */
  const keys = new Map();
  for (const part of parts) {
    const [child, parent] = [tables.get(keyOf(part.owner)), tables.get(keyOf(part.parent))];
    if (!child || !parent) continue;
    const id = `${part.id} ${part.owner}`;
    const key = keys.get(id) ?? { child, childColumns: [], parent, parentColumns: [] };
    key.childColumns.push(part.source);
    key.parentColumns.push(part.target);
    keys.set(id, key);
  }
  return { tables: [...tables.values()], keys: [...keys.values()] };
}
