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
