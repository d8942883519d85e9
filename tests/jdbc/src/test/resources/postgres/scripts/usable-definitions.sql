-- An array's name with an underscore
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE TABLE pack (id INT, things _text, sizes _int4, codes _varchar(3), prices _numeric,
  flags _bool, days _date, moods public."_mood", weights _float8)
INSERT INTO pack VALUES (1, '{map,rope}', '{ 1, 2 }', '{abc}', '{1.5}', '{true}', '{2026-01-31}',
  '{sad}', '{0.5}')
> 1 changed
UPDATE pack SET things = things || 'torch'::text, sizes = sizes || 3
> 1 changed
SELECT things, sizes, codes, prices, flags, days, weights FROM pack
> things _text | sizes _int4 | codes _varchar | prices _numeric | flags _bool | days _date | weights _float8
> {map,rope,torch} | {1,2,3} | {abc} | {1.5} | {t} | {2026-01-31} | {0.5}
SELECT id FROM pack WHERE 'torch' = ANY (things) AND 'sad' = ANY (moods)
> id int4
> 1
fails 22P02: INSERT INTO pack (sizes) VALUES ('{x}')
fails 22001: INSERT INTO pack (codes) VALUES ('{abcd}')
SELECT column_name::text, udt_name::text FROM information_schema.columns
  WHERE table_name = 'pack' AND column_name <> 'weights' ORDER BY ordinal_position
> column_name text | udt_name text
> id | int4
> things | _text
> sizes | _int4
> codes | _varchar
> prices | _numeric
> flags | _bool
> days | _date
> moods | _mood
SELECT '{a}'::_text || 'b'::text AS a, CAST('{1}' AS _int8) || 2::bigint AS b, ARRAY[]::_uuid AS c,
  2 = ANY (ARRAY['1', '2']::_int4) AS d, cardinality('{sad,fine}'::_mood) AS e
> a _text | b _int8 | c _uuid | d bool | e int4
> {a,b} | {1,2} | {} | t | 2
SELECT '{1}'::_int4
> _int4 _int4
> {1}
ALTER TABLE pack ADD notes _text DEFAULT '{}'::_text, ADD raw TEXT DEFAULT '{7,8}'
ALTER TABLE pack ALTER raw DROP DEFAULT, ALTER raw TYPE _int4 USING raw::_int4
SELECT notes || 'x'::text AS notes, raw[2] FROM pack
> notes _text | raw int4
> {x} | 8
CREATE FUNCTION grown(list _text) RETURNS _text LANGUAGE plpgsql AS $$
  DECLARE extra _text := '{z}'; BEGIN RETURN list || extra; END $$
CREATE FUNCTION grown(word TEXT) RETURNS TEXT LANGUAGE sql AS $$ SELECT word || 'z' $$
SELECT grown(things) AS list, grown(things[1]) AS word FROM pack
> list _text | word text
> {map,rope,torch,z} | mapz
SELECT grown(ARRAY['a']) AS list
> list _text
> {a,z}
DROP FUNCTION grown(text[])
CREATE DOMAIN words AS _text
CREATE TABLE phrase (parts words)
INSERT INTO phrase VALUES ('{a,b}')
> 1 changed
SELECT parts[2] FROM phrase
> parts text
> b
CREATE TYPE _state AS ENUM ('on')
SELECT 'on'::_state::text AS state
> state text
> on

-- A view with fewer names than columns
CREATE TABLE goat (id INT, name TEXT, born INT)
INSERT INTO goat VALUES (1, 'Heidi', 2021)
> 1 changed
CREATE VIEW herd (number, called) AS SELECT id, name, born FROM goat
SELECT * FROM herd
> number int4 | called text | born int4
> 1 | Heidi | 2021
CREATE OR REPLACE VIEW herd (number) AS SELECT id, name AS called, born, upper(name) FROM goat
SELECT * FROM herd
> number int4 | called text | born int4 | upper text
> 1 | Heidi | 2021 | HEIDI
CREATE VIEW pair (first) AS SELECT a.id, b.* FROM goat a, goat b
ALTER TABLE goat RENAME born TO year
ALTER TABLE goat ALTER name SET DEFAULT 'Geiss'
ALTER TABLE goat ADD horns INT
SELECT born FROM herd
> born int4
> 2021
SELECT * FROM pair
> first int4 | id int4 | name text | born int4
> 1 | 1 | Heidi | 2021
fails 42703: CREATE VIEW wrong (a) AS SELECT id, nothing_here FROM goat

-- A DO block that asks for sequences
CREATE SEQUENCE old_counter START WITH 30
DO $$ BEGIN
  IF EXISTS (SELECT * FROM information_schema.sequences WHERE sequence_name = 'old_counter') THEN
    ALTER SEQUENCE old_counter RENAME TO new_counter;
  END IF;
  IF NOT EXISTS (SELECT s.* FROM pg_sequences s WHERE sequencename = 'other_counter') THEN
    CREATE SEQUENCE other_counter;
  END IF;
  END $$
SELECT nextval('new_counter')
> nextval int8
> 30
SELECT nextval('other_counter')
> nextval int8
> 1
SELECT EXISTS (SELECT * FROM (SELECT * FROM pg_sequences) s WHERE increment_by = 1) AS found
> found bool
> t

-- Columns with the name of their table
CREATE TABLE member (mail TEXT CHECK (member.mail <> ''), "order" INT, "true" BOOLEAN,
  size INT GENERATED ALWAYS AS (length(member.mail)) STORED, CHECK (public.member.order > 0))
CREATE UNIQUE INDEX member_mail ON member (lower(member.mail)) WHERE member.true
CREATE INDEX ON public.member ((member.order + 1))
INSERT INTO member VALUES ('A@x.org', 1, true), ('a@x.org', 2, true), ('a@x.org', 3, false)
  ON CONFLICT DO NOTHING
> 2 changed
INSERT INTO member VALUES ('A@X.org', 4, true)
  ON CONFLICT (lower(mail)) WHERE "true" DO UPDATE SET "order" = 4
> 1 changed
INSERT INTO member VALUES ('A@X.org', 5, true)
  ON CONFLICT (lower(member.mail)) WHERE member.true DO UPDATE SET "order" = 5
> 1 changed
ALTER TABLE member ADD twice INT GENERATED ALWAYS AS (member.order * 2) STORED,
  ADD CHECK (member.order < 100)
ALTER TABLE member RENAME TO person
ALTER TABLE person RENAME mail TO address
SELECT * FROM person ORDER BY "order"
> address text | order int4 | true bool | size int4 | twice int4
> a@x.org | 3 | f | 7 | 6
> A@x.org | 5 | t | 7 | 10
fails 23505: INSERT INTO person VALUES ('a@X.ORG', 6, true)
CREATE TABLE guest (LIKE person INCLUDING CONSTRAINTS)
fails 23514: INSERT INTO guest ("order") VALUES (100)
fails 42703: CREATE INDEX ON person (lower(person.mail))

-- A serial column is no key by itself
quiet: CREATE TABLE ring (no SERIAL, bird TEXT)
INSERT INTO ring (bird) VALUES ('wren')
> 1 changed
INSERT INTO ring VALUES (1, 'wren, seen again')
> 1 changed
