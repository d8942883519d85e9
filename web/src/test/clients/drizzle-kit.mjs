// The program drizzle-kit, on filled tables with children. It needs a database of its own.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { createClient } from "@libsql/client";

const config = { url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN };
const db = createClient(config);
const value = async (sql) => (await db.execute(sql)).rows[0][0];
symlinkSync(resolve("node_modules"), `${process.env.SCRATCH_DIRECTORY}/node_modules`);
process.chdir(process.env.SCRATCH_DIRECTORY);

/** Runs a command and returns its output, because a failed push can have the exit code 0. */
function kit(command, settings) {
  const defaults = { dialect: "turso", schema: "schema.ts", dbCredentials: config };
  writeFileSync("drizzle.config.json", JSON.stringify({ ...defaults, ...settings }));
  const program = ["node_modules/drizzle-kit/bin.cjs", ...command.split(" ")];
  const { stdout, stderr } = spawnSync(process.execPath, program, { encoding: "utf8" });
  return stdout + stderr;
}

function writeSchema({ name = "", rival = "", checks = "" }) {
  writeFileSync(
    "schema.ts",
    `import { sql } from "drizzle-orm";
    import { check, integer, sqliteTable, text } from "drizzle-orm/sqlite-core";
    export const club = sqliteTable("club", {
      id: integer().primaryKey({ autoIncrement: true }),
      name: text()${name},
      active: integer({ mode: "boolean" }).notNull().default(true),
      founded: integer({ mode: "timestamp_ms" }),
    }, () => [${checks}]);
    export const team = sqliteTable("team", {
      id: integer().primaryKey(),
      club: integer().references(() => club.id, { onDelete: "cascade" }),
      rival: integer()${rival},
    });
    export const player = sqliteTable("player", {
      name: text().unique(),
      team: integer().references(() => team.id, { onDelete: "cascade" }),
    });`,
  );
}

function migrate(schema) {
  writeSchema(schema);
  assert.match(kit("generate"), /Your SQL migration file/);
  assert.match(kit("migrate"), /applied successfully/);
}

async function assertRowsKept() {
  const players = `SELECT count(*) FROM player JOIN team ON team = team.id
    JOIN club ON club = club.id WHERE active AND founded = 1769904000000`;
  assert.equal(await value(players), 2);
}

migrate({});
await db.executeMultiple(`
  INSERT INTO club (name, founded) VALUES ('Rovers', 1769904000000);
  INSERT INTO team VALUES (1, 1, 1);
  INSERT INTO player VALUES ('Ann', 1), ('Bob', 1);`);
assert.match(kit("push"), /No changes detected/);

// The dialect sqlite sends each statement of a rebuild on a new stream.
writeSchema({ name: ".notNull().default('none')" });
assert.match(kit("push", { dialect: "sqlite" }), /DROP TABLE is refused.*dialect turso/);
await assertRowsKept();
await db.execute("DROP TABLE __new_club");

// The dialect turso changes columns with ALTER COLUMN … TO.
const rival = ".references(() => club.id)";
migrate({ name: ".notNull()", rival });
await assertRowsKept();
await assert.rejects(db.execute("UPDATE club SET name = NULL"), /NOT NULL/);
await assert.rejects(db.execute("UPDATE team SET rival = 7"), /FOREIGN KEY/);

// For a new check, it rebuilds the table.
writeSchema({ name: ".notNull()", rival, checks: "check('named', sql`name <> ''`)" });
assert.match(kit("push"), /Changes applied/);
await assertRowsKept();
await assert.rejects(db.execute("UPDATE club SET name = ''"), /CHECK/);

assert.match(kit("pull", { out: "pulled" }), /schema file is ready/);
const pulled = readFileSync("pulled/schema.ts", "utf8");
assert.match(pulled, /name: text\(\)\.notNull\(\)/);
assert.match(pulled, /references\(\(\) => team\.id, \{ onDelete: "cascade" \}/);
assert.doesNotMatch(pulled, /lockstep/);
