/** @file Follows a change feed by server-sent events. EventSource cannot send the login's token. */
import { authorization } from "./api.js";
import { query, quoteName } from "./database.js";

/**
 * @typedef {object} Change
 * @property {string} position
 * @property {string} time
 * @property {string} table_name
 * @property {"insert" | "update" | "delete" | "truncate" | "schema"} op
 * @property {Record<string, any> | null} old_row a number is given as `{ digits }`
 * @property {Record<string, any> | null} new_row
 */

const RECONNECT_MILLIS = 2000;

/**
 * Returns the position from which to read a feed's latest changes.
 * @param {string} feed
 * @param {number} count
 */
export async function positionBeforeLast(feed, count) {
  const rows = await query(
    `SELECT position FROM ${quoteName(feed)} ORDER BY position DESC LIMIT ${count + 1}`,
  );
  return rows[rows.length - 1].position;
}

/**
 * Follows a feed until the signal aborts, and resumes after a lost connection. Rejects on an error
 * that reconnecting cannot cure.
 * @param {string} feed
 * @param {string} position
 * @param {AbortSignal} signal
 * @param {{ onChange: (change: Change) => void, onConnected: (connected: boolean) => void }} listener
 */
export async function followFeed(feed, position, signal, { onChange, onConnected }) {
  while (!signal.aborted) {
    for await (const { event, id, data } of connect(feed, position, signal)) {
      position = id ?? position;
      const content = JSON.parse(data, keepDigits);
      if (!event) onChange(content);
      else if (event === "ready") onConnected(true);
      else if (content.code !== "UNAVAILABLE") throw new Error(content.message);
    }
    if (signal.aborted) return;
    onConnected(false);
    await new Promise((resolve) => setTimeout(resolve, RECONNECT_MILLIS));
  }
}

/**
 * Yields the events of one response. A refused request yields an error event.
 * @param {string} feed
 * @param {string} position
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<Record<string, string>>}
 */
async function* connect(feed, position, signal) {
  try {
    const headers = { ...authorization(), "Last-Event-ID": position };
    const response = await fetch(`events/feeds/${encodeURIComponent(feed)}`, { headers, signal });
    if (response.ok && response.body) yield* readEvents(response.body);
    else if (response.status < 500) yield { event: "error", data: await response.text() };
  } catch {
    // The connection was lost or aborted, which the caller treats like the end of the response.
  }
}

/**
 * Yields the fields of each event, as the web port writes them.
 * @param {NonNullable<Response["body"]>} body
 * @returns {AsyncGenerator<Record<string, string>>}
 */
export async function* readEvents(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let incomplete = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const blocks = (incomplete + chunk.value).split("\n\n");
    incomplete = blocks.pop() ?? "";
    for (const block of blocks.filter((each) => !each.startsWith(":"))) {
      yield Object.fromEntries(block.split("\n").map((line) => line.split(/: (.*)/s)));
    }
  }
}

/**
 * Keeps the text of each number, because JavaScript rounds integers beyond 53 bits.
 * @param {string} _key
 * @param {unknown} value
 * @param {{ source: string }} [context] missing in older browsers
 */
function keepDigits(_key, value, context) {
  if (typeof value !== "number") return value;
  const mark = Math.abs(value) > Number.MAX_SAFE_INTEGER ? "≈" : "";
  return { digits: context?.source ?? mark + value };
}
