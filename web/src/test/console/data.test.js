/** @file The console's computations, without a browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkpointsOf } from "../../main/resources/console/data/checkpoints.js";
import { commentsOf, withoutTypeChecks } from "../../main/resources/console/data/definitions.js";
import { errorRange } from "../../main/resources/console/data/error-range.js";
import { readEvents } from "../../main/resources/console/data/feed.js";
import { sampleBetween } from "../../main/resources/console/data/samples.js";
import { jdbcUrl } from "../../main/resources/console/data/setup.js";
import { Timeline } from "../../main/resources/console/data/timeline.js";
import { displayText, toCsv } from "../../main/resources/console/data/values.js";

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
  assert.deepEqual(
    errorRange(script, statements.slice(0, 2), "no such column: x (SQLSTATE 42703)"),
    [17, 18],
  );
  assert.deepEqual(errorRange(script, statements, "no such column: y"), [20, 31]);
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
  assert.match(
    jdbcUrl(report("standard"), "shop", true),
    /shop\?dialect=postgresql15&sslrootcert=ca.crt$/,
  );
});
