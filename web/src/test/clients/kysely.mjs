// Kysely, with its migrator and introspection.
import assert from "node:assert/strict";
import { LibsqlDialect } from "@libsql/kysely-libsql";
import { Kysely, Migrator } from "kysely";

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
