CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy', '10', 'it''s')
fails 42710: CREATE TYPE mood AS ENUM ('a')
refused 0AL01: CREATE TYPE pair AS (a INT, b INT)
refused 0AL01: CREATE TYPE span AS RANGE (subtype = int)
CREATE TABLE p (id INT PRIMARY KEY, m mood DEFAULT 'ok'::mood, note TEXT)
INSERT INTO p VALUES (1, 'happy', 'sad'), (2, 'sad', 'ok'), (3, NULL, NULL), (4, '10', 'ok')
> 4 changed
INSERT INTO p (id) VALUES (5)
> 1 changed
fails 22P02: INSERT INTO p (id, m) VALUES (6, 'Sad')
fails 22P02: SELECT id FROM p WHERE m = 'nope'
fails 22P02: UPDATE p SET m = (note || 'x')::mood
SELECT id FROM p ORDER BY m
> id int4
> 2
> 5
> 1
> 4
> 3
SELECT DISTINCT m AS x FROM p ORDER BY x DESC
> x mood
> NULL
> 10
> happy
> ok
> sad
SELECT * FROM (SELECT m FROM p UNION SELECT 'it''s') AS q ORDER BY 1
> m mood
> sad
> ok
> happy
> 10
> it's
> NULL
SELECT * FROM p ORDER BY 2
> id int4 | m mood | note text
> 2 | sad | ok
> 5 | ok | NULL
> 1 | happy | sad
> 4 | 10 | ok
> 3 | NULL | NULL
SELECT id FROM p ORDER BY m::text
> id int4
> 4
> 1
> 5
> 2
> 3
SELECT id, m > 'ok', m BETWEEN 'sad' AND 'happy', m IN ('sad', 'ok'), (m, id) < ('ok', 9) FROM p ORDER BY id
> id int4 | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> 1 | t | t | f | f
> 2 | f | t | t | t
> 3 | NULL | NULL | NULL | NULL
> 4 | t | f | f | f
> 5 | f | t | t | t
SELECT min(m), max(m), max(m) FILTER (WHERE id < 3), string_agg(m::text, ',' ORDER BY m) FROM p
> min mood | max mood | max mood | string_agg text
> sad | 10 | happy | sad,ok,happy,10
SELECT id, rank() OVER (ORDER BY m), min(m) OVER (ORDER BY id), greatest(m, 'ok') FROM p ORDER BY id
> id int4 | rank int8 | min mood | greatest mood
> 1 | 3 | happy | happy
> 2 | 1 | sad | ok
> 3 | 5 | sad | ok
> 4 | 4 | sad | 10
> 5 | 2 | sad | ok
SELECT m, count(*) FROM p GROUP BY m ORDER BY m
> m mood | count int8
> sad | 1
> ok | 1
> happy | 1
> 10 | 1
> NULL | 1
SELECT id FROM p WHERE m >= ALL (SELECT m FROM p WHERE m IS NOT NULL)
> id int4
> 4
SELECT id FROM p ORDER BY coalesce(m, 'sad'), id
> id int4
> 2
> 3
> 5
> 1
> 4
SELECT enum_first(NULL::mood), enum_last(NULL::mood)
> enum_first mood | enum_last mood
> sad | it's
-- Stored definitions follow ALTER TYPE.
CREATE VIEW v AS SELECT id, m, note::mood AS n FROM p WHERE m > 'sad'
CREATE VIEW best AS SELECT max(m) AS m FROM p
CREATE INDEX good ON p (m) WHERE m > 'sad'
ALTER TYPE mood ADD VALUE 'meh' BEFORE 'ok'
ALTER TYPE mood ADD VALUE 'bliss'
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'meh' AFTER 'ok'
fails 42710: ALTER TYPE mood ADD VALUE 'meh'
fails 22023: ALTER TYPE mood ADD VALUE 'x' AFTER 'y'
INSERT INTO p VALUES (6, 'meh', 'bliss'), (7, 'bliss', 'meh')
> 2 changed
SELECT * FROM v ORDER BY m
> id int4 | m mood | n mood
> 6 | meh | bliss
> 5 | ok | NULL
> 1 | happy | sad
> 4 | 10 | ok
> 7 | bliss | meh
SELECT * FROM best
> m mood
> bliss
refused 2BP01: ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'
ALTER TYPE mood RENAME TO "PrintMood"
SELECT * FROM v WHERE n < 'bliss'::"PrintMood" ORDER BY m
> id int4 | m mood | n mood
> 1 | happy | sad
> 4 | 10 | ok
> 7 | bliss | meh
fails 42704: ALTER TYPE mood ADD VALUE 'x'
DROP VIEW v
DROP VIEW best
DROP INDEX good
ALTER TABLE p ADD later "PrintMood" NOT NULL DEFAULT 'ok'
ALTER TYPE "PrintMood" RENAME VALUE 'ok' TO 'fine'
INSERT INTO p (id) VALUES (8)
> 1 changed
SELECT * FROM p ORDER BY m, id
> id int4 | m mood | note text | later mood
> 2 | sad | ok | fine
> 6 | meh | bliss | fine
> 5 | fine | NULL | fine
> 8 | fine | NULL | fine
> 1 | happy | sad | fine
> 4 | 10 | ok | fine
> 7 | bliss | meh | fine
> 3 | NULL | NULL | fine
COMMENT ON TYPE "PrintMood" IS 'old'
-- The usual way to remove a label.
CREATE TYPE mood AS ENUM ('bliss', 'happy', 'fine', 'meh', 'sad')
ALTER TABLE p ALTER m DROP DEFAULT
fails 22P02: ALTER TABLE p ALTER m TYPE mood USING m::text::mood
DELETE FROM p WHERE m = '10'
> 1 changed
ALTER TABLE p ALTER m TYPE mood USING m::text::mood, ALTER m SET DEFAULT 'meh'
fails 42883: SELECT m = later FROM p
fails 2BP01: DROP TYPE "PrintMood"
DROP TYPE IF EXISTS absent, "PrintMood" CASCADE
SELECT * FROM p ORDER BY m, id
> id int4 | m mood | note text
> 7 | bliss | meh
> 1 | happy | sad
> 5 | fine | NULL
> 8 | fine | NULL
> 6 | meh | bliss
> 2 | sad | ok
> 3 | NULL | NULL
CREATE TABLE copied AS SELECT id, m FROM p
SELECT id FROM copied ORDER BY m, id
> id int4
> 7
> 1
> 5
> 8
> 6
> 2
> 3
CREATE CAST (character varying AS mood) WITH INOUT AS IMPLICIT
ALTER TABLE p ALTER m TYPE VARCHAR(9)
SELECT id FROM p ORDER BY m, id
> id int4
> 7
> 5
> 8
> 1
> 6
> 2
> 3
CREATE TYPE context_kind AS ENUM ('z', 'a'); CREATE TABLE k (c context_kind); INSERT INTO k VALUES ('a'), ('z')
SELECT c, 'a'::context_kind > 'z' FROM k ORDER BY c
> c context_kind | ?column? bool
> z | t
> a | t
-- Arrays.
SELECT enum_range(NULL::mood)::text
> enum_range text
> {bliss,happy,fine,meh,sad}
SELECT x FROM unnest(enum_range(NULL::mood)) AS x ORDER BY x
> x mood
> bliss
> happy
> fine
> meh
> sad
CREATE TABLE many (ms mood[])
INSERT INTO many VALUES ('{sad,meh}'), (ARRAY['happy']::mood[])
> 2 changed
fails 22P02: INSERT INTO many VALUES ('{nope}')
fails 22P02: UPDATE many SET ms = array_append(ms, 'nope')
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'
ALTER TYPE mood RENAME TO feeling
SELECT ms::text, 'blue' = ANY (ms) FROM many ORDER BY ms[1]
> ms text | ?column? bool
> {happy} | f
> {blue,meh} | t
-- A view with DISTINCT ON learns the place of a new label.
CREATE TYPE size AS ENUM ('small', 'large')
CREATE TABLE box (shelf int, s size)
CREATE VIEW smallest AS SELECT DISTINCT ON (shelf) shelf, s::text AS s FROM box ORDER BY shelf, box.s
ALTER TYPE size ADD VALUE 'tiny' BEFORE 'small'
INSERT INTO box VALUES (1, 'small'), (1, 'tiny')
> 2 changed
SELECT s FROM smallest
> s text
> tiny
