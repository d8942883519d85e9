// Kysely, with its migrator and introspection.
import assert from "node:assert/strict";
import { LibsqlDialect } from "@libsql/kysely-libsql";
import { Kysely, sql } from "kysely";
import { Migrator } from "kysely/migration";

const config = { url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN };
const db = new Kysely({ dialect: new LibsqlDialect(config) });

const up = (target) =>
  target.schema
    .createTable("person")
    .addColumn("id", "integer", (column) => column.primaryKey())
    .addColumn("name", "varchar(20)")
    .execute();
const provider = { getMigrations: async () => ({ first: { up } }) };
assert.ifError((await new Migrator({ db, provider }).migrateToLatest()).error);

const { insertId } = await db
  .transaction()
  .execute((open) => open.insertInto("person").values({ name: "Ann" }).executeTakeFirst());
assert.deepEqual(await db.selectFrom("person").selectAll().where("id", "=", insertId).execute(), [
  { id: 1, name: "Ann" },
]);
const person = (await db.introspection.getTables()).find((table) => table.name === "person");
assert.equal(person.columns[1].name, "name");

// The migrator sends each statement on a new stream, so the PRAGMA does not reach the DROP TABLE.
const rebuild = [
  "PRAGMA foreign_keys = OFF",
  "CREATE TABLE new_person (id integer PRIMARY KEY, name varchar(20) NOT NULL)",
  "INSERT INTO new_person SELECT * FROM person",
  "DROP TABLE person",
  "ALTER TABLE new_person RENAME TO person",
  "PRAGMA foreign_keys = ON",
];
async function runAll(target, statements) {
  for (const statement of statements) await sql.raw(statement).execute(target);
}
async function migrateWith(second) {
  const getMigrations = async () => ({ first: { up }, second: { up: second } });
  const { error } = await new Migrator({ db, provider: { getMigrations } }).migrateToLatest();
  assert.equal((await db.selectFrom("pet").selectAll().execute()).length, 2);
  return error;
}
await runAll(db, [
  "CREATE TABLE pet (owner integer REFERENCES person ON DELETE CASCADE)",
  "INSERT INTO pet VALUES (1), (1)",
]);
assert.match(String(await migrateWith((target) => runAll(target, rebuild))), /on one stream/);

// A transaction has one stream.
await runAll(db, ["DROP TABLE new_person"]);
assert.ifError(
  await migrateWith((target) => target.transaction().execute((open) => runAll(open, rebuild))),
);
await assert.rejects(runAll(db, ["UPDATE person SET name = NULL"]), /NOT NULL/);
