/** @file Runs and explains the statements that the user types. */
import { NoAnswerError } from "../data/api.js";
import { cancel, explain, ROWS_MAX, runScript, split, userZone } from "../data/database.js";
import { locateError } from "../data/error-range.js";
import {
  addToHistory,
  loadDraft,
  loadHistory,
  mayContainPassword,
  saveDraft,
} from "../data/history.js";
import { toCsv } from "../data/values.js";
import { download, h, input, render } from "../ui/dom.js";
import { Editor, loadEditor } from "../ui/editor.js";
import { count, duration, plural } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { planTree } from "../ui/plan.js";
import { resultGrid } from "../ui/result.js";
import {
  button,
  card,
  dialog,
  editorLink,
  errorNotice,
  notice,
  table,
  utcNotice,
} from "../ui/widgets.js";

/** @import { Result } from "../data/values.js" */
/** @import { Content } from "../ui/dom.js" */

const FIRST_QUERY = "SELECT node_id, role, applied_index FROM lockstep.nodes;";
const EXPLAIN = "EXPLAIN LOCKSTEP ";
const CANCEL_RETRY_MILLIS = 100;
const KEYS = "Ctrl+Enter runs · Ctrl+Space completes · Esc leaves the editor";

/** @type {import("../main.js").Page} */
export async function sqlPage(root, signal, parameters) {
  await loadEditor();
  if (signal.aborted) return;
  const worksheet = new Worksheet(root, parameters.get("q") ?? loadDraft() ?? FIRST_QUERY);
  // A reload should bring back the edited draft, not the text of the link.
  history.replaceState(null, "", "#/sql");
  signal.addEventListener("abort", () => worksheet.close());
}

/** The editor with its buttons, output and history. Runs one request at a time. */
class Worksheet {
  #toolbar = h("div.toolbar");
  #output = h("div");
  #history = h("div");
  #editor;
  #busy = false;
  /** The id of the script that is running, or the empty text. */
  #scriptId = "";

  /**
   * @param {HTMLElement} root
   * @param {string} text
   */
  constructor(root, text) {
    const area = h("div.editor");
    root.append(h("section.card", area, this.#toolbar), this.#output, this.#history);
    this.#editor = new Editor(area, text, {
      onRun: () => this.#show(() => this.#run()),
      onChange: saveDraft,
    });
    this.#renderControls();
  }

  close() {
    this.#editor.destroy();
  }

  #renderControls() {
    const disabled = this.#busy;
    render(
      this.#toolbar,
      button([icon("run"), "Run"], () => this.#show(() => this.#run()), {
        class: "primary",
        disabled,
      }),
      button("Explain", () => this.#show(() => this.#explain()), { disabled }),
      button("Cancel", () => this.#cancel(), { disabled: !this.#scriptId }),
      button("Link", () => showLink(this.#editor.text)),
      h("span.hint", KEYS),
    );
    const entries = loadHistory().map((sql) =>
      h(
        "li",
        button(h("code", sql), () => (this.#editor.text = sql)),
      ),
    );
    render(
      this.#history,
      entries.length > 0 && card({ title: "History" }, h("ul.history", entries)),
    );
  }

  /** @param {() => Promise<Content>} produceOutput */
  async #show(produceOutput) {
    if (this.#busy) return;
    this.#busy = true;
    this.#editor.clearError();
    this.#renderControls();
    this.#output.replaceChildren(h("progress", { "aria-label": "Running" }));
    this.#output.replaceChildren(h("div.stack", await produceOutput().catch(errorNotice)));
    this.#busy = false;
    this.#scriptId = "";
    this.#renderControls();
  }

  async #run() {
    const text = this.#editor.text;
    const { sql, offset } = this.#editor.selection();
    const statements = await split(sql);
    if (statements.length === 0) return notice("warn", "There is no statement to run.");
    addToHistory(sql);
    const { zone, refusedZone } = await userZone();
    this.#scriptId = crypto.getRandomValues(new Uint32Array(4)).join("-");
    this.#renderControls();
    const began = performance.now();
    const { results, error, rolledBack } = await runScript(statements, this.#scriptId, zone).catch(
      reportUnknownOutcome,
    );
    const millis = performance.now() - began;
    const message =
      error && this.#markError(text, offset, statements.slice(0, results.length + 1), error);
    if (/create|alter|drop/i.test(sql)) this.#editor.reloadNames();
    const place =
      statements.length > 1 ? `Statement ${results.length + 1} of ${statements.length}: ` : "";
    return [
      message && notice("bad", place + message),
      refusedZone && utcNotice(refusedZone),
      rolledBack
        ? notice("warn", "The transaction was rolled back, because the run ended before a COMMIT.")
        : results.length > 0 && summary(results, millis, zone),
      ...results.flatMap(({ warnings = [] }) => warnings.map((text) => notice("warn", text))),
      ...results.filter(({ cols }) => cols.length > 0).map(resultCard),
    ];
  }

  /**
   * Underlines an error unless the text has changed, and returns the message with the editor's line.
   * @param {Parameters<typeof locateError>} failure
   */
  #markError(...failure) {
    const { start, end, message } = locateError(...failure);
    if (this.#editor.text.startsWith(failure[0].slice(0, end))) this.#editor.markError(start, end);
    return message;
  }

  /** Cancels the running script. Retries, as the cancel may reach the server before the script. */
  async #cancel() {
    const id = this.#scriptId;
    while (id === this.#scriptId && !(await cancel(id))) {
      await new Promise((resolve) => setTimeout(resolve, CANCEL_RETRY_MILLIS));
    }
  }

  async #explain() {
    const text = this.#editor.text;
    const { sql, offset } = this.#editor.selection();
    const statements = await split(sql);
    if (statements.length !== 1) return notice("warn", "Select one statement to explain.");
    const { rows } = await explain(EXPLAIN + statements[0]);
    const { refused, reason } = Object.fromEntries(rows.map(({ item, value }) => [item, value]));
    if (refused) {
      const message = this.#markError(text, offset, statements, reason, EXPLAIN.length);
      return notice("bad", `${message} (SQLSTATE ${refused})`);
    }
    return h(
      "div.columns",
      card(
        { title: "Query plan" },
        h("div.padded", await planTree(statements[0]).catch(errorNotice)),
      ),
      card(
        { title: "In the cluster" },
        table(
          rows.filter(({ item, value }) => value && item !== "statement"),
          [
            ["Item", ({ item }) => item],
            ["Value", ({ value }) => value, "wide"],
          ],
        ),
      ),
    );
  }
}

/**
 * @param {unknown} error
 * @returns {never}
 */
function reportUnknownOutcome(error) {
  throw error instanceof NoAnswerError
    ? new Error(`${error.message} Writes may or may not have been applied.`)
    : error;
}

/**
 * @param {Result[]} results
 * @param {number} millis
 * @param {string | undefined} zone
 */
function summary(results, millis, zone) {
  const changed = results.reduce((sum, result) => sum + result.affected_row_count, 0);
  const onlyQueries = changed === 0 && results.every(({ cols }) => cols.length > 0);
  const changes = onlyQueries ? "" : `, ${plural(changed, "row")} affected`;
  return notice(
    "good",
    `${plural(results.length, "statement")} ran in ${duration(millis)}${changes}.${zone ? ` Time zone: ${zone}.` : ""}`,
  );
}

/** @param {Result} result */
function resultCard(result) {
  const shown = { ...result, rows: result.rows.slice(0, ROWS_MAX) };
  const cutOff = result.rows.length > ROWS_MAX;
  const exportCsv = () => {
    const url = URL.createObjectURL(new Blob([toCsv(shown)], { type: "text/csv" }));
    download(url, cutOff ? `first-${ROWS_MAX}-rows.csv` : "result.csv");
    URL.revokeObjectURL(url);
  };
  return card(
    {
      title: cutOff ? `The first ${count(ROWS_MAX)} rows` : plural(shown.rows.length, "row"),
      hint: cutOff
        ? "The result has more rows. 'lockstep sql --format csv' exports all of them."
        : "",
      actions: button([icon("download"), "Export CSV"], exportCsv),
    },
    resultGrid(shown),
  );
}

/** @param {string} sql */
function showLink(sql) {
  const field = input({
    value: new URL(editorLink(sql), location.href).href,
    readonly: true,
    autofocus: true,
    "aria-label": "Link",
  });
  field.onfocus = () => field.select();
  return dialog("Link to this text", [
    h("p", "The link fills the editor. It does not run the statements."),
    field,
    mayContainPassword(sql) &&
      notice("warn", "The text may contain a password, and so may the link."),
  ]);
}
