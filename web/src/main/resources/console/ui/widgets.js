/** @file The building blocks of all pages. */
import { poll } from "../data/poll.js";
import { h, render } from "./dom.js";
import { icon } from "./icons.js";

/** @import { Attributes, Content } from "./dom.js" */
/** @typedef {"good" | "warn" | "bad" | "accent" | "plain"} Tone */

const REFRESH_MILLIS = 2000;

/**
 * @param {{ title: string, hint?: string, actions?: Content }} header
 * @param {...Content} content
 */
export function card({ title, hint, actions }, ...content) {
  return h(
    "section.card",
    { "aria-label": title },
    h("header", h("div", h("h2", title), hint && h("p.hint", hint)), h("div.actions", actions)),
    ...content,
  );
}

/**
 * A row of large figures.
 * @param {...[label: string, value: string, detail: string]} items
 */
export function figures(...items) {
  return h(
    "dl.figures",
    items.map(([label, value, detail]) =>
      h("div.card", h("dt", label), h("dd.value", value), h("dd.hint", detail)),
    ),
  );
}

/**
 * @param {string} text
 * @param {Tone} tone
 */
export function badge(text, tone = "plain") {
  return h(`span.badge.${tone}`, text);
}

/**
 * @param {"good" | "warn" | "bad"} tone
 * @param {string} text
 */
export function notice(tone, text) {
  return h(
    `div.notice.${tone}`,
    { role: tone === "good" ? "status" : "alert" },
    icon(tone === "good" ? "check" : "alert"),
    h("p", text),
  );
}

/** @param {string} refusedZone the browser's */
export function utcNotice(refusedZone) {
  return notice(
    "warn",
    `Times are in UTC here, not in ${refusedZone}, because this database may hold timestamps that ` +
      "were stored in UTC. Once they are local times, an administrator can confirm that with " +
      "ALTER DATABASE SET timestamps = local.",
  );
}

/** @param {unknown} error */
export function errorNotice(error) {
  return notice("bad", error instanceof Error ? error.message : String(error));
}

/** @param {string} text says why there is nothing to show */
export function placeholder(text) {
  return h("p.placeholder", text);
}

/**
 * A button. If its action fails, a dialog shows the error.
 * @param {Content} label
 * @param {() => unknown} action
 * @param {Attributes} attributes
 */
export function button(label, action, attributes = {}) {
  const onclick = async () => {
    try {
      await action();
    } catch (error) {
      await dialog("The action failed", errorNotice(error));
    }
  };
  return h("button", { type: "button", onclick, ...attributes }, label);
}

/**
 * Opens a modal dialog.
 * @param {string} title
 * @param {Content} content
 * @param {string} [confirmation] the label of a button that confirms
 * @returns {Promise<boolean>} whether the user has confirmed
 */
export function dialog(title, content, confirmation) {
  const element = document.createElement("dialog");
  element.ariaLabel = title;
  element.append(
    h(
      "div.stack",
      h("h2", title),
      content,
      h(
        "div.actions",
        button("Close", () => element.close(), { autofocus: true }),
        confirmation && button(confirmation, () => element.close("yes"), { class: "primary" }),
      ),
    ),
  );
  document.body.append(element);
  element.showModal();
  return new Promise((resolve) => {
    element.onclose = () => {
      element.remove();
      resolve(element.returnValue === "yes");
    };
  });
}

/**
 * @template Row
 * @param {Row[]} rows
 * @param {[heading: Content, cell: (row: Row) => Content, style?: "number" | "wide"][]} columns
 * @param {string} whenEmpty
 */
export function table(rows, columns, whenEmpty = "None.") {
  if (rows.length === 0) return placeholder(whenEmpty);
  const headings = columns.map(([heading, , style]) =>
    h("th", { scope: "col", class: style }, heading),
  );
  const lines = rows.map((row) =>
    h(
      "tr",
      columns.map(([, cell, style]) => h("td", { class: style }, cell(row))),
    ),
  );
  return h("div.scroll", h("table", h("thead", h("tr", headings)), h("tbody", lines)));
}

/**
 * Keeps an element up to date until the user leaves the page.
 * @param {HTMLElement} root
 * @param {AbortSignal} signal
 * @param {() => Promise<Content>} load
 * @returns {() => Promise<void>} refreshes at once
 */
export function liveView(root, signal, load) {
  let latest = 0;
  const refresh = async () => {
    const number = ++latest;
    const content = await load().catch(errorNotice);
    if (number === latest) render(root, content);
  };
  render(root, placeholder("Loading…"));
  poll(refresh, REFRESH_MILLIS, signal);
  return refresh;
}

/**
 * A link that fills the SQL editor. Following a link never runs a statement.
 * @param {string} sql
 */
export function editorLink(sql) {
  return `#/sql?${new URLSearchParams({ q: sql })}`;
}

/**
 * A link to the Schema page.
 * @param {"table" | "type" | "routine"} group
 * @param {string} name the stored name
 */
export function schemaLink(group, name) {
  return `#/schema?${new URLSearchParams({ [group]: name })}`;
}

/** @param {string} target such as `docs/operations/NODES.md#add-a-node` */
export function manualLink(target) {
  const [page, heading] = target.split("#");
  return `#/manual?${new URLSearchParams({ page, ...(heading && { heading }) })}`;
}
