-- Forms that can answer otherwise than PostgreSQL, and so warn. These rows give the same answers.
CREATE TABLE item (id int PRIMARY KEY, "user" text, price numeric(6,2), ratio float8, doc jsonb, sold timestamptz)
INSERT INTO item VALUES (1, 'ann', 4.00, 4, '{"a": 1}', NULL)
> 1 changed

warns: SELECT sqrt(price) = 2 AS same FROM item
> same bool
> t
warns: SELECT id FROM item WHERE id IN (SELECT id FROM item WHERE price ^ 2 > 1)
> id int4
> 1
warns: SELECT var_pop(id) = 0 AS same FROM item
> same bool
> t
quiet: SELECT round(sqrt(price), 2) AS a, stddev_pop(id)::float8 AS b, sqrt(ratio) AS c, sqrt(id) AS d FROM item GROUP BY id
> a numeric | b float8 | c float8 | d float8
> 2.00 | 0 | 2 | 1

warns: SELECT user IS NULL AS missing FROM item
> missing bool
> f
quiet: SELECT "user", item."user", current_user IS NULL AS missing FROM item
> user text | user text | missing bool
> ann | ann | f
warns: SELECT id AS item FROM item WHERE item IS NULL
> item int4
quiet: SELECT id AS item FROM item WHERE item.* IS NULL
> item int4

warns: SELECT to_char(sold, 'HH24 TZ') FROM item
> to_char text
> NULL
quiet: SELECT to_char(sold, 'HH24 TZH:TZM') FROM item
> to_char text
> NULL
quiet: SELECT length(ARRAY[sold]::text) FROM item
> length int4
> 6
quiet: SELECT to_jsonb(array_agg(sold)) IS NULL AS missing FROM item
> missing bool
> f
quiet: SELECT ARRAY[id]::text, jsonb_agg(sold) IS NULL AS missing FROM item GROUP BY id
> array text | missing bool
> {1} | f

warns: SELECT count(x) FROM unnest(ARRAY[interval '10 days', interval '9 days']) x
> count int8
> 2
warns: SELECT doc ->> '$.b' AS b FROM item
> b text
> NULL
quiet: SELECT doc ->> '$ref' AS b, doc ->> 'a' AS a FROM item
> b text | a text
> NULL | 1
warns: SELECT key::text FROM json_each('{"a": 1}')
> key text
> a
quiet: SELECT key FROM item, jsonb_each(doc)
> key text
> a
warns: SELECT '[null, null]'::jsonb ->> 0 + 1 IS NULL AS missing
> missing bool
> t

warns: SELECT id, (SELECT count(*) FROM item i WHERE i.id < item.id) AS n FROM item GROUP BY ROLLUP (id) ORDER BY id
> id int4 | n int8
> 1 | 0
> NULL | 0
warns: SELECT 'all'::text AS kind, count(*) FROM item GROUP BY ROLLUP (kind) HAVING count(*) > 1
> kind text | count int8
quiet: SELECT 'all' AS kind, id, count(*) FROM item GROUP BY ROLLUP (id) ORDER BY id
> kind text | id int4 | count int8
> all | 1 | 1
> all | NULL | 1
warns: SELECT count(*) FROM item, generate_series(1, 2) g RIGHT JOIN item i ON i.id = g
> count int8
> 1
quiet: SELECT count(*) FROM item, item h RIGHT JOIN item i ON i.id = h.id
> count int8
> 1

warns: INSERT INTO item (id) VALUES (1), (2) ON CONFLICT (id) DO UPDATE SET ratio = (SELECT max(ratio) FROM item i WHERE i.id <= item.id)
> 2 changed
quiet: INSERT INTO item (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET ratio = (SELECT max(ratio) FROM item i WHERE i.id <= item.id)
> 1 changed

-- Definitions.
warns: CREATE TABLE fee (amount money)
warns: CREATE TABLE budget (thousands numeric(5,-3))
warns: CREATE TABLE curve (points numeric[])
quiet: CREATE TABLE prices (amounts numeric(6,2)[], names text[])
warns: CREATE TABLE note (written timestamp CHECK (written <= now()))
warns: CREATE TABLE offer (ends timestamptz DEFAULT '2030-01-01')
warns: ALTER TABLE offer ALTER COLUMN ends SET DEFAULT '2031-01-01 10:00'
quiet: CREATE TABLE sale (ends timestamptz DEFAULT '2030-01-01 00:00+01', day date DEFAULT '2030-01-01')
CREATE VIEW offers AS SELECT * FROM offer
CREATE VIEW counted AS SELECT count(*) AS n FROM sale WHERE EXISTS (SELECT * FROM sale)
warns: ALTER TABLE offer ADD COLUMN title text
quiet: ALTER TABLE sale ADD COLUMN title text
warns: CREATE VIEW recent AS SELECT id FROM item WHERE sold > '2026-01-01'
warns: CREATE TABLE shift (begins timestamptz CHECK (extract(hour FROM begins) >= 6))
warns: ALTER TABLE sale ADD CHECK (ends > day)
quiet: ALTER TABLE sale ADD CHECK ((ends AT TIME ZONE 'UTC')::date >= day)
quiet: CREATE TABLE stay (begins timestamptz, ends timestamptz, day date, CHECK (begins < ends), CHECK (day > '2020-01-01'))

-- The SQL that Lockstep writes itself gives no warning.
quiet: WITH gone AS (DELETE FROM item WHERE id = 2 RETURNING id) SELECT id FROM gone
> id int4
> 2
