/** @file Results of statements as text and as CSV. Integers stay text, which keeps all 64 bits. */

/**
 * A value in the protocol Hrana. In the standard mode, a number also has PostgreSQL's `text` for it.
 * @typedef {{ type: "null" } | { type: "integer" | "text", value: string, text?: string }
 *   | { type: "float", value: number, text?: string } | { type: "blob", base64: string }} Value
 */

/**
 * @typedef {object} Result
 * @property {{ name: string, decltype?: string | null }[]} cols
 * @property {Value[][]} rows
 * @property {number} affected_row_count
 * @property {string[]} [warnings]
 */

/** Matches non-numeric strings that a spreadsheet would interpret as a formula. */
const FORMULA = /^(?![-+]?[0-9.,]+$)[=+\-@\t\r＝＋－＠]/;

/**
 * @param {Value} value
 * @returns {string} empty for NULL
 */
export function textOf(value) {
  if (value.type === "null") return "";
  return value.type === "blob" ? `x'${hex(value.base64)}'` : (value.text ?? String(value.value));
}

/** @param {string} base64 */
function hex(base64) {
  return Array.from(atob(base64), (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join(
    "",
  );
}

/**
 * Replaces blobs with PostgreSQL's texts for them.
 * @param {Result} result
 * @returns {Result}
 */
export function withByteaTexts(result) {
  /** @type {(value: Value) => Value} */
  const converted = (value) =>
    value.type === "blob" ? { type: "text", value: `\\x${hex(value.base64)}` } : value;
  return { ...result, rows: result.rows.map((row) => row.map(converted)) };
}

/**
 * Like {@link textOf}, but pads a DECIMAL with zeros to its declared scale. Never rounds.
 * @param {Value} value
 * @param {string | null | undefined} declaredType
 */
export function displayText(value, declaredType) {
  const text = textOf(value);
  const scale = decimalScale(declaredType);
  const parts = value.type !== "text" && /^(-?\d+)\.?(\d*)$/.exec(text);
  return scale && parts ? `${parts[1]}.${parts[2].padEnd(scale, "0")}` : text;
}

/**
 * @param {string | null | undefined} declaredType
 * @returns {number} the digits after the point of a DECIMAL, and 0 for other types
 */
export function decimalScale(declaredType) {
  return Number(/^(?:DECIMAL|NUMERIC)\s*\(\d+,\s*(\d\d?)\)/i.exec(declaredType ?? "")?.[1] ?? 0);
}

/**
 * Writes CSV for spreadsheets: with a byte order mark, and an apostrophe before formulas.
 * @param {Result} result
 */
export function toCsv({ cols, rows }) {
  const header = cols.map(({ name }) => csvField({ type: "text", value: name }));
  const lines = [
    header,
    ...rows.map((row) => row.map((value, i) => csvField(value, cols[i].decltype))),
  ];
  return `\uFEFF${lines.map((fields) => `${fields.join(",")}\r\n`).join("")}`;
}

/**
 * @param {Value} value
 * @param {string | null} [declaredType]
 */
function csvField(value, declaredType) {
  if (value.type !== "text") return displayText(value, declaredType);
  const text = FORMULA.test(value.value) ? `'${value.value}` : value.value;
  return /^$|^\s|\s$|[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
