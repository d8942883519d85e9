/** @file The change feeds, and the changes of one feed as they are committed. */
import { query, shownName } from "../data/database.js";
import { followFeed, positionBeforeLast } from "../data/feed.js";
import { h, render } from "../ui/dom.js";
import { bytes, count, duration } from "../ui/format.js";
import {
  badge,
  button,
  card,
  editorLink,
  errorNotice,
  liveView,
  placeholder,
  table,
} from "../ui/widgets.js";

/** @import { Row } from "../data/database.js" */
/** @import { Change } from "../data/feed.js" */

const CHANGES_MAX = 100;
const VALUE_LENGTH_MAX = 200;
const REDRAW_MILLIS = 100;
const LIST_FEEDS = "SELECT * FROM lockstep.feeds ORDER BY name COLLATE NOCASE";
const TONES = /** @type {const} */ ({
  insert: "good",
  update: "accent",
  delete: "bad",
  truncate: "warn",
  schema: "plain",
});

/** @type {import("../main.js").Page} */
export async function feedsPage(root, signal, parameters) {
  root.append(placeholder("Loading…"));
  const chosen = parameters.get("feed") ?? (await query(LIST_FEEDS))[0]?.name;
  const list = h("div");
  root.replaceChildren(list);
  liveView(list, signal, async () => feedsCard(await query(LIST_FEEDS)));
  if (chosen) showChanges(root.appendChild(h("div.stack")), chosen, signal);
}

/** @param {Row[]} feeds */
function feedsCard(feeds) {
  const href = editorLink("CREATE FEED everything ON ALL TABLES KEEP 1 DAY;");
  return card(
    { title: "All feeds", actions: h("a.button", { href }, "Create a feed") },
    table(
      feeds,
      [
        [
          "Name",
          ({ name }) =>
            h("a", { href: `#/feeds?${new URLSearchParams({ feed: name })}` }, shownName(name)),
        ],
        [
          "Tables",
          (feed) =>
            feed.all_tables === "1"
              ? badge("all tables")
              : JSON.parse(feed.tables).map(shownName).join(", "),
          "wide",
        ],
        ["Kept for", (feed) => duration(1000 * Number(feed.keep_seconds)), "number"],
        ["Changes", (feed) => count(feed.changes), "number"],
        ["Size", (feed) => bytes(feed.size_bytes), "number"],
      ],
      "The database has no feeds yet. A feed records every change of its tables.",
    ),
  );
}

/**
 * @param {HTMLElement} root
 * @param {string} feed
 * @param {AbortSignal} signal
 */
async function showChanges(root, feed, signal) {
  /** @type {Change[]} */
  const latest = [];
  /** @type {Change[] | null} what is shown while the user has paused */
  let frozen = null;
  let connected = false;
  let redraw = 0;

  function draw() {
    const state = connected ? badge("Live", "good") : badge("Connecting…", "warn");
    const actions = [
      frozen ? badge("Paused") : state,
      button(frozen ? "Resume" : "Pause", togglePause),
    ];
    const hint = `The last ${CHANGES_MAX} changes, newest first`;
    render(root, card({ title: feed, hint, actions }, changesTable(frozen ?? latest)));
  }
  function togglePause() {
    frozen = frozen ? null : [...latest];
    draw();
  }

  draw();
  try {
    await followFeed(feed, await positionBeforeLast(feed, CHANGES_MAX), signal, {
      onChange(change) {
        latest.unshift(change);
        latest.splice(CHANGES_MAX);
        redraw ||= setTimeout(() => {
          redraw = 0;
          draw();
        }, REDRAW_MILLIS);
      },
      onConnected(now) {
        connected = now;
        draw();
      },
    });
  } catch (error) {
    clearTimeout(redraw);
    render(root, errorNotice(error));
  }
}

/** @param {Change[]} changes */
function changesTable(changes) {
  return table(
    changes,
    [
      ["Position", (change) => h("code.hint", change.position)],
      [
        "Time",
        ({ time }) => h("time", { title: time }, new Date(time).toLocaleTimeString("en-GB")),
      ],
      ["Operation", (change) => badge(change.op, TONES[change.op])],
      ["Table", (change) => change.table_name],
      ["Row", rowCell, "wide"],
    ],
    "No changes yet. They appear here as they are committed.",
  );
}

/**
 * Shows a row's values, and the old values that an update has replaced.
 * @param {Change} change
 */
function rowCell({ op, old_row: before, new_row: after }) {
  /** @type {string[][]} */
  const fields =
    op === "schema"
      ? after?.columns.map((/** @type {Row} */ { name, type }) => [name, type])
      : Object.entries(after ?? before ?? {}).map(([name, value]) => [name, literal(value)]);
  return h(
    "div.changed-row",
    fields.map(([name, text]) => {
      const old = op === "update" ? literal(before?.[name]) : text;
      const value = old === text ? clip(text) : [h("del", clip(old)), " ", h("ins", clip(text))];
      return h("code", h("span.hint", name), " ", value);
    }),
  );
}

/** @param {any} value of a changed row */
function literal(value) {
  if (value === null) return "NULL";
  if (typeof value === "string") return `'${value.replaceAll("'", "''")}'`;
  if (value.omitted) return `(${bytes(value.omitted.digits)} omitted)`;
  return value.digits ?? `x'${value.hex}'`;
}

/** @param {string} text */
function clip(text) {
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}
