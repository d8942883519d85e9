// libSQL's JavaScript client, which speaks version 2 of Hrana.
import assert from "node:assert/strict";
import { createClient } from "@libsql/client";

const config = { url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN };
const db = createClient(config);
const first = async (sql, args) => Array.from((await db.execute(sql, args)).rows[0]);

await db.executeMultiple(`
  CREATE TABLE product (id INTEGER PRIMARY KEY, name VARCHAR(20) UNIQUE, price DECIMAL(10,2),
    stock INT, listed BOOLEAN, since DATE, picture BLOB);
  CREATE INDEX product_price ON product (price);`);
const piano = ["Piano", 999.95, 3, true, "2024-02-29", Uint8Array.of(255, 0).buffer];
const inserted = await db.execute("INSERT INTO product VALUES (NULL, ?, ?, ?, ?, ?, ?)", piano);
assert.equal(inserted.lastInsertRowid, 1n);
assert.deepEqual(
  await first("SELECT * FROM product WHERE id = :id LIMIT :rows", { id: 1, rows: 1 }),
  [1, "Piano", 999.95, 3, 1, "2024-02-29", piano[5]],
);

const sell = { sql: "UPDATE product SET stock = stock - ? WHERE id = ?", args: [1, 1] };
await db.batch([sell], "write");
await assert.rejects(db.batch([sell], "read"), { code: "SQLITE_READONLY" });
await assert.rejects(db.batch([sell, "INSERT INTO product (name) VALUES ('Piano')"], "write"), {
  code: "SQLITE_CONSTRAINT",
  statementIndex: 1,
});

const transaction = await db.transaction("write");
await transaction.execute(sell);
assert.deepEqual(await first("SELECT stock FROM product"), [2]);
await transaction.commit();
assert.deepEqual(await first("SELECT stock FROM product"), [1]);

await assert.rejects(createClient({ ...config, authToken: "no:body" }).execute("SELECT 1"), {
  code: "UNAUTHORIZED",
});

// The client throws if an integer has more than 53 bits.
await db.execute("CREATE FEED product_feed ON product KEEP 1 DAYS");
await db.execute(sell);
await db.batch([sell, sell], "write");
const { rows: changes } = await db.execute("SELECT * FROM product_feed");
assert.equal(changes.map(({ op }) => op).join(), "start,update,update,update");
assert.equal(new Set(changes.map(({ tx }) => tx)).size, 3);
