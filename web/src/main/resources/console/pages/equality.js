/** @file The page that shows whether all replicas have the same content. */
import { request } from "../data/api.js";
import { checkpointsOf } from "../data/checkpoints.js";
import { isLimited, leadingStatus, onCluster } from "../data/cluster.js";
import { h, render } from "../ui/dom.js";
import { count } from "../ui/format.js";
import { badge, button, card, errorNotice, figures, notice, table } from "../ui/widgets.js";

/** @import { Checkpoint } from "../data/checkpoints.js" */
/** @import { Report } from "../data/cluster.js" */

const CHECKPOINTS_SHOWN = 10;
const DIGITS_SHOWN = 8;

/** @type {import("../main.js").Page} */
export function equalityPage(root, signal) {
  const [summary, checkpoints] = [h("div.stack"), h("div")];
  const hint =
    "A checkpoint has two digests: one of all results so far, and one of a slice of the content. " +
    "The next checkpoint covers the next slice.";
  root.append(summary, fullComparison(), card({ title: "Recent checkpoints", hint }, checkpoints));
  onCluster(({ report, error }) => {
    if (report && isLimited(report))
      return render(root, notice("warn", "Only administrators see this page."));
    render(summary, error ? errorNotice(error) : report && overview(report));
    render(checkpoints, report && checkpointTable(report));
  }, signal);
}

/** @param {Report} report */
function overview(report) {
  const status = leadingStatus(report);
  const diverged = report.nodes.filter((member) => member.status?.divergence);
  return [
    ...diverged.map((member) =>
      notice("bad", `${member.node} has diverged: ${member.status?.divergence}`),
    ),
    figures(
      [
        "Checkpoints found equal",
        count(status["checkpoint.alike"]),
        `since ${status.node ?? "the node"} started`,
      ],
      [
        "Checked up to index",
        count(status["checkpoint.settled"]),
        `of ${count(status["applied.index"])} applied`,
      ],
      ["Complete passes", count(status["checkpoint.passes"]), "over all rows of all tables"],
      ["Diverged nodes", count(diverged.length), "among those that answer"],
    ),
  ];
}

/** @param {Report} report */
function checkpointTable({ nodes }) {
  /** @type {[string, (checkpoint: Checkpoint) => Element | string][]} */
  const digestColumns = nodes.map(({ node }) => [
    node,
    ({ digests }) => shortDigest(digests.get(node)),
  ]);
  return table(
    checkpointsOf(nodes).filter(({ differs }, i) => differs || i < CHECKPOINTS_SHOWN),
    [
      ["Log index", ({ index }) => count(index)],
      ["Verdict", (checkpoint) => verdict(checkpoint, nodes.length)],
      ...digestColumns,
    ],
    "There is no checkpoint yet. The nodes take checkpoints while the database is written to.",
  );
}

/**
 * @param {Checkpoint} checkpoint
 * @param {number} nodeCount
 */
function verdict({ digests, differs }, nodeCount) {
  if (differs) return badge("different", "bad");
  if (digests.size === 1) return badge("one node only");
  return badge(
    `equal on ${digests.size} of ${nodeCount}`,
    digests.size === nodeCount ? "good" : "plain",
  );
}

/** @param {string | undefined} digest */
function shortDigest(digest) {
  if (!digest) return "–";
  return h(
    "span",
    { title: digest },
    digest.split("/").map((part) => h("code.chip", part.slice(0, DIGITS_SHOWN))),
  );
}

function fullComparison() {
  const outcome = h("div.stack.padded");
  const start = button(
    "Compare everything",
    async () => {
      start.toggleAttribute("disabled", true);
      render(outcome, h("progress", { "aria-label": "Comparing" }));
      render(outcome, await compare().catch(errorNotice));
      start.toggleAttribute("disabled", false);
    },
    { class: "primary" },
  );
  const hint = "Reads every row on every node at one log index, while the nodes continue to serve.";
  return card({ title: "Full comparison", hint, actions: start }, outcome);
}

async function compare() {
  /** @type {{ same: boolean, text: string, missing: Record<string, string> }} */
  const { same, text, missing } = await request("api/verify", {});
  return [
    notice(same ? "good" : "bad", text[0].toUpperCase() + text.slice(1)),
    ...Object.entries(missing).map(([node, why]) =>
      notice("warn", `${node} was not compared: ${why}`),
    ),
  ];
}
