/** @file Browses tables of `lockstep dev`, which DevConsoleIT starts in each SQL mode. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, afterEach, test } from "node:test";
import {
  card,
  click,
  connect,
  download,
  launchBrowser,
  openConsole,
  runSql,
  see,
} from "./browser.js";

const { CONSOLE_URL, SQL_MODE } = process.env;
const IS_STANDARD = SQL_MODE === "standard";
const HOSTILE = `a"b'; -- ?1 :c {d} <img src=x onerror=alert(1)>`;
const QUOTED = `"${HOSTILE.replaceAll('"', '""')}"`;
const numbers = (last) =>
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${last})`;

await connect(CONSOLE_URL)(
  `CREATE TABLE item (id INTEGER PRIMARY KEY, name VARCHAR(20), price DECIMAL(6,2), due DATE,
    paid BOOLEAN, weight REAL, amount NUMERIC, data BLOB, big BIGINT)`,
  `INSERT INTO item VALUES (1, '50% Off', 2.5, '2026-03-15', TRUE, 1.5, 1.25, x'00ff', 9007199254740993),
    (2, 'it''s', 10, '2026-04-01', FALSE, 20, 3, x'01', 9007199254740992),
    (3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL), (4, '7', 9, NULL, NULL, NULL, NULL, NULL, 1)`,
  "CREATE VIEW computed AS SELECT id, id * 5 AS five, lower(name) AS label, price / 4.0 AS part FROM item ORDER BY id DESC",
  `CREATE TABLE ${QUOTED} (${QUOTED} TEXT, rowid INTEGER)`,
  `INSERT INTO ${QUOTED} VALUES ('b', 2), ('a', 1), ('c', 1)`,
  "CREATE TABLE pair (a INTEGER, b INTEGER, tie INTEGER, PRIMARY KEY (b, a)) WITHOUT ROWID",
  `${numbers(120)} INSERT INTO pair SELECT i, i % 7, nullif(i % 3, 0) FROM n`,
  `CREATE VIEW large AS ${numbers(100_020)} SELECT i FROM n`,
  `CREATE VIEW endless AS ${numbers("i + 1")} SELECT i FROM n`,
);

const browser = await launchBrowser();
const { page, faults } = await openConsole(browser, `${CONSOLE_URL}#/schema`, {
  timezoneId: "Europe/Berlin",
});
const rows = page.locator(".browser");

after(() => browser.close());
afterEach(() => assert.deepEqual(faults.splice(0), []));

async function open(table) {
  await page.goto(`${CONSOLE_URL}#/schema?${new URLSearchParams({ table })}`);
  await card(page, table).waitFor();
}

/** Returns the first cell of each row, or else the error. */
async function shown() {
  await rows.locator('[aria-busy="false"]').waitFor();
  return (await rows.locator("td:first-child, .notice").allTextContents()).join(" ");
}

async function addFilter(column, operator, value) {
  await rows.getByLabel("Column", { exact: true }).selectOption({ label: column });
  await rows.getByLabel("Operator").selectOption(operator);
  if (value !== undefined) await rows.getByLabel("Value").fill(value);
  await click(rows, "Add filter");
}

async function assertFilters(...cases) {
  const found = [];
  for (const [, ...filter] of cases) {
    await addFilter(...filter);
    found.push([await shown(), ...filter]);
    await click(rows, /^Remove filter/);
  }
  assert.deepEqual(found, cases);
}

test("the SQL mode is shown", () => see(page, `SQL mode: ${SQL_MODE}`));

test("filters compare by the column's type, and take values literally", async () => {
  await open("item");
  await assertFilters(
    ["1", "name", "contains", "% oFF"],
    ["", "name", "contains", "_"],
    ["2", "name", "=", "it's"],
    ["3", "name", "is NULL"],
    ["2 4", "price", "≥", "9"],
    ["1", "price", "contains", "2.50"],
    ["1", "due", "<", "2026-04-01"],
    ["2", "due", "contains", "-04-"],
    ["1", "paid", "=", IS_STANDARD ? "t" : "1"],
    ["1", "paid", "contains", IS_STANDARD ? "t" : "1"],
    ["1", "weight", "contains", ".5"],
    ["1", "amount", "contains", ".25"],
    ["1", "data", "=", IS_STANDARD ? "\\x00ff" : "x'00ff'"],
    ["1", "data", "contains", "ff"],
    ["1", "id", "contains", "1"],
    ["1", "big", "=", "9007199254740993"],
  );
  await addFilter("price", "is not NULL");
  await addFilter("id", "≠", "2");
  assert.equal(await shown(), "1 4");
});

test("a table shows its comments and constraints, but no generated checks", async () => {
  await connect(CONSOLE_URL)(
    "CREATE TABLE seat (code VARCHAR(9) UNIQUE, tier INTEGER CHECK (tier < 4))",
    "COMMENT ON TABLE seat IS 'Of the <b>hall'",
    "COMMENT ON COLUMN seat.tier IS 'From the stage'",
  );
  await open("seat");
  await see(card(page, "Columns"), "Of the <b>hall");
  await see(card(page, "Columns"), "From the stage");
  await see(card(page, "Definition"), "code VARCHAR(9) UNIQUE");
  await see(card(page, "Definition"), "INTEGER CHECK (tier < 4)");
});

test("a view keeps its order, and its computed columns can be filtered and sorted", async () => {
  await open("computed");
  assert.equal(await shown(), "4 3 2 1");
  await assertFilters(
    ["4 3 2", "five", ">", "9"],
    ["4", "label", "=", "7"],
    ["1", "part", "<", ".7"],
    ["1", "part", "contains", "625"],
  );
  await click(rows, "five");
  assert.equal(await shown(), "1 2 3 4");
});

test("any name can be sorted and filtered by", async () => {
  await open(HOSTILE);
  for (const [arrow, order] of [
    ["", "a b c"],
    [" ↑", "c b a"],
    [" ↓", "b a c"],
  ]) {
    await click(rows, HOSTILE + arrow);
    assert.equal(await shown(), order);
  }
  await assertFilters(["c", HOSTILE, ">", "b"], ["", HOSTILE, "=", "' OR 1=1 --"]);
});

test("each row is on one page, despite ties and NULLs and without a rowid", async () => {
  await open("pair");
  await click(rows, "tie");
  const pages = [await shown()];
  for (const range of ["51 to 100", "101 to 120"]) {
    await click(rows, "Next");
    await see(rows, `Rows ${range} of 120`);
    pages.push(await shown());
  }
  assert.equal(new Set(pages.join(" ").split(" ")).size, 120);
  assert.ok(await rows.getByRole("button", { name: "Next" }).isDisabled());
});

test("many rows are counted only on request", async () => {
  await open("large");
  await see(rows, "Rows 1 to 50 of more than 100,000");
  await click(rows, "Count all");
  await click(rows, "Last");
  await see(rows, "Rows 100,001 to 100,020 of 100,020");
});

test("a search that never ends can be withdrawn", async () => {
  await open("endless");
  await addFilter("i", "<", "0");
  await click(rows, /^Remove filter/);
  assert.match(await shown(), /^1 2 3 /);
});

test("routines and their triggers are shown", { skip: !IS_STANDARD }, async () => {
  await connect(CONSOLE_URL)(
    "CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.tie := '1'; RETURN NEW; END $$",
    "CREATE TRIGGER stamped BEFORE UPDATE ON pair FOR EACH ROW EXECUTE FUNCTION stamp()",
    "ALTER TABLE pair DISABLE TRIGGER stamped",
  );
  await open("item");
  await open("pair");
  await see(card(page, "Definition"), /CREATE TRIGGER stamped BEFORE UPDATE .* -- disabled/);
  const list = page.getByRole("navigation", { name: "Objects" });
  assert.doesNotMatch(await list.textContent(), /lockstep_/);
  await list.getByRole("link", { name: "stamp" }).click();
  await see(card(page, "stamp"), "NEW.tie := '1';");
});

test("values are psql's, in the browser's time zone", { skip: !IS_STANDARD }, async () => {
  const values = ["t", "12.50", "0.0000000500", "2026-07-01 12:00:00+02", "\\x00ff"];
  await page.goto(`${CONSOLE_URL}#/sql`);
  await runSql(
    page,
    `CREATE TABLE reading (ok boolean, price numeric(10,2), tiny numeric(12,10), taken timestamptz,
      raw bytea);
    INSERT INTO reading VALUES (true, 12.50, 0.00000005, '2026-07-01 12:00', '\\x00ff');
    SELECT * FROM reading`,
  );
  await see(page, "Time zone: Europe/Berlin");
  assert.deepEqual(await page.getByRole("cell").allTextContents(), values);
  const csv = await readFile(await (await download(page, "Export CSV")).path(), "utf8");
  assert.equal(csv.split("\r\n")[1], values.join());
  await open("reading");
  await assertFilters(
    ["t", "taken", "=", "2026-07-01 12:00"],
    ["t", "taken", "contains", "12:00:00+02"],
    ["t", "raw", "=", "\\x00ff"],
    ["t", "raw", "contains", "\\x00"],
  );
  await shown();
  assert.deepEqual(await rows.getByRole("cell").allTextContents(), values);
});
