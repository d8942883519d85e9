-- Functions of the application in a default, a check, a generated column and an index.
CREATE FUNCTION label() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'L-' || length(gen_random_uuid()::text); END $$
CREATE FUNCTION tidy(t text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT lower(btrim(t)) $$
quiet: CREATE TABLE seed (id int, label text DEFAULT label(), name text CHECK (tidy(name) <> ''), search text GENERATED ALWAYS AS (tidy(name)) STORED)
CREATE UNIQUE INDEX ON seed (tidy(name))
INSERT INTO seed (id, name) VALUES (1, ' Kale'), (2, 'KALE ') ON CONFLICT DO NOTHING
> 1 changed
INSERT INTO seed (id, name) VALUES (3, 'kale') ON CONFLICT (tidy(name)) DO UPDATE SET id = excluded.id
> 1 changed
fails 23514: INSERT INTO seed (name) VALUES ('  ')
SELECT id, label, search FROM seed WHERE tidy(name) = 'kale'
> id int4 | label text | search text
> 3 | L-36 | kale
SELECT column_default::text FROM information_schema.columns WHERE table_name = 'seed' AND column_name = 'label'
> column_default text
> label()
SELECT generation_expression LIKE '%tidy(name)%' AS calls FROM information_schema.columns WHERE table_name = 'seed' AND column_name = 'search'
> calls bool
> t
SELECT indexname::text, indexdef FROM pg_indexes WHERE tablename = 'seed'
> indexname text | indexdef text
> seed_tidy_idx | CREATE UNIQUE INDEX seed_tidy_idx ON public.seed USING btree (tidy(name))
SELECT conname::text, pg_get_constraintdef(oid) LIKE '%tidy(name)%' AS calls FROM pg_constraint WHERE conrelid = 'seed'::regclass
> conname text | calls bool
> seed_name_check | t

-- An index and a generated column need an immutable function.
CREATE FUNCTION loose(t text) RETURNS text LANGUAGE sql STABLE AS $$ SELECT to_char(now(), 'YYYY') || t $$
fails 42P17: CREATE INDEX ON seed (loose(name))
fails 42P17: CREATE INDEX ON seed (id) WHERE tidy(loose(name)) = 'x'
fails 42P17: ALTER TABLE seed ADD COLUMN more text GENERATED ALWAYS AS (loose(name)) STORED
CREATE FUNCTION is_known(t text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$ SELECT EXISTS (SELECT 1 FROM seed WHERE name = t) $$
refused 0AL01: CREATE TABLE sowing (name text CHECK (is_known(name)))
refused 0AL01: CREATE DOMAIN neat AS text CHECK (tidy(VALUE) = VALUE)
DROP FUNCTION is_known

-- They depend on the function, and follow its replacement.
fails 2BP01: DROP FUNCTION label
fails 2BP01: DROP FUNCTION tidy
ALTER TABLE seed RENAME COLUMN name TO title
CREATE OR REPLACE FUNCTION label() RETURNS text LANGUAGE sql AS $$ SELECT 'new' $$
CREATE OR REPLACE FUNCTION tidy(t text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT lower(btrim(t, ' _')) $$
-- A session of PostgreSQL keeps the old body for an index.
refused 23505: INSERT INTO seed (title) VALUES ('_kale')
fails 23514: INSERT INTO seed (title) VALUES ('__')
INSERT INTO seed (id, title) VALUES (4, '_Leek')
> 1 changed
SELECT id, label, search FROM seed ORDER BY id
> id int4 | label text | search text
> 3 | L-36 | kale
> 4 | new | leek
refused 23514: CREATE OR REPLACE FUNCTION tidy(t text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT replace(t, '_Leek', '') $$
CREATE TABLE copy (LIKE seed INCLUDING ALL)
INSERT INTO copy (title) VALUES ('_Rye')
> 1 changed
SELECT label, search FROM copy
> label text | search text
> new | rye
DROP FUNCTION tidy, label CASCADE
INSERT INTO seed (id, title) VALUES (5, ''), (6, '')
> 2 changed
SELECT * FROM seed ORDER BY id
> id int4 | label text | title text
> 3 | L-36 | ' Kale'
> 4 | new | _Leek
> 5 | NULL | ''
> 6 | NULL | ''
SELECT count(*) FROM pg_indexes WHERE tablename IN ('seed', 'copy')
> count int8
> 0

-- ALTER TABLE, branches, errors, nested calls and overloads.
CREATE FUNCTION half(n int) RETURNS int LANGUAGE plpgsql IMMUTABLE STRICT AS $$ DECLARE h int := n / 2; BEGIN
  IF n < 0 THEN RAISE EXCEPTION 'negative: %', n USING ERRCODE = '22023'; END IF; RETURN h; END $$
CREATE FUNCTION half(t text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT left(t, half(length(t))) $$
CREATE FUNCTION start(n int = 10) RETURNS int LANGUAGE sql AS $$ SELECT n $$
CREATE TABLE plot (id serial PRIMARY KEY, size int, name varchar(9), short text GENERATED ALWAYS AS (half(name)) STORED, CHECK (half(id) < 100))
INSERT INTO plot (size, name) VALUES (8, 'north'), (NULL, NULL)
> 2 changed
ALTER TABLE plot ADD COLUMN depth int NOT NULL DEFAULT start(), ADD COLUMN part int GENERATED ALWAYS AS (half(size)) STORED
fails 23514: ALTER TABLE plot ADD CONSTRAINT small CHECK (half(size) < 4)
ALTER TABLE plot ADD CONSTRAINT small CHECK (half(size) < 5), ALTER COLUMN size SET DEFAULT start(n => 3) + 1
CREATE INDEX plot_half ON plot (half(size) DESC) WHERE half(name) <> ''
fails 22023: INSERT INTO plot (id, size) VALUES (9, -1)
CREATE OR REPLACE FUNCTION start(n int = 10) RETURNS int LANGUAGE sql AS $$ SELECT 2 * n $$
ALTER TABLE plot ALTER COLUMN depth TYPE bigint USING half(depth)
INSERT INTO plot (id, name) VALUES (3, 'east')
> 1 changed
SELECT * FROM plot ORDER BY id
> id serial | size int4 | name varchar | short text | depth int8 | part int4
> 1 | 8 | north | no | 5 | 4
> 2 | NULL | NULL | NULL | 5 | NULL
> 3 | 7 | east | ea | 20 | 3
DROP FUNCTION half(text) CASCADE
SELECT * FROM plot ORDER BY id
> id serial | size int4 | name varchar | depth int8 | part int4
> 1 | 8 | north | 5 | 4
> 2 | NULL | NULL | 5 | NULL
> 3 | 7 | east | 20 | 3
fails 23514: INSERT INTO plot (id, size) VALUES (4, 10)
CREATE TABLE bed (name varchar(9) CHECK (start(length(name)) < 9))
ALTER TABLE bed ALTER COLUMN name TYPE text
fails 23514: INSERT INTO bed VALUES ('roses')

-- A default may also have a query, or a volatile variable.
CREATE SEQUENCE numbers
CREATE FUNCTION code() RETURNS text LANGUAGE plpgsql AS $$ DECLARE n bigint; BEGIN n := nextval('numbers'); RETURN n || '/' || n; END $$
CREATE FUNCTION next_rank() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT coalesce(max(rank), 0) + 1 FROM entry); END $$
CREATE FUNCTION plots() RETURNS bigint LANGUAGE sql STABLE AS $$ SELECT count(*) FROM plot $$
quiet: CREATE TABLE entry (name text, rank int NOT NULL DEFAULT next_rank())
INSERT INTO entry (name) VALUES (?) RETURNING rank
? text first
> rank int4
> 1
INSERT INTO entry VALUES ('second')
> 1 changed
INSERT INTO entry DEFAULT VALUES
> 1 changed
refused 0AL01: INSERT INTO entry (name) VALUES ('a'), ('b')
SELECT * FROM entry ORDER BY rank
> name text | rank int4
> first | 1
> second | 2
> NULL | 3
CREATE TABLE bill (id int PRIMARY KEY, day date, code text NOT NULL DEFAULT code(), plots int DEFAULT plots() * 2)
INSERT INTO bill (id, code) VALUES (1, DEFAULT), (2, 'own')
> 2 changed
INSERT INTO bill (id, day) SELECT id + 10, '2024-01-01' FROM plot ORDER BY id
> 3 changed
INSERT INTO bill (id) SELECT 20 UNION SELECT 20
> 1 changed
DELETE FROM plot WHERE id = 1
> 1 changed
UPDATE bill SET plots = DEFAULT WHERE id = 1
> 1 changed
INSERT INTO bill (id, code) VALUES (2, '') ON CONFLICT (id) DO UPDATE SET code = DEFAULT
> 1 changed
MERGE INTO bill USING (SELECT 30 AS id) AS s ON s.id = bill.id WHEN NOT MATCHED THEN INSERT (id) VALUES (s.id)
> 1 changed
DO $$ BEGIN INSERT INTO bill (id) VALUES (40); END $$
SELECT * FROM bill ORDER BY id
> id int4 | day date | code text | plots int4
> 1 | NULL | 1/1 | 4
> 2 | NULL | 6/6 | 6
> 11 | 2024-01-01 | 2/2 | 6
> 12 | 2024-01-01 | 3/3 | 6
> 13 | 2024-01-01 | 4/4 | 6
> 20 | NULL | 5/5 | 6
> 30 | NULL | 7/7 | 4
> 40 | NULL | 8/8 | 4
refused 0AL01: ALTER TABLE bill ADD COLUMN second text DEFAULT code()
fails 2BP01: DROP FUNCTION code
CREATE OR REPLACE FUNCTION code() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'C' || nextval('numbers'); END $$
INSERT INTO bill (id) VALUES (50) RETURNING code
> code text
> C9
-- The day of a date is the same in every time zone.
CREATE FUNCTION day_text(date) RETURNS text IMMUTABLE LANGUAGE sql
  AS $$ SELECT coalesce(to_char($1, 'YYYY-MM-DD'), '') $$
CREATE TABLE birthday (born date, shown text GENERATED ALWAYS AS (day_text(born)) STORED)
INSERT INTO birthday VALUES ('2024-03-31'), (NULL)
> 2 changed
SELECT shown FROM birthday ORDER BY born
> shown text
> 2024-03-31
> ''
fails 42P17: CREATE INDEX ON birthday (to_char(born, 'YYYY OF'))

-- A volatile function runs for each row of a set function, also without FROM.
CREATE FUNCTION token() RETURNS text LANGUAGE plpgsql AS $$ DECLARE r text := gen_random_uuid(); BEGIN RETURN r || r; END $$
CREATE TABLE voucher (n int, token text DEFAULT token() UNIQUE)
INSERT INTO voucher (n) SELECT generate_series(1, 5)
> 5 changed
SELECT count(DISTINCT token) FROM (SELECT unnest(ARRAY[1, 2, 3]), token()) AS made
> count int8
> 3
SELECT count(DISTINCT t) FROM (SELECT upper(token()) AS t, generate_series(1, length(token()) / 18) n WHERE true) AS made
> count int8
> 4
