/** @file The cluster as a live picture. This page runs no SQL, so it works without a leader. */
import { request } from "../data/api.js";
import { isLimited, leadingStatus, onCluster } from "../data/cluster.js";
import { poll } from "../data/poll.js";
import { loadSetup } from "../data/setup.js";
import { Timeline } from "../data/timeline.js";
import { databaseCard } from "../ui/databases.js";
import { Demo } from "../ui/demo.js";
import { h, render } from "../ui/dom.js";
import { eventList } from "../ui/events.js";
import { bytes, count, duration, plural } from "../ui/format.js";
import { loadPlots } from "../ui/load-plots.js";
import { problemCard } from "../ui/problems.js";
import { roleOf, topology } from "../ui/topology.js";
import { badge, button, card, dialog, errorNotice, figures, notice, table } from "../ui/widgets.js";

/** @import { ClusterState, Member, Report } from "../data/cluster.js" */

const POLL_MILLIS = 1000;

/** @type {import("../main.js").Page} */
export function clusterPage(root, signal) {
  /** @type {ClusterState} */
  let state = { samples: [] };
  /** @type {import("../data/setup.js").Setup | undefined} */
  let setup;
  const timeline = new Timeline();
  const demo = new Demo(show);
  const plots = loadPlots(show, signal);
  const [controls, summary, events, nodes] = [h("div"), h("div"), h("div"), h("div")];
  const [problems, picture] = [h("div.stack"), h("div.canvas")];
  const databases = h("div", { hidden: true });
  root.append(
    controls,
    problems,
    summary,
    databases,
    h(
      "div.columns",
      card({ title: "Replication" }, picture),
      plots.requests,
      card({ title: "Recent events" }, events),
      plots.latency,
    ),
    card({ title: "Nodes" }, nodes),
    plots.lag,
  );

  function show() {
    const { report, error, samples } = state;
    if (signal.aborted) return;
    root.classList.toggle("stale", Boolean(error));
    const listed = report?.problemList ?? [];
    problems.hidden = !error && listed.length === 0;
    render(problems, error ? errorNotice(error) : listed.length > 0 && problemCard(listed));
    if (!report) return;
    root.classList.toggle("limited-status", isLimited(report));
    render(controls, demo.card(report.leader));
    render(
      summary,
      isLimited(report)
        ? notice("warn", "Only administrators see faults, lag and load.")
        : keyFigures(report),
    );
    databases.hidden = !report.databases;
    render(databases, report.databases && databaseCard(report.databases));
    render(picture, topology(report));
    render(nodes, nodeTable(report, demo));
    plots.update(timeline.samplesWith(samples), timeline.events, demo.traffic);
  }

  async function refreshDetails() {
    if (state.report && isLimited(state.report)) return;
    try {
      setup ??= await loadSetup();
      if (setup.development) await demo.refresh();
      timeline.add(await request(`api/history?after=${timeline.afterMillis}`), Date.now());
      render(events, eventList(timeline.events));
    } catch (error) {
      // Known events stay: they matter most while the nodes do not answer.
      if (timeline.events.length === 0) render(events, h("div.padded", errorNotice(error)));
    }
    show();
  }

  onCluster((latest) => {
    state = latest;
    show();
  }, signal);
  poll(refreshDetails, POLL_MILLIS, signal);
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

/**
 * @param {Report} report
 * @param {Demo} demo
 */
function nodeTable(report, demo) {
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
    [
      "",
      (member) =>
        h(
          "div.actions",
          canLead(member) && button("Make leader", () => makeLeader(member)),
          demo.nodeButton(member.node),
        ),
      "number",
    ],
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
