/** @file Builds the queries that browse a table. Names are quoted, and values are parameters. */
import { qualifiedSql } from "./catalog.js";
import { quoteName } from "./database.js";
import { decimalScale } from "./values.js";

/** @import { Row } from "./database.js" */
/** @import { Value } from "./values.js" */

/**
 * @typedef {{ name: string, isView: boolean, columns: Row[], zone?: string }} Source a table or a
 *   view. It has a time zone unless the mode is SQLite's.
 * @typedef {{ column: Row, operator: string, value: string }} Filter
 * @typedef {{ column: Row, descending: boolean }} Sort
 * @typedef {{ sql: string, args: Value[] }} Statement
 */

/** @type {Record<string, string>} */
const COMPARISONS = { "=": "=", "≠": "<>", "<": "<", "≤": "<=", ">": ">", "≥": ">=" };

/** @type {Record<string, string>} */
const NULL_TESTS = { "is NULL": "IS NULL", "is not NULL": "IS NOT NULL" };

export const OPERATORS = ["contains", ...Object.keys(COMPARISONS), ...Object.keys(NULL_TESTS)];

const ROWID_NAMES = ["rowid", "_rowid_", "oid"];

/** The declared types with which SQLite does not convert a text that is compared with a number. */
const NO_AFFINITY = /^(|ANY|BLOB)$/i;
const TEXT_AFFINITY = /CHAR|CLOB|TEXT/i;

const NUMBER = /^-?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;
/** Matches a blob as SQLite or as PostgreSQL writes it. */
const BLOB = /^x'((?:[0-9a-f]{2})*)'$|^\\x((?:[0-9a-f]{2})*)$/i;

/** @param {string} operator */
export function takesValue(operator) {
  return !(operator in NULL_TESTS);
}

/**
 * @param {Source} source
 * @param {Filter[]} filters
 * @param {Sort | undefined} sort
 * @param {number} offset
 * @param {number} limit
 * @returns {Statement}
 */
export function pageQuery(source, filters, sort, offset, limit) {
  const { sql, args } = matchingRows(source, filters);
  const columns = source.columns.map(({ name }) => reference(name)).join(", ");
  return {
    sql: `SELECT ${columns} ${sql}${orderBy(source, sort)} LIMIT ${limit} OFFSET ${offset}`,
    args,
  };
}

/**
 * @param {Source} source
 * @param {Filter[]} filters
 * @param {number} limit where counting stops; may be infinite
 * @returns {Statement}
 */
export function countQuery(source, filters, limit) {
  const { sql, args } = matchingRows(source, filters);
  const rows = limit === Infinity ? sql : `FROM (SELECT 1 ${sql} LIMIT ${limit}) AS counted`;
  return { sql: `SELECT count(*) ${rows}`, args };
}

/** @param {Source} source */
export function tableSql({ name, zone }) {
  return zone ? qualifiedSql(name) : quoteName(name);
}

/**
 * Qualifies a column, because SQLite takes an unknown name in double quotes for a text.
 * @param {string} name
 */
function reference(name) {
  return `t.${quoteName(name)}`;
}

/**
 * Breaks ties, so that no row is on two pages or on none. An unsorted view keeps its own order.
 * @param {Source} source
 * @param {Sort | undefined} sort
 */
function orderBy(source, sort) {
  if (source.isView && !sort) return "";
  const names = new Set([...(sort ? [sort.column.name] : []), ...rowIdentity(source)]);
  // One direction for all keys lets SQLite read an index backwards.
  const direction = sort?.descending ? " DESC" : "";
  return ` ORDER BY ${[...names].map((name) => reference(name) + direction).join(", ")}`;
}

/**
 * Returns the primary key, or else the rowid, or else all columns.
 * @param {Source} source
 */
function rowIdentity({ isView, columns }) {
  const key = columns.filter(({ pk }) => pk !== "0").sort((a, b) => Number(a.pk) - Number(b.pk));
  // A key that allows NULL may repeat. Only tables with a rowid can have such a key.
  if (key.length > 0 && key.every(({ notnull }) => notnull === "1"))
    return key.map(({ name }) => name);
  const names = columns.map(({ name }) => name);
  const rowid = ROWID_NAMES.find((alias) => !names.some((name) => name.toLowerCase() === alias));
  return rowid && !isView ? [rowid] : names;
}

/**
 * @param {Source} source
 * @param {Filter[]} filters
 * @returns {Statement} the FROM and WHERE clauses
 */
function matchingRows(source, filters) {
  const conditions = filters.map((filter) => condition(filter, Boolean(source.zone)));
  const where = conditions.map(({ sql }) => sql).join(" AND ");
  return {
    sql: `FROM ${tableSql(source)} AS t${where && ` WHERE ${where}`}`,
    args: conditions.flatMap(({ args }) => args),
  };
}

/**
 * @param {Filter} filter
 * @param {boolean} isStandardMode
 * @returns {Statement}
 */
function condition({ column, operator, value }, isStandardMode) {
  const cell = reference(column.name);
  /** @type {Value} */
  const text = { type: "text", value };
  if (!takesValue(operator)) return { sql: `${cell} ${NULL_TESTS[operator]}`, args: [] };
  if (operator === "contains") {
    const shown = (isStandardMode && postgresText(column)) || shownText(column, isStandardMode);
    return { sql: `instr(lower(${shown}), lower(?)) > 0`, args: [text] };
  }
  const comparison = `${cell} ${COMPARISONS[operator]}`;
  const converted = convertedValue(column, value);
  if (!converted) return { sql: `${comparison} ?`, args: [text] };
  return {
    sql: `CASE WHEN typeof(${cell}) = 'text' THEN ${comparison} ? ELSE ${comparison} ${converted.sql} END`,
    args: [text, ...converted.args],
  };
}

/**
 * Returns a filter's value as a blob or number, if the database would not convert it by itself.
 * @param {Row} column
 * @param {string} value
 * @returns {Statement | undefined}
 */
function convertedValue({ type }, value) {
  const blob = BLOB.exec(value);
  const digits = blob?.[1] ?? blob?.[2];
  if (digits !== undefined && !TEXT_AFFINITY.test(type))
    return { sql: "unhex(?)", args: [{ type: "text", value: digits }] };
  if (!NO_AFFINITY.test(type) || !NUMBER.test(value)) return undefined;
  // The standard mode would refuse a bound number if the column turns out to be a computed text.
  return {
    sql: "json_extract(?, '$')",
    args: [{ type: "text", value: value.replace(/^(-?)0+(?=\d)/, "$1") }],
  };
}

/**
 * Returns an expression for a cell's text in the standard mode, if it is a boolean or an instant.
 * @param {Row} column
 */
function postgresText({ name, type }) {
  const cast = `CAST(${reference(name)} AS text)`;
  if (/^BOOL(EAN)?$/i.test(type)) return `left(${cast}, 1)`;
  return /^(TIMESTAMPTZ|TIMESTAMP.* WITH TIME ZONE)\b/i.test(type) && cast;
}

/**
 * Returns an expression for a cell's text as the console shows it. A cast would not do: the
 * standard mode refuses it for some decimals, and turns booleans into words.
 * @param {Row} column
 * @param {boolean} isStandardMode
 */
function shownText({ name, type }, isStandardMode) {
  const cell = reference(name);
  const blob = isStandardMode ? `'\\x' || hex(${cell})` : `quote(${cell})`;
  const scale = decimalScale(type);
  const padded = `WHEN round(${cell}, ${scale}) = ${cell} THEN printf('%.${scale}f', ${cell})`;
  return `CASE WHEN typeof(${cell}) = 'blob' THEN ${blob} ${scale > 0 ? padded : ""}
    WHEN ${cell} IS NOT NULL THEN printf('%s', ${cell}) END`;
}
