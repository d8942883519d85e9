/** @file The Schema page's cards for an enum or a domain. */
import { listColumnTypes, listTypeRules } from "../data/catalog.js";
import { shownName, shownSql } from "../data/database.js";
import { h } from "./dom.js";
import { plural } from "./format.js";
import { card, schemaLink, table } from "./widgets.js";

/** @import { Row } from "../data/database.js" */

/** @param {Row} type */
export async function typeCard(type) {
  const rules = await listTypeRules(type);
  const title = shownName(type.name);
  if (type.kind === "enum") {
    return card(
      { title, hint: `An enum with ${plural(rules.length, "label")}` },
      table(
        [...rules.entries()],
        [
          ["Order", ([index]) => index + 1, "number"],
          ["Label", ([, label]) => h("code", label), "wide"],
        ],
      ),
    );
  }
  const properties = [
    ["Base type", type.base],
    ["Default", type.initial],
    ["Constraint", type.notnull === "1" ? "NOT NULL" : ""],
    ...rules.map((check) => ["Constraint", check]),
  ];
  return card(
    { title, hint: "A domain" },
    table(
      properties.filter(([, value]) => value),
      [
        ["Property", ([name]) => name],
        ["Value", ([, value]) => h("code", shownSql(value)), "wide"],
      ],
    ),
  );
}

/** @param {Row} type */
export async function typeUsesCard({ name }) {
  const uses = (await listColumnTypes()).filter(({ type }) => type === name);
  return card(
    { title: "Used by" },
    table(
      uses,
      [
        ["Table", (use) => h("a", { href: schemaLink("table", use.table) }, shownName(use.table))],
        ["Column", (use) => h("b", use.column)],
        ["Type", (use) => h("code", use.text), "wide"],
      ],
      "No column has this type.",
    ),
  );
}
