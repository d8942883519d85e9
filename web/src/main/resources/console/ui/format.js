/** @file Formats counts, rates, sizes and durations for display. Not used for SQL values. */

const WHOLE = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const ROUNDED = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

/** @typedef {number | string | null | undefined} Measurement a number, perhaps as text */

/** @param {Measurement} value */
export function count(value) {
  return scaled(value, [["", 1]], WHOLE);
}

/** @param {Measurement} value */
export function rate(value) {
  return scaled(
    value,
    [
      ["", 1],
      ["k", 1e3],
      ["M", 1e6],
    ],
    ROUNDED,
  );
}

/** @param {Measurement} value */
export function bytes(value) {
  return scaled(
    value,
    [
      [" B", 1],
      [" kB", 1e3],
      [" MB", 1e6],
      [" GB", 1e9],
      [" TB", 1e12],
    ],
    ROUNDED,
  );
}

/** @param {Measurement} millis */
export function duration(millis) {
  return scaled(
    millis,
    [
      [" ms", 1],
      [" s", 1e3],
      [" min", 6e4],
      [" h", 36e5],
      [" d", 864e5],
    ],
    ROUNDED,
  );
}

/**
 * @param {number} value
 * @param {string} noun in the singular
 */
export function plural(value, noun) {
  return `${count(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/**
 * @param {Measurement} value
 * @param {[string, number][]} units suffix and size, in ascending order
 * @param {Intl.NumberFormat} format
 */
function scaled(value, units, format) {
  const number = value === null || value === "" ? NaN : Number(value);
  if (Number.isNaN(number)) return "–";
  const [suffix, size] = units.findLast((unit) => number >= unit[1]) ?? units[0];
  return format.format(number / size) + suffix;
}

/**
 * Says how far a transaction is. One that has worked for less than a second has nothing to show.
 * @param {Record<string, Measurement>} transaction a row of lockstep.transactions
 */
export function progress({ runs, work_millis, commit_percent }) {
  if (Number(work_millis ?? 0) < 1000) return "–";
  return commit_percent
    ? `about ${commit_percent} % of ${duration(work_millis)}`
    : `${duration(work_millis)} in run ${runs}`;
}
