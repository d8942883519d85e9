-- Several routines of one name
CREATE TYPE mood AS ENUM ('good', 'bad')
CREATE TABLE item (id int PRIMARY KEY, name varchar(20), price numeric(10,2), small smallint,
  big bigint, due date, m mood, tags text[])
CREATE TABLE keyed (id int PRIMARY KEY, note text)
INSERT INTO item (id, name, price, small, big, due, m, tags)
  VALUES (1, 'pen', 1.50, 1, 2, '2024-01-31', 'good', '{a}')
> 1 changed
INSERT INTO keyed VALUES (1, NULL)
> 1 changed
CREATE FUNCTION kind(x int) RETURNS text RETURN 'int'
CREATE FUNCTION kind(x text) RETURNS text RETURN 'text'
CREATE FUNCTION kind(x numeric) RETURNS text RETURN 'numeric'
CREATE FUNCTION kind(x timestamp) RETURNS text RETURN 'timestamp'
CREATE FUNCTION kind(x mood) RETURNS text RETURN 'mood'
CREATE FUNCTION kind(x text[]) RETURNS text RETURN 'texts'
CREATE FUNCTION kind(x boolean) RETURNS text RETURN 'boolean'
fails 42723: CREATE FUNCTION kind(y int4) RETURNS text RETURN 'again'
refused 0AL01: CREATE FUNCTION kind(x varchar) RETURNS text RETURN 'varchar'
-- Literals, columns and expressions
SELECT kind(1)
> kind text
> int
SELECT kind(1) AS a, kind(1.5) AS b, kind('1') AS c, kind(NULL) AS d, kind(3000000000) AS e,
  kind(true) AS f, kind(-1) AS g, kind(kind(1)) AS h
> a text | b text | c text | d text | e text | f text | g text | h text
> int | numeric | text | text | numeric | boolean | int | text
SELECT kind(id) AS a, kind(name) AS b, kind(price) AS c, kind(big) AS d, kind(due) AS e,
  kind(m) AS f, kind(tags) AS g, kind(id + 1) AS h, kind(id > 1) AS i FROM item
> a text | b text | c text | d text | e text | f text | g text | h text | i text
> int | text | numeric | numeric | timestamp | mood | texts | int | boolean
SELECT kind(id) AS a, kind(id * id) AS b, kind(length(note)) AS c FROM keyed
> a text | b text | c text
> int | int | int
SELECT kind(count(*)) AS a, kind(max(id)) AS b FROM item
> a text | b text
> numeric | int
fails 42725: SELECT kind(small) FROM item
SELECT (SELECT kind(i.price)) AS a FROM item i WHERE kind(i.name) = 'text' ORDER BY kind(id)
> a text
> numeric
WITH w AS (SELECT price AS p FROM item) SELECT kind(p) FROM w
> kind text
> numeric
SELECT kind(table_name::text) FROM information_schema.tables WHERE table_name = 'item'
> kind text
> text
UPDATE keyed SET note = kind(id) RETURNING kind(note), note
> kind text | note text
> text | int
fails 42883: SELECT kind(1::float8)
fails 42883: SELECT kind(1, 2) FROM item
-- Other places of a call
SELECT kind(price), count(*) AS n FROM item GROUP BY kind(price) HAVING kind(sum(price)) > 'a'
  ORDER BY kind(price) LIMIT length(kind(1))
> kind text | n int8
> numeric | 1
SELECT rank() OVER w AS a, rank() OVER (ORDER BY kind(id)) AS b FROM item
  WINDOW w AS (PARTITION BY kind(price))
> a int8 | b int8
> 1 | 1
SELECT string_agg(kind(i.id), kind(due) ORDER BY kind(m)) FILTER (WHERE kind(big) > 'a') AS a
  FROM item i JOIN keyed k ON kind(k.id) IN (kind(i.id), kind(name))
> a text
> int
WITH RECURSIVE r (n, t) AS (SELECT 1, kind(1.5) UNION ALL SELECT n + 1, kind(n) FROM r WHERE n < 2)
  SELECT t FROM r ORDER BY n
> t text
> numeric
> int
SELECT kind(t) AS a, kind(n) AS b FROM item, unnest(tags) t, generate_series(1, length(kind(1))) n
> a text | b text
> text | int
> text | int
> text | int
SELECT k FROM kind(1.5) k
> k text
> numeric
SELECT greatest(kind(1), kind(true)) AS a, kind(1) = ANY (ARRAY[kind(2)]) AS b,
  kind(ARRAY['a']) AS c, kind(due + 1) AS d, kind(coalesce(NULL, id)) AS e FROM item
> a text | b bool | c text | d text | e text
> int | t | texts | timestamp | int
SELECT kind(id) FROM item FOR UPDATE
> kind text
> int
INSERT INTO keyed VALUES (1, kind(1.5)) ON CONFLICT (id) DO UPDATE SET note = kind(excluded.id)
> 1 changed
MERGE INTO keyed k USING item i ON k.id = i.id WHEN MATCHED THEN UPDATE SET note = kind(i.price)
> 1 changed
CREATE TABLE kinds AS SELECT note, kind(id) AS k FROM keyed
SELECT * FROM kinds
> note text | k text
> numeric | int
refused 42P17: CREATE INDEX ON item (kind(id))
CREATE SEQUENCE counter
INSERT INTO kinds VALUES ('next', kind(nextval('counter'))) RETURNING k
> k text
> numeric
DO $$ BEGIN IF kind(1) = 'int' THEN UPDATE kinds SET k = kind(1.5); END IF; END $$
SELECT DISTINCT k FROM kinds
> k text
> numeric
CREATE FUNCTION form(x jsonb) RETURNS text RETURN 'jsonb'
CREATE FUNCTION form(x interval) RETURNS text RETURN 'interval'
CREATE FUNCTION form(x timestamp) RETURNS text RETURN 'timestamp'
CREATE FUNCTION form(x timestamptz) RETURNS text RETURN 'timestamptz'
CREATE FUNCTION form(x uuid) RETURNS text RETURN 'uuid'
CREATE FUNCTION form(x bytea) RETURNS text RETURN 'bytea'
CREATE FUNCTION form(x int[]) RETURNS text RETURN 'ints'
CREATE FUNCTION form(x bigint[]) RETURNS text RETURN 'bigints'
SELECT form('{}'::jsonb -> 'a') AS a, form(INTERVAL '1 day') AS b, form(now()) AS c, form(due) AS d,
  form(due + INTERVAL '1 day') AS e, form(gen_random_uuid()) AS f, form('a'::bytea) AS g,
  form(ARRAY[id]) AS h, form(ARRAY[big]) AS i, form(CURRENT_TIMESTAMP) AS j FROM item
> a text | b text | c text | d text | e text | f text | g text | h text | i text | j text
> jsonb | interval | timestamptz | timestamptz | timestamp | uuid | bytea | ints | bigints | timestamptz
-- Parameters
SELECT kind(?)
? integer 1
> kind text
> int
SELECT kind(?)
? text 1
> kind text
> text
SELECT kind(?) AS a, kind(?) AS b FROM item WHERE id = ?
? decimal 1.5
? boolean true
? integer 1
> a text | b text
> numeric | boolean
-- Preferred types, and ambiguity
CREATE FUNCTION wide(x bigint) RETURNS text RETURN 'bigint'
CREATE FUNCTION wide(x numeric) RETURNS text RETURN 'numeric'
fails 42725: SELECT wide(1)
fails 42725: SELECT wide('1') FROM item
CREATE FUNCTION wide(x float8) RETURNS text RETURN 'float8'
SELECT wide(1) AS a, wide('1') AS b, wide(1.5) AS c, wide(1::bigint) AS d
> a text | b text | c text | d text
> float8 | float8 | numeric | bigint
CREATE FUNCTION wide(x date) RETURNS text RETURN 'date'
fails 42725: SELECT wide('1')
CREATE FUNCTION pair(a int, b int) RETURNS text RETURN 'ints'
CREATE FUNCTION pair(a int, b date) RETURNS text RETURN 'date'
SELECT pair(1, '2')
> pair text
> ints
-- Defaults and names
CREATE FUNCTION area(side int) RETURNS int RETURN side * side
CREATE FUNCTION area(width int, height int DEFAULT 2, depth int DEFAULT 1) RETURNS int
  RETURN width * height * depth
fails 42725: SELECT area(3)
SELECT area(side => 3)::text AS a, area(width => 3)::text AS b, area(3, 4)::text AS c,
  area(3, depth => 5)::text AS d
> a text | b text | c text | d text
> 9 | 6 | 12 | 30
SELECT area(depth => id + 1, width := area(side => 2))::text AS a FROM item
> a text
> 16
SELECT area(height => ?, width => ?)
? integer 2
? integer 5
> area int4
> 10
fails 42883: SELECT area(radius => 3)
fails 42883: SELECT area(3, width => 3)
-- FROM, CALL and bodies
CREATE FUNCTION found(n int) RETURNS SETOF item LANGUAGE sql AS 'SELECT * FROM item WHERE id = n'
CREATE FUNCTION found(t text) RETURNS TABLE (cost numeric) LANGUAGE sql
  AS 'SELECT price FROM item WHERE name = t'
SELECT name FROM found(1)
> name varchar
> pen
SELECT kind(cost) FROM found('pen')
> kind text
> numeric
SELECT kind(f.due) AS a, kind(g.cost) AS b FROM keyed k, found(k.id) f, found(f.name) g
> a text | b text
> timestamp | numeric
CREATE FUNCTION cost_of(cost numeric) RETURNS numeric LANGUAGE sql
  AS $$ SELECT cost FROM (SELECT * FROM found('pen')) f $$
SELECT cost_of(7) = price AS a FROM item
> a bool
> t
CREATE PROCEDURE put(n int, OUT said text) LANGUAGE plpgsql AS $$ BEGIN
  UPDATE keyed SET note = kind(n); said := kind(n * 1.5); END $$
CREATE PROCEDURE put(t text, OUT said text) LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN
  CALL put(said => said, n => length(t));
  FOR r IN SELECT due FROM item LOOP said := said || ' ' || kind(r.due); END LOOP; END $$
CALL put(1, NULL)
> said text
> numeric
CALL put('a', NULL)
> said text
> numeric timestamp
CALL put(?, NULL)
? integer 1
> said text
> numeric
CREATE FUNCTION kind(d date, n int) RETURNS text LANGUAGE plpgsql AS $$
  DECLARE p numeric := n; r item%ROWTYPE; BEGIN
  RETURN kind(d) || kind(n) || kind(p) || kind(r.m) || (SELECT kind(price + n) FROM item); END $$
SELECT kind('2024-01-01', 1)
> kind text
> timestampintnumericmoodnumeric
SELECT kind(due, id) FROM item
> kind text
> timestampintnumericmoodnumeric
-- A trigger calls the function without parameters.
CREATE FUNCTION stamp(x int) RETURNS int RETURN x
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := kind(NEW.id) || stamp(NEW.id)::text; RETURN NEW; END $$
CREATE TRIGGER stamped BEFORE INSERT ON keyed FOR EACH ROW EXECUTE FUNCTION stamp()
INSERT INTO keyed VALUES (2, NULL) RETURNING note
> note text
> int2
fails 2BP01: DROP FUNCTION stamp()
DROP FUNCTION stamp(int)
DROP FUNCTION stamp CASCADE
-- Views keep their functions.
CREATE FUNCTION tag(x numeric) RETURNS text RETURN 'numeric'
CREATE VIEW tagged AS SELECT tag(id) AS t FROM item
refused 2BP01: CREATE FUNCTION tag(x int) RETURNS text RETURN 'int'
CREATE FUNCTION tag(x text) RETURNS text RETURN 'text'
CREATE OR REPLACE FUNCTION tag(x numeric) RETURNS text RETURN 'number'
CREATE OR REPLACE FUNCTION tag(x text) RETURNS text RETURN 'string'
ALTER TABLE item RENAME COLUMN id TO number
SELECT t, tag(t) FROM tagged
> t text | tag text
> number | string
fails 2BP01: DROP FUNCTION tag(numeric)
fails 42725: DROP FUNCTION tag
fails 42725: ALTER FUNCTION tag STABLE
ALTER FUNCTION tag(text) STRICT
COMMENT ON FUNCTION tag(text) IS 'for texts'
fails 42723: ALTER FUNCTION tag(text) RENAME TO kind
ALTER FUNCTION tag(text) RENAME TO wide
SELECT wide('1') AS a, wide(NULL) AS b, t FROM tagged
> a text | b text | t text
> string | NULL | number
DROP FUNCTION tag CASCADE
-- The catalog
ALTER TYPE mood RENAME TO temper
SELECT kind(m) FROM item
> kind text
> mood
DROP FUNCTION kind(int), kind(text[])
ALTER TABLE item DROP COLUMN m
DROP TYPE temper CASCADE
SELECT p.udt_name FROM information_schema.routines r
  JOIN information_schema.parameters p ON p.specific_name = r.specific_name
  WHERE r.routine_name = 'kind' AND p.ordinal_position = 1 ORDER BY 1
> udt_name name
> bool
> date
> numeric
> text
> timestamp
SELECT count(DISTINCT oid) AS n FROM pg_proc WHERE proname = 'kind'
> n int8
> 5
SELECT kind(1)
> kind text
> numeric
-- Some names of built-in functions are free for users.
CREATE FUNCTION currval(n int) RETURNS text RETURN 'x'
CREATE FUNCTION enum_first(a int, b int) RETURNS text RETURN 'y'
CREATE FUNCTION justify_days(n int) RETURNS text RETURN 'z'
SELECT currval(id) AS a, enum_first(id, 2) AS b, justify_days(id) AS c FROM (SELECT 1 AS id) AS one
> a text | b text | c text
> x | y | z
refused 0AL01: CREATE FUNCTION upper(n int) RETURNS int RETURN n
-- A serial key chooses by its declared type. In a variable that is not known, so it needs a cast.
CREATE TABLE counted (id serial PRIMARY KEY, note text)
CREATE TABLE big_counted (id bigserial PRIMARY KEY, note text)
CREATE FUNCTION width(x int) RETURNS text RETURN 'int'
CREATE FUNCTION width(x numeric) RETURNS text RETURN 'numeric'
INSERT INTO counted (note) VALUES ('a') RETURNING width(id) AS w
> w text
> int
INSERT INTO big_counted (note) VALUES ('a') RETURNING width(id) AS w
> w text
> numeric
ALTER TABLE counted ADD COLUMN n int
CREATE VIEW widths AS SELECT id, width(id) AS w FROM counted
SELECT w, width(id + 1) AS a, width(id::bigint) AS b FROM widths
> w text | a text | b text
> int | int | numeric
CREATE VIEW successors AS SELECT id + 1 AS k FROM counted
refused 42725: SELECT width(k) FROM successors
refused 42725: DO $$ DECLARE r record; BEGIN
  SELECT * INTO r FROM counted; PERFORM width(r.id); END $$
CREATE FUNCTION note_width() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.note := width(NEW.id::int); RETURN NEW; END $$
CREATE TRIGGER noted BEFORE UPDATE ON counted FOR EACH ROW EXECUTE FUNCTION note_width()
UPDATE counted SET n = 1 RETURNING note
> note text
> int
CREATE OR REPLACE FUNCTION note_width() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN NEW.note := width(NEW.id); RETURN NEW; END $$
refused 42725: UPDATE counted SET n = 2

-- A regclass is passed on to another routine of the name.
CREATE TABLE watched (n int)
CREATE FUNCTION watch(t regclass, how text) RETURNS text LANGUAGE sql AS $$ SELECT t || how $$
CREATE FUNCTION watch(t regclass) RETURNS text LANGUAGE sql AS $$ SELECT watch($1, '!') $$
SELECT watch('watched')
> watch text
> watched!
