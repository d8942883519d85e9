/** @file The cluster's problems, as `lockstep status` lists them. */
import { h } from "./dom.js";
import { icon } from "./icons.js";
import { badge, card, manualLink, table } from "./widgets.js";

const TONES = /** @type {const} */ ({ critical: "bad", warning: "warn", notice: "plain" });

/** @param {import("../data/cluster.js").Problem[]} problems */
export function problemCard(problems) {
  return card(
    { title: "Problems" },
    table(problems, [
      ["Severity", ({ severity }) => badge(severity, TONES[severity])],
      ["Kind", ({ kind }) => h("code", kind)],
      ["Node", ({ node }) => node ?? ""],
      ["Database", ({ database }) => database ?? ""],
      [
        "Cause and next step",
        ({ cause, nextStep }) => h("div", h("p", cause), h("p.hint", nextStep)),
        "wide",
      ],
      [
        "",
        ({ runbook }) => h("a.button", { href: manualLink(runbook) }, icon("manual"), "Runbook"),
      ],
    ]),
  );
}
