/** @file Turns the counters of the nodes into rates and mean latencies. */

/** @import { Report } from "./cluster.js" */

/**
 * @typedef {object} Sample
 * @property {number} time in seconds since 1970
 * @property {Record<string, number>} perSecond requests of all nodes, by kind
 * @property {Record<string, number | null>} meanMillis by kind; null without a request
 * @property {number} lag log entries that the slowest node is behind
 */

/** The kinds of requests that a node counts, with their labels. */
export const REQUEST_KINDS = {
  read: "Reads",
  write: "Writes",
  step: "In transactions",
  commit: "Commits",
};

/**
 * @param {Report} before
 * @param {Report} after
 * @param {number} time
 */
export function sampleBetween(before, after, time) {
  const lag = Math.max(0, ...after.nodes.map((member) => member.behind ?? 0));
  /** @type {Sample} */
  const sample = { time, perSecond: {}, meanMillis: {}, lag };
  for (const kind of Object.keys(REQUEST_KINDS)) {
    const requests = growthPerSecond(before, after, `requests.${kind}.count`);
    const micros = growthPerSecond(before, after, `requests.${kind}.micros`);
    sample.perSecond[kind] = requests;
    sample.meanMillis[kind] = requests > 0 ? micros / requests / 1000 : null;
  }
  return sample;
}

/**
 * Adds up how fast a counter grows on all nodes. A node that has restarted or lacks the counter
 * adds nothing.
 * @param {Report} before
 * @param {Report} after
 * @param {string} counter
 */
function growthPerSecond(before, after, counter) {
  let sum = 0;
  for (const { node, status } of after.nodes) {
    const earlier = before.nodes.find((member) => member.node === node)?.status;
    const growth = Number(status?.[counter]) - Number(earlier?.[counter]);
    const millis = Number(status?.["clock.millis"]) - Number(earlier?.["clock.millis"]);
    if (growth > 0 && millis > 0) sum += (growth * 1000) / millis;
  }
  return sum;
}
