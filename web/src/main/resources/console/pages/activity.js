/** @file The activity page, which shows running statements and lock waits. */
import { indexBuilds, onCluster } from "../data/cluster.js";
import { execute, query } from "../data/database.js";
import { h, render } from "../ui/dom.js";
import { count, duration, progress } from "../ui/format.js";
import { indexBuildCard } from "../ui/index-builds.js";
import { badge, button, card, dialog, figures, liveView, table } from "../ui/widgets.js";

/** @import { Row } from "../data/database.js" */

/** @type {Record<string, import("../ui/widgets.js").Tone>} */
const STATE_TONES = { active: "good", waiting: "warn", committing: "accent" };

/** @type {import("../main.js").Page} */
export function activityPage(root, signal) {
  /** @type {Row[]} */
  let locks = [];
  const [builds, sessions] = [h("div"), h("div.stack")];
  root.append(builds, sessions);
  onCluster(({ report, error }) => {
    render(builds, report && !error && indexBuildCard(indexBuilds(report)));
  }, signal);
  liveView(sessions, signal, async () => {
    const connections = await query("SELECT * FROM lockstep.connections WHERE text IS NOT NULL");
    const transactions = await query(
      "SELECT * FROM lockstep.transactions ORDER BY age_millis DESC",
    );
    // Named locks are replicated, so their query would wait until a long commit is applied.
    if (!transactions.some((row) => row.commit_percent && Number(row.work_millis) > 1000)) {
      locks = await query("SELECT * FROM lockstep.locks ORDER BY name");
    }
    const byId = new Map(connections.map((row) => [row.connection_id, row]));
    const joined = transactions.map((row) => ({ ...byId.get(row.connection_id), ...row }));
    const waiting = joined.filter((row) => row.wait_type);
    const active = connections.filter(({ state }) => state === "active");
    return [
      figures(
        ["SQL connections", count(connections.length), `${count(active.length)} active`],
        ["Open transactions", count(joined.length), "on the leader"],
        ["Waiting", count(waiting.length), "for another transaction"],
        ["Oldest transaction", duration(joined[0]?.age_millis), joined[0]?.application ?? ""],
      ),
      card({ title: "Who waits for whom" }, waitTable(waiting, joined)),
      card({ title: "Transactions" }, transactionTable(joined)),
      card(
        { title: "Connections", hint: "Those that have run a statement, on all nodes." },
        connectionTable(connections),
      ),
      card({ title: "Named locks" }, lockTable(locks, connections)),
    ];
  });
}

/**
 * @param {Row[]} waiting
 * @param {Row[]} transactions
 */
function waitTable(waiting, transactions) {
  /** @param {Row} waiter */
  const blocker = ({ waits_for }) =>
    transactions.find(({ transaction_id }) => waits_for && transaction_id === waits_for);
  return table(
    waiting,
    [
      ["Waiter", client],
      ["Statement", statement, "wide"],
      [
        "Waits on",
        (row) => h("div.actions", badge(row.wait_type, "warn"), h("code", row.waits_on)),
      ],
      ["Blocker", (row) => client(blocker(row))],
      [
        "",
        (row) =>
          h(
            "div.actions",
            cancelButton(row, "Cancel waiter"),
            terminateButton(blocker(row), "Terminate blocker"),
          ),
      ],
    ],
    "Nobody waits.",
  );
}

/** @param {Row[]} transactions */
function transactionTable(transactions) {
  return table(
    transactions,
    [
      ["Connection", client],
      ["State", stateBadge],
      ["Last statement", statement, "wide"],
      ["Mode", ({ mode }) => mode],
      ["Steps", ({ steps }) => count(steps), "number"],
      ["Progress", progress],
      ["Age", (row) => duration(row.age_millis), "number"],
      ["Idle", (row) => duration(row.idle_millis), "number"],
    ],
    "No transaction is open.",
  );
}

/** @param {Row[]} connections */
function connectionTable(connections) {
  return table(connections, [
    ["Connection", client],
    ["State", stateBadge],
    ["Last statement", statement, "wide"],
    ["User", ({ username }) => username],
    ["Client", (row) => h("code", row.client.replace(/^\//, ""))],
    ["Since", (row) => duration(row.state_millis), "number"],
    ["", (row) => h("div.actions", cancelButton(row, "Cancel"), terminateButton(row, "Terminate"))],
  ]);
}

/**
 * @param {Row[]} locks
 * @param {Row[]} connections
 */
function lockTable(locks, connections) {
  return table(
    locks,
    [
      ["Name", ({ name }) => name],
      ["Holder", (lock) => client(connections.find((row) => row.session_id === lock.session_id))],
      ["Session", (lock) => h("code", lock.session_id)],
      ["Times taken", (lock) => count(lock.count), "number"],
    ],
    "No named lock is held.",
  );
}

/** @param {Row | undefined} row */
function client(row) {
  return row?.connection_id
    ? [h("b", row.connection_id), " ", h("span.hint", row.application)]
    : "–";
}

/** @param {Row} row */
function stateBadge({ state }) {
  return badge(state, STATE_TONES[state]);
}

/** @param {Row} row */
function statement({ text, wait_type }) {
  return h("code.clipped", { title: text }, wait_type === "commit" ? "COMMIT" : text);
}

/**
 * @param {Row} row
 * @param {string} label
 */
function cancelButton({ connection_id: id, text, state }, label) {
  return button(
    label,
    async () => {
      const effect = h("p", "The statement that is running then fails with SQLSTATE 57014.");
      if (
        await dialog(`Cancel the statement of ${id}?`, [h("pre", text), effect], "Cancel statement")
      ) {
        await execute("SELECT lockstep_cancel(?)", id);
      }
    },
    { disabled: !id || state === "idle" },
  );
}

/**
 * @param {Row | undefined} row
 * @param {string} label
 */
function terminateButton(row, label) {
  const id = row?.connection_id ?? "";
  return button(
    label,
    async () => {
      const effect = h("p", "Its transaction is rolled back, and its locks are released.");
      if (await dialog(`Terminate connection ${id}?`, [h("pre", row?.text), effect], "Terminate")) {
        await execute("SELECT lockstep_terminate(?)", id);
      }
    },
    { class: "danger", disabled: !id },
  );
}
