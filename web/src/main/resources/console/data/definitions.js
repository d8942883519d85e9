/** @file Prepares stored CREATE statements for display. */

const TYPE_CHECK = " CHECK (/* lockstep ";

/** The beginning of a type check, a quoted text or name, a comment, or one character. */
const TOKEN = / CHECK \(\/\* lockstep |'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?\*\/|[^]/g;

/**
 * Removes the constraints by which the standard SQL mode enforces the declared types.
 * @param {string} sql
 */
export function withoutTypeChecks(sql) {
  let depth = 0;
  return sql.replace(TOKEN, (token) => {
    if (depth === 0 && token !== TYPE_CHECK) return token;
    if (token === TYPE_CHECK || token === "(") depth++;
    if (token === ")") depth--;
    return "";
  });
}

/** A comment, a quoted text or name, a word, or another character that is no space. */
const WORD =
  /--.*|\/\*[^]*?\*\/|(?:'[^']*')+|(?:"[^"]*")+|(?:`[^`]*`)+|\[[^\]]*\]|[\w$\u0080-\uffff]+|\S/g;

/** The SQL comment in which a node keeps a COMMENT ON. Only a view's comments name their column. */
const REMARK = /^\/\* (?:COLUMN ((?:"[^"]*")+) )?COMMENT ([^]*) \*\/$/;

/**
 * Finds the texts of COMMENT ON in a definition.
 * @param {string} sql a CREATE TABLE or CREATE VIEW
 * @returns {{ table?: string, columns: Map<string, string> }} with names in lower case
 */
export function commentsOf(sql) {
  const words = sql.match(WORD) ?? [];
  const isView = words[1]?.toUpperCase() === "VIEW";
  const tableAnchor = isView ? 2 : words.findIndex((word) => word === "(");
  const columns = new Map();
  let table;
  for (const [index, word] of words.entries()) {
    const [, column, text] = REMARK.exec(word) ?? [];
    if (text === undefined) continue;
    if (column) columns.set(unquoted(column).toLowerCase(), text);
    else if (index === tableAnchor + 1) table = text;
    else if (!isView) columns.set(unquoted(words[index - 1]).toLowerCase(), text);
  }
  return { table, columns };
}

/** @param {string} name */
function unquoted(name) {
  const quote = name[0];
  if (quote === "[") return name.slice(1, -1);
  return "\"'`".includes(quote) ? name.slice(1, -1).replaceAll(quote + quote, quote) : name;
}

/** The keywords for the defaults that the standard mode makes from the clock. */
export const CLOCK_DEFAULTS = new Map([
  ["replace(datetime('now', 'subsec'), '.000', '')", "CURRENT_TIMESTAMP"],
  ["replace(datetime('now', 'subsec', 'subsecond'), '.000', '')", "CURRENT_TIMESTAMP"],
  ["replace(datetime('now', 'subsecond'), '.000', '')", "CURRENT_TIMESTAMP"],
  ["datetime('now', '+0.5 seconds')", "CURRENT_TIMESTAMP"],
  ["replace(time('now', 'subsec'), '.000', '')", "CURRENT_TIME"],
  ["replace(time('now', 'subsec', 'subsecond'), '.000', '')", "CURRENT_TIME"],
  ["replace(time('now', 'subsecond'), '.000', '')", "CURRENT_TIME"],
  ["time('now', '+0.5 seconds')", "CURRENT_TIME"],
]);
