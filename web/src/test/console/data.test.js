/** @file The console's computations, without a browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkpointsOf } from "../../main/resources/console/data/checkpoints.js";
import { commentsOf, withoutTypeChecks } from "../../main/resources/console/data/definitions.js";
import { locateError } from "../../main/resources/console/data/error-range.js";
import { readEvents } from "../../main/resources/console/data/feed.js";
import { layOut } from "../../main/resources/console/data/graph-layout.js";
import { sampleBetween } from "../../main/resources/console/data/samples.js";
import { jdbcUrl } from "../../main/resources/console/data/setup.js";
import { Timeline } from "../../main/resources/console/data/timeline.js";
import { displayText, toCsv } from "../../main/resources/console/data/values.js";
import { progress } from "../../main/resources/console/ui/format.js";

test("events may be split anywhere, and an incomplete event is dropped", async () => {
  const bytes = new TextEncoder().encode(':\n\nid: 1\ndata: "ä: \u2028"\n\nid: 2\ndata: "');
  const body = new ReadableStream({
    start(stream) {
      bytes.forEach((byte) => stream.enqueue(Uint8Array.of(byte)));
      stream.close();
    },
  });
  const events = [];
  for await (const event of readEvents(body)) events.push(event);
  assert.deepEqual(events, [{ id: "1", data: '"ä: \u2028"' }]);
});

test("CSV keeps NULL apart from the empty text, and guards against formulas", () => {
  const texts = ["", "=1+1", "-1.5", 'a "b"', "x;=1"].map((value) => ({ type: "text", value }));
  const rows = [{ type: "null" }, ...texts].map((value) => [value]);
  assert.deepEqual(toCsv({ cols: [{ name: "@a" }], rows }).split("\r\n"), [
    "\uFEFF'@a",
    "",
    '""',
    "'=1+1",
    "-1.5",
    '"a ""b"""',
    '"x;=1"',
    "",
  ]);
});

test("decimals are padded to their scale, but never rounded", () => {
  const shown = [2, 2.5, 2.555, 1e21].map((value) =>
    displayText({ type: "float", value }, "DECIMAL(10, 2)"),
  );
  assert.deepEqual(shown, ["2.00", "2.50", "2.555", "1e+21"]);
});

test("a definition loses the generated type checks, and nothing else", () => {
  const generated = ` CHECK (/* lockstep VARCHAR(9) */ length("a)") <= 9)`;
  const own = " CHECK (1) DEFAULT ' CHECK (/* lockstep '";
  assert.equal(withoutTypeChecks(`("a)" VARCHAR(9)${generated}${own})`), `("a)" VARCHAR(9)${own})`);
});

test("comments are found in tables and views, but not in texts", () => {
  const expected = { table: "all", columns: new Map([['a"b', "it's (one"]]) };
  for (const sql of [
    `CREATE TABLE t ( /* COMMENT all */"a""b" /* COMMENT it's (one */, c DEFAULT '/* COMMENT x */')`,
    `CREATE VIEW v /* COMMENT all */ /* COLUMN "a""b" COMMENT it's (one */ AS SELECT (1) "a""b"`,
  ]) {
    assert.deepEqual(commentsOf(sql), expected);
  }
});

test("an error is marked in the statement that failed", () => {
  const script = "SELECT x; SELECT x; SELECT y, y";
  const statements = script.split("; ");
  const range = (count, message) => {
    const { start, end } = locateError(script, 0, statements.slice(0, count), message);
    return [start, end];
  };
  assert.deepEqual(range(2, "no such column: x (SQLSTATE 42703)"), [17, 18]);
  assert.deepEqual(range(3, "no such column: y"), [20, 31]);
});

test("an error's line and column are those of the editor", () => {
  const text = "SELECT y, y;\r\n  SELECT y, y;\nSELECT 1 +";
  const message = 'no such column: y (at "y", line 1, column 11, offset 10; did you mean x?)';
  const expected = {
    start: 26,
    end: 27,
    message: 'no such column: y (at "y", line 2, column 13; did you mean x?)',
  };
  assert.deepEqual(locateError(text, 0, ["SELECT y, y", "SELECT y, y"], message), expected);
  assert.deepEqual(locateError(text, 14, ["SELECT y, y"], message), expected);
  assert.deepEqual(
    locateError(text, 0, ["SELECT 1 +"], "bad (at the end, line 1, column 19, offset 18)", 8),
    { start: 29, end: 39, message: "bad (at the end, line 3, column 11)" },
  );
});

test("in a diagram with cycles, boxes do not overlap, and lines join them and pass none", () => {
  const width = 100;
  const heights = Array.from({ length: 40 }, (_, i) => 40 + ((i * 37) % 160));
  const edges = Array.from({ length: 45 }, (_, i) => ({
    from: (i * 7) % 31,
    fromY: 30,
    to: (i * i) % 29,
    toY: 10,
  }));
  const layout = layOut(width, heights, edges);
  const boxesAt = (x, top, bottom) =>
    layout.corners.flatMap((corner, i) =>
      x >= corner.x && x <= corner.x + width && bottom >= corner.y && top <= corner.y + heights[i]
        ? [i]
        : [],
    );
  for (const [i, { x, y }] of layout.corners.entries()) {
    assert.deepEqual(boxesAt(x, y, y + heights[i]), [i]);
    assert.ok(x >= 0 && y >= 0 && x + width <= layout.width && y + heights[i] <= layout.height);
  }
  for (const [i, route] of layout.routes.entries()) {
    assert.deepEqual(
      route.flatMap(({ x, y }) => boxesAt(x, y, y)),
      [edges[i].from, edges[i].to],
    );
    assert.ok(route.slice(1).every(({ x }, k) => Math.abs(x - route[k].x) <= width));
  }
  assert.deepEqual(layOut(width, [], []), { corners: [], routes: [], width: 0, height: 0 });
});

test("a checkpoint differs if any two nodes disagree", () => {
  const checkpoints = checkpointsOf([
    { node: "n1", status: { "checkpoint.reports": "9=a/b 10=c/d 11=e/f" } },
    { node: "n2", status: { "checkpoint.reports": "9=a/b 10=c/x" } },
    { node: "n3" },
  ]);
  assert.deepEqual(
    checkpoints.map(({ index, differs }) => `${index} ${differs}`),
    ["11 false", "10 true", "9 false"],
  );
});

test("rates add up over the nodes, except one that has restarted", () => {
  const report = (clock, ...reads) => ({
    nodes: reads.map((count, node) => ({
      node,
      status: {
        "clock.millis": clock,
        "requests.read.count": count,
        "requests.read.micros": count * 500,
      },
    })),
  });
  const sample = sampleBetween(report(1000, 10, 20, 900), report(3000, 30, 60, 5), 3);
  assert.equal(sample.perSecond.read, 30);
  assert.equal(sample.meanMillis.read, 0.5);
  assert.equal(sample.meanMillis.write, null);
});

test("recorded samples get the browser's time, yield to live ones, and expire", () => {
  const requests = [{ kind: "read", count: 50, micros: 100_000 }];
  const samples = [10_000, 20_000].map((timeMillis) => ({
    timeMillis,
    durationMillis: 10_000,
    lag: 3,
    requests,
  }));
  const timeline = new Timeline();
  timeline.add({ nowMillis: 25_000, samples, events: [] }, 125_000);
  assert.equal(timeline.afterMillis, 20_000);
  assert.deepEqual(timeline.samplesWith([{ time: 119 }]), [
    { time: 110, perSecond: { read: 5 }, meanMillis: { read: 2 }, lag: 3 },
    { time: 119 },
  ]);
  timeline.add({ nowMillis: 3_615_000, samples: [], events: [] }, 3_615_000);
  assert.deepEqual(
    timeline.samplesWith([]).map(({ time }) => time),
    [20],
  );
});

test("the JDBC URL names silent nodes too, and never asks to switch the SQL mode", () => {
  const report = (mode) => ({
    nodes: [
      { address: "a:1" },
      { address: "[::1]:2", answers: true, status: { "setting.sqlMode": mode } },
    ],
    leader: null,
  });
  assert.equal(jdbcUrl(report("sqlite"), "shop", false), "jdbc:lockstep://a:1,[::1]:2/shop");
  assert.match(jdbcUrl(report("standard"), "shop", true), /shop\?sslrootcert=ca.crt$/);
});

test("only a long transaction shows its progress", () => {
  const shown = (work_millis, commit_percent) =>
    progress({ runs: "1", work_millis, commit_percent });
  assert.equal(shown("0", null), "–");
  assert.equal(shown("0", "99"), "–");
  assert.equal(shown("4000", null), "4 s in run 1");
  assert.equal(shown("4000", "25"), "about 25 % of 4 s");
});
