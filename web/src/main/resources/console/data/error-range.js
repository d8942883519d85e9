/** @file Finds the part of a script that an error message is about. */

const CULPRIT =
  /near "(.+?)": syntax|no such (?:table|column|function): (?:main\.)?([\p{L}\d_.]+)/u;

/** The place that ends a node's message. It counts from the beginning of the statement. */
const PLACE = /^([^]* \(at (?:the end|"([^]*?)…?")), line \d+, column \d+, offset (\d+)/;

/**
 * Returns the range of the text that the message names, or else that of the failed statement. In
 * the returned message, the place counts from the beginning of the editor's text.
 * @param {string} text all that the editor holds
 * @param {number} from where the statements begin in the text
 * @param {string[]} statements that were run, up to and including the failed one
 * @param {string} message
 * @param {number} added how many characters the console has put before the statement
 * @returns {{ start: number, end: number, message: string }}
 */
export function locateError(text, from, statements, message, added = 0) {
  let start = from;
  let end = from;
  for (const statement of statements) {
    start = Math.max(end, text.indexOf(statement, end));
    end = start + statement.length;
  }
  const [place, before, quoted, offset] = PLACE.exec(message) ?? [];
  if (place) {
    const at = start + Math.max(0, Number(offset) - added);
    const lines = text.slice(0, at).split(/\r\n|\r|\n/);
    const column = lines[lines.length - 1].length + 1;
    message = `${before}, line ${lines.length}, column ${column}${message.slice(place.length)}`;
    if (quoted) return { start: at, end: at + quoted.length, message };
  }
  const [, token, name] = CULPRIT.exec(message) ?? [];
  const word = token ?? name;
  const parts = word ? text.slice(start, end).split(word) : [];
  return parts.length === 2
    ? { start: start + parts[0].length, end: end - parts[1].length, message }
    : { start, end, message };
}
