/** @file Downloads a backup, and shows the state of the archives and how to restore. */
import { request } from "../data/api.js";
import { isLimited, leadingStatus, onCluster } from "../data/cluster.js";
import { h, render } from "../ui/dom.js";
import { bytes, count, duration } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { downloadWithTicket } from "../ui/ticket-download.js";
import { badge, button, card, errorNotice, notice, table } from "../ui/widgets.js";

/** @import { Report } from "../data/cluster.js" */

/** @type {import("../main.js").Page} */
export function backupsPage(root, signal) {
  const details = h("div.stack");
  root.append(downloadCard(), details);
  onCluster(({ report, error }) => {
    if (report && isLimited(report))
      return render(root, notice("warn", "Only administrators see this page."));
    render(
      details,
      error ? errorNotice(error) : report && [archiveCard(report), restoreCard(report)],
    );
  }, signal);
}

function downloadCard() {
  const outcome = h("div.stack.padded");
  const start = button(
    [icon("download"), "Download a backup"],
    async () => {
      start.toggleAttribute("disabled", true);
      render(outcome, h("progress", { "aria-label": "Making a backup" }));
      render(outcome, await downloadBackup().catch(errorNotice));
      start.toggleAttribute("disabled", false);
    },
    { class: "primary" },
  );
  const hint =
    "A ZIP archive with an ordinary SQLite file and its manifest. Clients keep writing meanwhile.";
  return card({ title: "Backup", hint, actions: start }, outcome);
}

async function downloadBackup() {
  const backup = await request("api/backups", {});
  await downloadWithTicket("api/backup", backup.name);
  return notice(
    "good",
    `${backup.name} has the database at log index ${count(backup.index)}, ${bytes(backup.bytes)}.`,
  );
}

/** @param {Report} report */
function archivingNodes({ nodes }) {
  return nodes.flatMap(({ status }) => (status?.["archive.directory"] ? [status] : []));
}

/** @param {Report} report */
function archiveCard(report) {
  return card(
    { title: "Archive", hint: "An archive keeps every write, so that you can restore any moment." },
    table(
      archivingNodes(report),
      [
        ["Node", (status) => h("b", status.node)],
        [
          "State",
          (status) =>
            status["archive.failure"] ? badge("failing", "bad") : badge("archiving", "good"),
        ],
        [
          "Place",
          (status) => [h("code", status["archive.directory"]), h("p", status["archive.failure"])],
          "wide",
        ],
        ["Up to index", (status) => count(status["archive.index"]), "number"],
        ["Lag", (status) => duration(status["archive.lagMillis"]), "number"],
        [
          "Last base backup",
          (status) => status["archive.base.time"].replace(/\.\d+/, "") || "none yet",
        ],
      ],
      "No node that answers keeps an archive. Start one with --archive.",
    ),
  );
}

/** @param {Report} report */
function restoreCard(report) {
  const { cluster = "CLUSTER", database = "DATABASE" } = leadingStatus(report);
  const newNode = `\\\n    --data data/n1 --cluster ${cluster} --node n1 --address HOST:7410:7400`;
  const archive = archivingNodes(report)[0]?.["archive.directory"].replaceAll("'", "'\\''");
  return card(
    {
      title: "Restore",
      hint: "Restoring makes a new cluster, or a new database beside this one. It never overwrites data.",
    },
    h(
      "div.stack.padded",
      h("p", "From a downloaded backup, after unpacking it:"),
      h("pre", `lockstep restore ${database}.db ${newNode}`),
      h("p", "The same, into this cluster:"),
      h(
        "pre",
        `lockstep restore ${database}.db --into ${report.nodes[0]?.address}/${database}_copy`,
      ),
      archive && [
        h("p", "From the archive, up to a moment:"),
        h(
          "pre",
          `lockstep restore --archive '${archive}' --to-time YYYY-MM-DDThh:mm:ssZ ${newNode}`,
        ),
      ],
    ),
  );
}
