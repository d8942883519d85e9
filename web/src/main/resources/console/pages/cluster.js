/** @file The cluster as a live picture. This page runs no SQL, so it works without a leader. */
import { request } from "../data/api.js";
import { isLimited, leadingStatus, onCluster } from "../data/cluster.js";
import { REQUEST_KINDS } from "../data/samples.js";
import { h, render } from "../ui/dom.js";
import { bytes, count, duration, plural, rate } from "../ui/format.js";
import { timePlot } from "../ui/plot.js";
import { roleOf, topology } from "../ui/topology.js";
import { badge, button, card, dialog, errorNotice, figures, notice, table } from "../ui/widgets.js";

/** @import { Member, Report } from "../data/cluster.js" */

/** @type {import("../main.js").Page} */
export function clusterPage(root, signal) {
  const kinds = Object.entries(REQUEST_KINDS);
  const requests = timePlot(
    kinds.map(([kind, label]) => [label, (sample) => sample.perSecond[kind]]),
    rate,
    signal,
  );
  const latency = timePlot(
    kinds.map(([kind, label]) => [label, (sample) => sample.meanMillis[kind]]),
    duration,
    signal,
  );
  const lag = timePlot([["Slowest node", (sample) => sample.lag]], rate, signal);
  const [problems, summary, picture, nodes] = [h("div.stack"), h("div"), h("div.canvas"), h("div")];
  root.append(
    problems,
    summary,
    h(
      "div.columns",
      card({ title: "Replication" }, picture),
      card({ title: "Requests per second" }, requests.element),
      card({ title: "Replication lag in log entries" }, lag.element),
      card({ title: "Mean latency" }, latency.element),
    ),
    card({ title: "Nodes" }, nodes),
  );
  onCluster(({ report, error, samples }) => {
    root.classList.toggle("stale", Boolean(error));
    render(
      problems,
      error
        ? errorNotice(error)
        : report?.problems.map((text) => notice(report.takesWrites ? "warn" : "bad", text)),
    );
    if (!report) return;
    root.classList.toggle("limited-status", isLimited(report));
    render(
      summary,
      isLimited(report)
        ? notice("warn", "Only administrators see faults, lag and load.")
        : keyFigures(report),
    );
    render(picture, topology(report));
    render(nodes, nodeTable(report));
    [requests, latency, lag].forEach((plot) => plot.update(samples));
  }, signal);
}

/** @param {Report} report */
function keyFigures(report) {
  const { nodes, leader, takesWrites, nodesThatMayFail } = report;
  const status = leadingStatus(report);
  const serving = nodes.filter((member) => member.status && !member.status.fault);
  const connections = nodes.reduce(
    (sum, member) => sum + Number(member.status?.connections ?? 0),
    0,
  );
  const tolerance = `${nodesThatMayFail > 0 ? plural(nodesThatMayFail, "node") : "no node"} may fail`;
  return figures(
    [
      "Nodes in service",
      `${serving.length} of ${nodes.length}`,
      takesWrites ? tolerance : "writes have stopped",
    ],
    ["Leader", leader ?? "none", `term ${count(status.term)}`],
    ["Log index", count(status["applied.index"]), `cluster ${status.cluster ?? "unknown"}`],
    ["Connections", count(connections), plural(Number(status.transactions), "open transaction")],
    [
      "Database on disk",
      bytes(Number(status["file.bytes"]) + Number(status["file.walBytes"])),
      `${bytes(status["disk.freeBytes"])} free`,
    ],
  );
}

/** @param {Report} report */
function nodeTable(report) {
  const voters = leadingStatus(report)["members.voters"]?.split(",") ?? [];
  /** @param {Member} member */
  const canLead = (member) => voters.includes(member.node) && roleOf(member, report)[1] === "good";
  return table(report.nodes, [
    ["Node", (member) => button(member.node, () => showStatus(member), { class: "link" })],
    ["Role", (member) => badge(...roleOf(member, report))],
    ["Address", ({ address }) => h("code", address)],
    ["Behind", ({ behind }) => count(behind), "number"],
    ["Connections", ({ status }) => count(status?.connections), "number"],
    ["Heap", ({ status }) => bytes(status?.["memory.usedBytes"]), "number"],
    ["Free disk", ({ status }) => bytes(status?.["disk.freeBytes"]), "number"],
    ["Uptime", ({ status }) => duration(Number(status?.["uptime.seconds"]) * 1000), "number"],
    ["Version", ({ status }) => status?.["version.lockstep"]],
    ["", (member) => canLead(member) && button("Make leader", () => makeLeader(member)), "number"],
  ]);
}

/** @param {Member} member */
function showStatus({ node, status }) {
  return dialog(
    `Status of ${node}`,
    table(
      Object.entries(status ?? {}).sort(),
      [
        ["Name", ([name]) => name],
        ["Value", ([, value]) => h("code", value), "wide"],
      ],
      "The node does not answer.",
    ),
  );
}

/** @param {Member} member */
async function makeLeader({ node }) {
  const effect = h("p", "Clients pause for a moment, and continue at the new leader.");
  if (await dialog(`Make ${node} the leader?`, effect, "Make leader"))
    await request("api/leader", { node });
}
