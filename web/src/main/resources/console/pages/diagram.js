/** @file A diagram of the tables and their foreign keys: of all, of a schema, or around one table. */
import { keyOf, listSchemas, loadTablesAndKeys, splitName } from "../data/catalog.js";
import { shownName } from "../data/database.js";
import { h } from "../ui/dom.js";
import { plural } from "../ui/format.js";
import { schemaColor, tableDiagram } from "../ui/table-diagram.js";
import { button, card, placeholder } from "../ui/widgets.js";

/** @import { Table } from "../data/catalog.js" */

const ZOOM_STEP = 1.25;
const ZOOM_MAX = 2;
const ZOOM_MIN = 0.1;

/** A diagram opens no smaller than this, so that its names can be read. */
const FIRST_ZOOM_MIN = 0.7;

/** @type {import("../main.js").Page} */
export async function diagramPage(root, _signal, parameters) {
  root.append(placeholder("Loading…"));
  const [schemas, all] = await Promise.all([listSchemas(), loadTablesAndKeys()]);
  const [schema, table] = [parameters.get("schema"), parameters.get("table")];
  /** @param {Table} candidate */
  const isChosen = ({ name }) =>
    table
      ? keyOf(name) === keyOf(table)
      : !schema || keyOf(splitName(name).schema) === keyOf(schema);
  const keys = all.keys.filter(({ child, parent }) => isChosen(child) || isChosen(parent));
  const neighbours = new Set(keys.flatMap(({ child, parent }) => [child, parent]));
  const tables = all.tables.filter((each) => isChosen(each) || neighbours.has(each));
  const subject = table ? shownName(table) : schema;
  const { element, width, height } = tableDiagram(tables, keys, schemas);
  const viewport = h("div.viewport", { tabindex: 0 }, element);

  let zoom = 1;
  /** @param {number} wanted */
  function setZoom(wanted) {
    zoom = Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, wanted));
    element.setAttribute("width", String(Math.floor(width * zoom)));
  }
  const fittingWidth = () => Math.min(1, viewport.clientWidth / width);

  root.replaceChildren(
    card(
      {
        title: subject ? `${subject} and its neighbours` : "All tables",
        hint: `${plural(tables.length, "table")}, ${plural(keys.length, "foreign key")}`,
        actions: [
          schemaChoices(schemas, table ? undefined : schema),
          button("−", () => setZoom(zoom / ZOOM_STEP), { "aria-label": "Zoom out" }),
          button("+", () => setZoom(zoom * ZOOM_STEP), { "aria-label": "Zoom in" }),
          button("Fit", () => setZoom(Math.min(fittingWidth(), viewport.clientHeight / height))),
        ],
      },
      tables.length > 0 ? viewport : placeholder("There are no tables."),
    ),
  );
  setZoom(Math.max(FIRST_ZOOM_MIN, fittingWidth()));
}

/**
 * The links to each schema's diagram, which also explain the colours.
 * @param {string[]} schemas
 * @param {string | null | undefined} chosen null for all tables
 */
function schemaChoices(schemas, chosen) {
  return h(
    "nav.schema-choices",
    { "aria-label": "Schemas" },
    h("a", { href: "#/diagram", "aria-current": chosen === null }, "All tables"),
    schemas.length > 1 &&
      schemas.map((schema) =>
        h(
          `a.swatch.${schemaColor(schema, schemas)}`,
          {
            href: `#/diagram?${new URLSearchParams({ schema })}`,
            "aria-current": schema === chosen,
          },
          schema,
        ),
      ),
  );
}
