/** @file Draws the cluster: the leader above, and a line to each node that it replicates to. */
import { svg } from "./dom.js";
import { count } from "./format.js";

/** @import { Member, Report } from "../data/cluster.js" */

const BOX_WIDTH = 200;
const BOX_HEIGHT = 76;
const COLUMN_WIDTH = 260;
const SECOND_ROW = 140;
const NAME_CHARACTERS_MAX = 11;
const ADDRESS_CHARACTERS_MAX = 26;

/**
 * @param {Member} member
 * @param {Report} report
 * @returns {[label: string, tone: import("./widgets.js").Tone]}
 */
export function roleOf({ node, status }, { leader }) {
  if (!status) return ["no answer", "bad"];
  if (status.fault) return ["faulty", "bad"];
  if (status["disk.full"]) return ["disk full", "bad"];
  if (node === leader) return ["leader", "accent"];
  if (status.role === "LEADER") return ["old leader", "warn"];
  return [status.role.toLowerCase(), leader ? "good" : "warn"];
}

/** @param {Report} report */
export function topology(report) {
  const leader = report.nodes.find(({ node }) => node === report.leader);
  const others = report.nodes.filter((member) => member !== leader);
  const width = Math.max(2, others.length) * COLUMN_WIDTH;
  const centers = others.map((_, i) => (width * (i + 0.5)) / others.length);
  const twoRows = leader && others.length > 0;
  const [upper, lower] = twoRows ? [0, SECOND_ROW] : [SECOND_ROW / 2, SECOND_ROW / 2];
  const label = report.nodes
    .map((member) => `${member.node}: ${roleOf(member, report)[0]}`)
    .join(", ");
  return svg(
    "svg.topology",
    { viewBox: `0 -4 ${width} ${SECOND_ROW + BOX_HEIGHT + 8}`, role: "img", "aria-label": label },
    leader && others.map((member, i) => link(member, report, width / 2, centers[i])),
    leader && box(leader, report, width / 2, upper),
    others.map((member, i) => box(member, report, centers[i], lower)),
  );
}

/**
 * @param {Member} member
 * @param {Report} report
 * @param {number} from
 * @param {number} to
 */
function link(member, report, from, to) {
  const middle = (BOX_HEIGHT + SECOND_ROW) / 2;
  const d = `M${from} ${BOX_HEIGHT} C${from} ${middle + 14} ${to} ${middle - 14} ${to} ${SECOND_ROW}`;
  return svg(`path.${roleOf(member, report)[1]}`, { d });
}

/**
 * @param {Member} member
 * @param {Report} report
 * @param {number} center
 * @param {number} top
 */
function box(member, report, center, top) {
  const { node, address, status, behind } = member;
  const [role, tone] = roleOf(member, report);
  // Truncate at the start, because names such as lockstep-eu-0 differ at their end.
  const name = node.length > NAME_CHARACTERS_MAX ? `…${node.slice(1 - NAME_CHARACTERS_MAX)}` : node;
  const index = status?.["applied.index"];
  const right = { x: BOX_WIDTH - 14, "text-anchor": "end" };
  return svg(
    `g.${tone}`,
    { transform: `translate(${center - BOX_WIDTH / 2} ${top})` },
    svg("title", `${node} at ${address}`),
    svg("rect", { width: BOX_WIDTH, height: BOX_HEIGHT, rx: 10 }),
    svg("circle", { cx: 19, cy: 25, r: 5 }),
    svg("text.name", { x: 31, y: 30 }, name),
    svg("text.role", { ...right, y: 29 }, role),
    svg(
      "text",
      { x: 14, y: 56 },
      index ? `index ${count(index)}` : address.slice(-ADDRESS_CHARACTERS_MAX),
    ),
    index && svg("text", { ...right, y: 56 }, behind ? `${count(behind)} behind` : "up to date"),
  );
}
