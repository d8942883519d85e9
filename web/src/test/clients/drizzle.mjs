// Drizzle, with a migration that rebuilds a table as drizzle-kit writes it.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { eq, relations } from "drizzle-orm";
import { drizzle } from "drizzle-orm/libsql";
import { migrate } from "drizzle-orm/libsql/migrator";
import { integer, sqliteTable, text } from "drizzle-orm/sqlite-core";

const config = { url: process.env.WEB_URL, authToken: process.env.WEB_TOKEN };
const artist = sqliteTable("artist", { id: integer().primaryKey(), name: text() });
const album = sqliteTable("album", { id: integer().primaryKey(), artistId: integer() });
const schema = {
  artist,
  album,
  ofArtist: relations(artist, ({ many }) => ({ albums: many(album) })),
  ofAlbum: relations(album, ({ one }) => ({
    artist: one(artist, { fields: [album.artistId], references: [artist.id] }),
  })),
};
const db = drizzle({ connection: config, schema });
const entries = [];

async function addMigration(...statements) {
  const folder = process.env.SCRATCH_DIRECTORY;
  const idx = entries.length;
  entries.push({ idx, when: 1_700_000_000_000 + idx, tag: `m${idx}`, breakpoints: true });
  mkdirSync(`${folder}/meta`, { recursive: true });
  writeFileSync(`${folder}/meta/_journal.json`, JSON.stringify({ entries }));
  writeFileSync(`${folder}/m${idx}.sql`, statements.join(";--> statement-breakpoint\n"));
  await migrate(db, { migrationsFolder: folder });
}

await addMigration(
  "CREATE TABLE artist (id integer PRIMARY KEY AUTOINCREMENT NOT NULL, name text)",
  "CREATE TABLE album (id integer PRIMARY KEY, artistId integer REFERENCES artist ON DELETE cascade)",
);
await db.transaction(async (outer) => {
  const [{ id }] = await outer.insert(artist).values({ name: "Nina" }).returning();
  await outer.insert(album).values({ artistId: id });
  const undone = outer.transaction(async (inner) => {
    await inner.delete(album);
    inner.rollback();
  });
  await assert.rejects(undone, /Rollback/);
});
await addMigration(
  "PRAGMA foreign_keys=OFF",
  "CREATE TABLE __new_artist (id integer PRIMARY KEY AUTOINCREMENT NOT NULL, name text NOT NULL)",
  'INSERT INTO __new_artist("id", "name") SELECT "id", "name" FROM artist',
  "DROP TABLE artist",
  "ALTER TABLE __new_artist RENAME TO artist",
  "PRAGMA foreign_keys=ON",
);

assert.deepEqual(await db.query.artist.findMany({ with: { albums: true }, limit: 5 }), [
  { id: 1, name: "Nina", albums: [{ id: 1, artistId: 1 }] },
]);
await db.delete(artist).where(eq(artist.id, 1));
assert.equal(await db.$count(album), 0, "foreign keys are on again");
