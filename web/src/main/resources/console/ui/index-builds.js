/** @file The progress of `CREATE INDEX CONCURRENTLY`. */
import { h } from "./dom.js";
import { plural } from "./format.js";
import { badge, card, table } from "./widgets.js";

/** @typedef {ReturnType<typeof import("../data/cluster.js").indexBuilds>} Builds */

/**
 * A short form for the top of every page.
 * @param {Builds} builds
 */
export function indexBuildBadge(builds) {
  if (builds.length === 0) return null;
  const text =
    builds.length === 1
      ? `Building an index: ${builds[0].percent} %`
      : `Building ${builds.length} indexes`;
  return h("a", { href: "#/activity" }, badge(text, "accent"));
}

/** @param {Builds} builds */
export function indexBuildCard(builds) {
  if (builds.length === 0) return null;
  return card(
    { title: "Index builds", hint: "Writes go on. To stop a build, cancel its statement below." },
    table(builds, [
      ["Index", ({ name }) => h("b", name)],
      [
        "Rows copied",
        ({ name, percent }) =>
          h(
            "div.actions",
            h("progress.bar.long", { max: 100, value: percent, "aria-label": name }),
            `${percent}\u00a0%`,
          ),
        "wide",
      ],
      [
        "Phase",
        ({ percent, backlog }) =>
          percent < 100 ? "copying rows" : `catching up with ${plural(backlog, "changed row")}`,
      ],
    ]),
  );
}
