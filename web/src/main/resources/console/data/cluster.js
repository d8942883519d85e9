/** @file Polls the cluster's status for all pages, and keeps the last minutes for the plots. */
import { request } from "./api.js";
import { poll } from "./poll.js";
import { sampleBetween } from "./samples.js";

/**
 * @typedef {object} Member
 * @property {string} node
 * @property {string} address
 * @property {boolean} answers
 * @property {number} [behind] log entries that another node has applied and this one has not
 * @property {Record<string, string>} [status] the values of `lockstep status --raw`
 */

/**
 * What `lockstep status --json` prints.
 * @typedef {object} Report
 * @property {boolean} takesWrites
 * @property {string | null} leader
 * @property {number} nodesThatMayFail
 * @property {string[]} problems the texts of those that make the cluster unhealthy
 * @property {Problem[]} problemList the worst first
 * @property {Member[]} nodes
 * @property {Database[]} [databases] for the first database's administrators, if there are several
 */

/**
 * @typedef {object} Problem
 * @property {string} kind
 * @property {"critical" | "warning" | "notice"} severity
 * @property {string | null} node
 * @property {string | null} database
 * @property {string} cause
 * @property {string} nextStep
 * @property {string} runbook a page of the manual, perhaps with an anchor
 */

/**
 * @typedef {object} Database
 * @property {string} name
 * @property {string | null} leader
 * @property {string[]} nodes
 * @property {number | null} sizeBytes
 * @property {string} state
 */

/**
 * @typedef {object} ClusterState
 * @property {Report} [report] the last one that arrived
 * @property {unknown} [error] why the latest request failed
 * @property {import("./samples.js").Sample[]} samples
 */

const POLL_MILLIS = 1000;
const LIVE_SECONDS = 300;

/** After a longer pause, as in a hidden tab, the plots fall back on what the nodes recorded. */
const PAUSE_SECONDS_MAX = 10;

/** @type {ClusterState} */
const state = { samples: [] };
const changes = new EventTarget();
let reportTime = 0;

export function watchCluster() {
  poll(refresh, POLL_MILLIS);
}

async function refresh() {
  try {
    const report = await request("api/cluster");
    const now = Date.now() / 1000;
    state.samples = state.samples.filter(({ time }) => time > now - LIVE_SECONDS);
    if (state.report && now > reportTime && now - reportTime < PAUSE_SECONDS_MAX) {
      state.samples.push(sampleBetween(state.report, report, now));
    } else {
      state.samples = [];
    }
    reportTime = now;
    state.report = report;
    state.error = undefined;
  } catch (error) {
    state.error = error;
  }
  changes.dispatchEvent(new Event("change"));
}

/**
 * Calls a listener with the known state, and again after each poll.
 * @param {(state: ClusterState) => void} listener
 * @param {AbortSignal} [signal] removes the listener
 */
export function onCluster(listener, signal) {
  changes.addEventListener("change", () => listener(state), { signal });
  if (state.report || state.error) listener(state);
}

/**
 * Returns the leader's status, or any node's status if there is no leader.
 * @param {Report} report
 */
export function leadingStatus({ nodes, leader }) {
  return (
    (nodes.find(({ node }) => node === leader) ?? nodes.find(({ answers }) => answers))?.status ??
    {}
  );
}

/**
 * Whether the user is not an administrator. Nodes then report only their roles, so the absence of a
 * fault in the report proves nothing.
 * @param {Report} report
 */
export function isLimited({ nodes }) {
  return nodes.some(({ status }) => status && !("fault" in status));
}

/**
 * Returns the running `CREATE INDEX CONCURRENTLY`, as `lockstep.index_builds` does. Only the leader
 * knows them, and it tells only administrators.
 * @param {Report} report
 */
export function indexBuilds(report) {
  const status = leadingStatus(report);
  const prefix = "index.percent.";
  return Object.keys(status)
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length))
    .sort()
    .map((name) => ({
      name,
      percent: Number(status[prefix + name]),
      backlog: Number(status[`index.backlog.${name}`]),
    }));
}
