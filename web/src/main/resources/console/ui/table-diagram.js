/** @file Draws tables as boxes, and their foreign keys as arrows. */
import { keyOf, splitName } from "../data/catalog.js";
import { shownName } from "../data/database.js";
import { COLUMN_GAP, layOut } from "../data/graph-layout.js";
import { svg } from "./dom.js";
import { plural } from "./format.js";
import { schemaLink } from "./widgets.js";

/** @import { ForeignKey, Table } from "../data/catalog.js" */
/** @import { Point } from "../data/graph-layout.js" */

const WIDTH = 216;
const HEADER_HEIGHT = 32;
const ROW_HEIGHT = 22;
const PADDING = 4;
const MARGIN = COLUMN_GAP / 2;

/** How many characters fit into a box. Its fonts are monospaced. */
const TITLE_CHARACTERS = 26;
const ROW_CHARACTERS = 26;

/** A wider table shows its keys, and as many other columns as fit. */
const ROWS_MAX = 12;

/** The number of colours in diagram.css. */
const SCHEMA_COLORS = 5;

/**
 * @param {Table[]} tables
 * @param {ForeignKey[]} keys between these tables
 * @param {string[]} schemas all of the database, whose order decides the colours
 */
export function tableDiagram(tables, keys, schemas) {
  const boxes = tables.map((table) => boxOf(table, keys));
  /** @type {(table: Table, column: string) => number} */
  const middleOfRow = (table, column) =>
    rowY(boxes[tables.indexOf(table)].rows.findIndex(({ name }) => keyOf(name) === keyOf(column)));
  const { corners, routes, width, height } = layOut(
    WIDTH,
    boxes.map((box) => box.height),
    keys.map(({ child, childColumns, parent, parentColumns }) => ({
      from: tables.indexOf(child),
      fromY: middleOfRow(child, childColumns[0]),
      to: tables.indexOf(parent),
      toY: middleOfRow(parent, parentColumns[0]),
    })),
  );
  const arrows = keys.map((key, i) => arrow(key, routes[i]));
  /** @param {Table} [table] */
  const highlight = (table) =>
    keys.forEach(({ child, parent }, i) =>
      arrows[i].classList.toggle("highlighted", child === table || parent === table),
    );
  const links = boxes.map((box, i) =>
    svg(
      `a.table.${schemaColor(splitName(box.table.name).schema, schemas)}`,
      {
        href: schemaLink("table", box.table.name),
        "aria-label": shownName(box.table.name),
        onpointerenter: () => highlight(box.table),
        onfocus: () => highlight(box.table),
        onpointerleave: () => highlight(),
        onblur: () => highlight(),
      },
      svg("g", { transform: `translate(${corners[i].x} ${corners[i].y})` }, drawBox(box)),
    ),
  );
  const size = { width: width + 2 * MARGIN, height: height + 2 * MARGIN };
  const viewBox = `${-MARGIN} ${-MARGIN} ${size.width} ${size.height}`;
  return { element: svg("svg.diagram", { viewBox }, links, arrows), ...size };
}

/**
 * Returns the CSS class that sets a schema's colour.
 * @param {string} schema
 * @param {string[]} schemas
 */
export function schemaColor(schema, schemas) {
  return `schema-${Math.max(0, schemas.map(keyOf).indexOf(keyOf(schema))) % SCHEMA_COLORS}`;
}

/**
 * @param {Table} table
 * @param {ForeignKey[]} keys
 */
function boxOf(table, keys) {
  const referring = keys.flatMap((key) => (key.child === table ? key.childColumns : [])).map(keyOf);
  const referred = keys
    .flatMap((key) => (key.parent === table ? key.parentColumns : []))
    .map(keyOf);
  const columns = table.columns.map((column) => {
    const isForeign = referring.includes(keyOf(column.name));
    const isKey = column.isPrimary || isForeign || referred.includes(keyOf(column.name));
    return { ...column, isForeign, isKey };
  });
  let room = ROWS_MAX - columns.filter(({ isKey }) => isKey).length;
  const rows = columns.filter(({ isKey }) => isKey || room-- > 0);
  const hidden = columns.length - rows.length;
  const height = HEADER_HEIGHT + 2 * PADDING + (rows.length + Math.sign(hidden)) * ROW_HEIGHT;
  return { table, rows, hidden, height };
}

/** @param {ReturnType<typeof boxOf>} box */
function drawBox({ table, rows, hidden, height }) {
  const title = shownName(table.name);
  return [
    svg("rect.body", { width: WIDTH, height, rx: 8 }),
    svg("path.header", {
      d: `M0 ${HEADER_HEIGHT}V8q0-8 8-8H${WIDTH - 8}q8 0 8 8V${HEADER_HEIGHT}z`,
    }),
    svg("rect.frame", { width: WIDTH, height, rx: 8 }),
    svg(
      "text.title",
      { x: 10, y: HEADER_HEIGHT / 2 },
      svg("title", title),
      clip(title, TITLE_CHARACTERS),
    ),
    ...rows.map(({ name, type, isPrimary, isForeign }, i) => {
      const typeText = clip(shownName(type), Math.max(8, ROW_CHARACTERS - name.length - 1));
      const y = rowY(i);
      return svg(
        "g",
        svg("title", `${name} ${shownName(type)}`),
        (isPrimary || isForeign) &&
          svg("text.mark", { x: 10, y, class: isPrimary && "primary" }, isPrimary ? "PK" : "FK"),
        svg("text", { x: 28, y }, clip(name, ROW_CHARACTERS - typeText.length - 1)),
        svg("text.type", { x: WIDTH - 10, y }, typeText),
      );
    }),
    hidden > 0 && svg("text.more", { x: 28, y: rowY(rows.length) }, plural(hidden, "more column")),
  ];
}

/**
 * @param {ForeignKey} key
 * @param {Point[]} route
 */
function arrow({ child, childColumns, parent, parentColumns }, route) {
  const [start, end] = [route[0], route[route.length - 1]];
  const segments = route.slice(1).map(({ x, y }, i) => {
    const bend = child === parent ? x + MARGIN : (route[i].x + x) / 2;
    return i % 2 === 0 ? `C${bend} ${route[i].y} ${bend} ${y} ${x} ${y}` : `H${x}`;
  });
  const back = start.x < end.x ? -7 : 7;
  const label =
    `${shownName(child.name)} (${childColumns.join(", ")}) → ` +
    `${shownName(parent.name)} (${parentColumns.join(", ")})`;
  return svg(
    "g.key",
    { role: "img", "aria-label": label },
    svg("title", label),
    svg("path.line", { d: `M${start.x} ${start.y}${segments.join("")}` }),
    svg("circle", { cx: start.x, cy: start.y, r: 3 }),
    svg("path", { d: `M${end.x} ${end.y}l${back} -4v8z` }),
  );
}

/** @param {number} row */
function rowY(row) {
  return HEADER_HEIGHT + PADDING + (row + 0.5) * ROW_HEIGHT;
}

/**
 * @param {string} text
 * @param {number} length
 */
function clip(text, length) {
  const characters = [...text];
  return characters.length > length ? `${characters.slice(0, length - 1).join("")}…` : text;
}
