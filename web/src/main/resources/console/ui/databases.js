/** @file The selector and the list of the cluster's databases. */
import { switchDatabase } from "../data/api.js";
import { leadingStatus, onCluster } from "../data/cluster.js";
import { h, select } from "./dom.js";
import { bytes } from "./format.js";
import { badge, button, card, table } from "./widgets.js";

/**
 * Returns an element that has a selector while the cluster has several databases.
 * @param {string} current
 */
export function databaseSelector(current) {
  const root = h("div", { hidden: true });
  let shown = "";
  onCluster(({ report }) => {
    const names = report && leadingStatus(report)["database.names"];
    if (!names || names === shown) return;
    shown = names;
    const choice = select(names.split(" "), { "aria-label": "Database" });
    choice.value = current;
    choice.addEventListener("change", () => switchDatabase(choice.value));
    root.replaceChildren(choice);
    root.hidden = names === current;
  });
  return root;
}

/** @param {import("../data/cluster.js").Database[]} databases */
export function databaseCard(databases) {
  return card(
    { title: "Databases" },
    table(databases, [
      ["Database", ({ name }) => button(name, () => switchDatabase(name), { class: "link" })],
      ["State", ({ state }) => badge(state, state === "ready" ? "good" : "warn")],
      ["Leader", ({ leader }) => leader ?? "none"],
      ["Nodes", ({ nodes }) => nodes.join(", ")],
      ["Size", ({ sizeBytes }) => bytes(sizeBytes ?? undefined), "number"],
    ]),
  );
}
