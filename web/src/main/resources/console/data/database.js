/**
 * @file Runs SQL through the protocol Hrana. Each call opens a stream and closes it again. The user's
 * statements and rows have the browser's time zone, and the console's own queries run in UTC.
 */
import { request } from "./api.js";
import { loadSetup } from "./setup.js";
import { textOf, withByteaTexts } from "./values.js";

/** @import { Result, Value } from "./values.js" */
/** @typedef {Record<string, string>} Row values by column; NULL is the empty text */

export const ROWS_MAX = 10_000;

/** Whether the database is known to have the standard mode, which is for good. */
let hasSeenStandardMode = false;

/** @type {string | undefined} the browser's time zone, once the database has accepted it */
let acceptedZone;

export async function isStandardMode() {
  hasSeenStandardMode ||=
    (await query("SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_lockstep_mode'")).length > 0;
  return hasSeenStandardMode;
}

/**
 * Returns the time zone of the user's statements. In SQLite's mode they have none. A database whose
 * timestamps are in UTC refuses the browser's zone, and the user must be told so.
 * @returns {Promise<{ zone?: string, refusedZone?: string }>}
 */
export async function userZone() {
  if (acceptedZone) return { zone: acceptedZone };
  if (!(await isStandardMode())) return {};
  const { timeZone } = await loadSetup();
  try {
    await executeStatement({ sql: "SELECT 1", args: [] }, { zone: timeZone });
  } catch (error) {
    if (!String(error).includes("timestamps = local")) throw error;
    return { zone: "UTC", refusedZone: timeZone };
  }
  acceptedZone = timeZone;
  return { zone: timeZone };
}

/**
 * @typedef {object} Options
 * @property {string} [id] by which {@link cancel} finds the pipeline
 * @property {AbortSignal} [signal] closes the HTTP connection, which cancels the statement
 * @property {string} [zone] the result of {@link userZone}
 */

/**
 * @param {object[]} requests
 * @param {Options} [options]
 * @returns {Promise<any[]>} the response to each request
 */
async function pipeline(requests, { id, signal, zone } = {}) {
  const headers = {
    ...(id && { "Lockstep-Request-Id": id }),
    ...(zone && { "Lockstep-Time-Zone": zone }),
  };
  /** @type {{ results: { response?: object, error?: { message: string } }[] }} */
  const { results } = await request(
    "v3/pipeline",
    { requests: [...requests, { type: "close" }] },
    { headers, signal },
  );
  if (results[0].error) throw new Error(results[0].error.message);
  return results.map(({ response }) => response);
}

/**
 * @param {string} sql one statement
 * @param {...(string | null)} parameters
 * @returns {Promise<Result>}
 */
export function execute(sql, ...parameters) {
  /** @type {Value[]} */
  const args = parameters.map((value) =>
    value === null ? { type: "null" } : { type: "text", value },
  );
  return executeStatement({ sql, args });
}

/**
 * @param {{ sql: string, args: Value[] }} stmt
 * @param {Options} [options]
 * @returns {Promise<Result>}
 */
export async function executeStatement(stmt, options) {
  const [{ result }] = await pipeline([{ type: "execute", stmt }], options);
  return options?.zone ? withByteaTexts(result) : result;
}

/**
 * @param {string} sql one query
 * @param {...(string | null)} parameters
 * @returns {Promise<Row[]>}
 */
export async function query(sql, ...parameters) {
  return rowsOf(await execute(sql, ...parameters));
}

/**
 * @param {Result} result
 * @returns {Row[]} with booleans as 0 and 1 in both modes
 */
function rowsOf({ cols, rows }) {
  /** @param {Value} value */
  const plainText = (value) => (value.type === "integer" ? value.value : textOf(value));
  return rows.map((row) =>
    Object.fromEntries(cols.map(({ name }, i) => [name, plainText(row[i])])),
  );
}

/**
 * Runs an EXPLAIN with NULL for each parameter.
 * @param {string} sql
 */
export async function explain(sql) {
  const { zone } = await userZone();
  const [{ result }] = await pipeline([{ type: "describe", sql }], { zone });
  const args = Array(result.params.length).fill({ type: "null" });
  const rows = rowsOf(await executeStatement({ sql, args }, { zone }));
  return { rows, hasParameters: args.length > 0 };
}

/**
 * @param {string} sql
 * @returns {Promise<string[]>} the statements of a script
 */
export async function split(sql) {
  return (await request("api/split", { sql })).statements;
}

/**
 * @typedef {object} ScriptOutcome
 * @property {Result[]} results of the statements before the first error. A result that was cut
 *   off has one row more than {@link ROWS_MAX}.
 * @property {string} [error] of the statement after these
 * @property {boolean} rolledBack whether the script left a transaction open
 */

/**
 * Runs statements until one fails.
 * @param {string[]} statements
 * @param {string} id by which {@link cancel} finds the script
 * @param {string | undefined} zone the result of {@link userZone}
 * @returns {Promise<ScriptOutcome>}
 */
export async function runScript(statements, id, zone) {
  const steps = statements.map((sql, i) => ({
    stmt: { sql, max_rows: ROWS_MAX + 1 },
    condition: i > 0 ? { type: "ok", step: i - 1 } : undefined,
  }));
  const [{ result }, state] = await pipeline(
    [{ type: "batch", batch: { steps } }, { type: "get_autocommit" }],
    { id, zone },
  );
  const results = result.step_results.filter(Boolean);
  return {
    results: zone ? results.map(withByteaTexts) : results,
    error: result.step_errors.find(Boolean)?.message,
    rolledBack: state?.is_autocommit === false,
  };
}

/**
 * Requests cancellation of a script. The script's response says whether a write was still applied.
 * @param {string} id
 * @returns {Promise<boolean>} false if the script has not arrived yet, or has ended
 */
export async function cancel(id) {
  return (await request("api/cancel", { id })).cancelled;
}

/** @param {string} name of a table or column */
export function quoteName(name) {
  return `"${name.replaceAll('"', '""')}"`;
}

/**
 * Returns `billing.invoice` for the name under which SQLite stores that table.
 * @param {string} stored
 */
export function shownName(stored) {
  return stored.replaceAll("∷", ".");
}

/**
 * Returns a definition with `schema.name` for each stored name. Strings stay as they are.
 * @param {string} sql
 */
export function shownSql(sql) {
  return sql.replace(/'[^']*'|"[^"]*"|`[^`]*`|∷/g, (token) =>
    token[0] === "'" ? token : token.replace("∷", token === "∷" ? "." : `${token[0]}.${token[0]}`),
  );
}

/** @param {string} table */
export function listColumns(table) {
  return query(`PRAGMA table_xinfo(${quoteName(table)})`);
}
