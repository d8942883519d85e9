/**
 * @file Lays out boxes and the lines between them in columns, by Sugiyama's method. A box stands to
 * the right of those that it points to, and no line passes behind a box.
 */

/** @typedef {{ x: number, y: number }} Point */

/**
 * A line between two boxes, which are given by their indexes. Each end has its distance from the
 * top of its box.
 * @typedef {{ from: number, fromY: number, to: number, toY: number }} Edge
 */

/**
 * A box, or the place where a line passes a column.
 * @typedef {object} Vertex
 * @property {number} column
 * @property {number} height
 * @property {number} y
 * @property {{ other: Vertex, shift: number }[]} links a line is level if `y = other.y + shift`
 */

export const COLUMN_GAP = 64;
const BOX_GAP = 24;
const LINE_GAP = 12;
const SWEEPS = 8;

/** Boxes without lines fill at least this many columns. */
const GRID_COLUMNS_MIN = 4;

/**
 * @param {number} width of every box
 * @param {number[]} heights of the boxes
 * @param {Edge[]} edges
 * @returns {{ corners: Point[], routes: Point[][], width: number, height: number }} the top left
 *   corner of each box. A route runs from `from` to `to`; its first segment and every second one
 *   lie between columns. That of a box to itself has two points on the box's right side.
 */
export function layOut(width, heights, edges) {
  const pitch = width + COLUMN_GAP;
  const columnOf = assignColumns(heights.length, edges);
  /** @type {Vertex[]} */
  const boxes = heights.map((height, i) => ({ column: columnOf[i], height, y: 0, links: [] }));
  const chains = edges.map((edge) => chainOf(edge, boxes));
  const linked = [...new Set(chains.flat().map(({ vertex }) => vertex))].filter(isLinked);
  const columns = Array.from(
    { length: Math.max(0, ...linked.map(({ column }) => column + 1)) },
    (_, i) => linked.filter(({ column }) => column === i),
  );
  arrange(columns);
  fillGrid(
    boxes.filter((box) => !isLinked(box)),
    Math.max(GRID_COLUMNS_MIN, columns.length),
    linked.length > 0 ? bottomOf(linked) + 2 * BOX_GAP : 0,
  );
  const routes = chains.map((chain) => {
    const direction = chain[0].vertex.column > chain[1].vertex.column ? [1, 0] : [0, 1];
    const isLoop = chain[0].vertex === chain[1].vertex;
    return chain
      .flatMap(({ vertex, offset }) =>
        direction.map((side) => ({
          x: vertex.column * pitch + (isLoop ? 1 : side) * width,
          y: vertex.y + offset,
        })),
      )
      .slice(1, -1);
  });
  return {
    corners: boxes.map(({ column, y }) => ({ x: column * pitch, y })),
    routes,
    width: Math.max(0, ...boxes.map(({ column }) => column * pitch + width)),
    height: bottomOf([...boxes, ...linked]),
  };
}

/**
 * Gives each box the length of its longest path. An edge that closes a cycle does not count.
 * @param {number} count
 * @param {Edge[]} edges
 */
function assignColumns(count, edges) {
  /** @type {number[]} -1 while the box is being visited */
  const columns = [];
  /** @type {(box: number) => number} */
  const visit = (box) => {
    if (columns[box] === undefined) {
      columns[box] = -1;
      const targets = edges.filter(({ from }) => from === box);
      columns[box] = Math.max(0, ...targets.map(({ to }) => visit(to) + 1));
    }
    return columns[box];
  };
  for (let box = 0; box < count; box++) visit(box);
  return columns;
}

/**
 * Returns an edge's vertices, with a new one for each column between its boxes, and links them.
 * @param {Edge} edge
 * @param {Vertex[]} boxes
 */
function chainOf({ from, fromY, to, toY }, boxes) {
  const step = Math.sign(boxes[to].column - boxes[from].column);
  const chain = [{ vertex: boxes[from], offset: fromY }];
  for (let column = boxes[from].column + step; column !== boxes[to].column; column += step) {
    chain.push({ vertex: { column, height: 0, y: 0, links: [] }, offset: 0 });
  }
  chain.push({ vertex: boxes[to], offset: toY });
  for (let i = 1; i < chain.length && from !== to; i++) {
    const [a, b] = [chain[i - 1], chain[i]];
    a.vertex.links.push({ other: b.vertex, shift: b.offset - a.offset });
    b.vertex.links.push({ other: a.vertex, shift: a.offset - b.offset });
  }
  return chain;
}

/**
 * Sweeps back and forth, and moves each vertex towards the mean of its neighbours in the column
 * that was placed before.
 * @param {Vertex[][]} columns
 */
function arrange(columns) {
  columns.forEach((column) => stack(column, () => 0));
  for (let sweep = 0; sweep <= SWEEPS; sweep++) {
    const direction = sweep % 2 === 0 ? 1 : -1;
    for (const column of direction > 0 ? columns : columns.toReversed()) {
      stack(column, (vertex) => {
        const placed = vertex.links.filter(
          ({ other }) => other.column === vertex.column - direction,
        );
        const links = placed.length > 0 ? placed : vertex.links;
        return links.reduce((sum, { other, shift }) => sum + other.y + shift, 0) / links.length;
      });
    }
  }
  const top = Math.min(...columns.flat().map(({ y }) => y));
  columns.flat().forEach((vertex) => (vertex.y = Math.round(vertex.y - top)));
}

/**
 * Places the vertices of a column as near to their wishes as they can be without overlapping.
 * Neighbours that would overlap form a run, which moves as one (pool adjacent violators).
 * @param {Vertex[]} column
 * @param {(vertex: Vertex) => number} wish
 */
function stack(column, wish) {
  column.forEach((vertex) => (vertex.y = wish(vertex)));
  column.sort((a, b) => a.y + a.height / 2 - (b.y + b.height / 2));
  /** @type {number[]} where each vertex would be if the column were tightly packed from 0 */
  const packed = [];
  /** @type {{ first: number, count: number, shift: number }[]} */
  const runs = [];
  for (const [i, vertex] of column.entries()) {
    const above = column[i - 1];
    const gap = above?.height && vertex.height ? BOX_GAP : LINE_GAP;
    packed.push(above ? packed[i - 1] + above.height + gap : 0);
    let run = { first: i, count: 1, shift: vertex.y - packed[i] };
    for (let last; (last = runs.at(-1)) && last.shift > run.shift; runs.pop()) {
      const count = last.count + run.count;
      const shift = (last.shift * last.count + run.shift * run.count) / count;
      run = { first: last.first, count, shift };
    }
    runs.push(run);
  }
  for (const { first, count, shift } of runs) {
    for (let i = first; i < first + count; i++) column[i].y = packed[i] + shift;
  }
}

/**
 * Puts each box into the column that is shortest so far.
 * @param {Vertex[]} boxes
 * @param {number} columns
 * @param {number} top
 */
function fillGrid(boxes, columns, top) {
  const ends = Array(columns).fill(top);
  for (const box of boxes) {
    box.y = Math.min(...ends);
    box.column = ends.indexOf(box.y);
    ends[box.column] += box.height + BOX_GAP;
  }
}

/** @param {Vertex} vertex */
function isLinked({ links }) {
  return links.length > 0;
}

/** @param {Vertex[]} vertices */
function bottomOf(vertices) {
  return Math.max(0, ...vertices.map(({ y, height }) => y + height));
}
