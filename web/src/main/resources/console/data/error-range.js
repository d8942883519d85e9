/** @file Finds the part of a script that an error message is about. */

const CULPRIT =
  /near "(.+?)": syntax|no such (?:table|column|function): (?:main\.)?([\p{L}\d_.]+)/u;

/**
 * Returns the offsets of the word that the message names. If the failed statement does not have
 * that word exactly once, returns those of the statement.
 * @param {string} script
 * @param {string[]} statements of the script, up to and including the failed one
 * @param {string} message
 * @returns {[start: number, end: number]}
 */
export function errorRange(script, statements, message) {
  let start = 0;
  let end = 0;
  for (const statement of statements) {
    start = Math.max(end, script.indexOf(statement, end));
    end = start + statement.length;
  }
  const [, token, name] = CULPRIT.exec(message) ?? [];
  const word = token ?? name;
  const parts = word ? script.slice(start, end).split(word) : [];
  return parts.length === 2 ? [start + parts[0].length, end - parts[1].length] : [start, end];
}
