CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE TABLE t (id INT PRIMARY KEY, m mood, j JSONB, a NUMERIC[], z TIMESTAMPTZ)
INSERT INTO t VALUES (1, 'ok', '{"o":[1,2]}', '{1.5,2}', '2024-01-01 23:30+00'), (2, 'sad', '{"o":[1.0,2]}', '{1.50,2}', NULL)
> 2 changed
SELECT count(DISTINCT j), count(DISTINCT a), jsonb_agg(DISTINCT m), jsonb_agg(DISTINCT 11 - id) FILTER (WHERE id > 0) FROM t
> count int8 | count int8 | jsonb_agg jsonb | jsonb_agg jsonb
> 1 | 1 | ["sad", "ok"] | [9, 10]
SELECT count(*) FROM t GROUP BY j -> 'o', a
> count int8
> 2
SELECT count(*) FROM (SELECT DISTINCT j, a FROM t) q
> count int8
> 1
SELECT count(*) FROM (SELECT j FROM t UNION SELECT j FROM t) q
> count int8
> 1
SELECT nullif(j -> 'o', '[1,2]'), nullif(a, '{1.5,2}'), count(*) OVER (PARTITION BY j) FROM t
> nullif jsonb | nullif _numeric | count int8
> NULL | NULL | 2
> NULL | NULL | 2
SELECT m FROM t UNION ALL SELECT 'sad' ORDER BY m LIMIT 2
> m mood
> sad
> sad
WITH RECURSIVE r(j) AS (SELECT '[1,2]'::jsonb UNION SELECT j - 0 FROM r) SELECT count(*) FROM r
> count int8
> 3
SELECT id FROM t WHERE length(j ->> 'o') = 6 AND j ->> 'o' ~ ', '
> id int4
> 1
CREATE VIEW v AS SELECT (SELECT max(z) FROM t) + interval '1 hour' AS z
SELECT z AT TIME ZONE 'Asia/Tokyo' FROM v
> timezone timestamp
> 2024-01-02 09:30:00
CREATE VIEW w AS SELECT j -> 'o' AS o, a, count(*) n, jsonb_agg(DISTINCT m) ms FROM t GROUP BY o, a
SELECT n, ms FROM w
> n int8 | ms jsonb
> 2 | ["sad", "ok"]
SELECT substring('a2c' FROM '2'), 'a'
  'b' -- a comment
  ''
  '''c'
> substring text | ?column? text
> 2 | ab'c
refused 0AL01: SELECT DISTINCT ON (id) id, unnest(a) FROM t ORDER BY id
refused 42601: SELECT DISTINCT ON (m) id FROM t ORDER BY id
quiet: UPDATE t SET m = 'ok' FROM v WHERE false RETURNING t.*
> id int4 | m mood | j jsonb | a _numeric | z timestamptz
SELECT to_jsonb(q) FROM t LEFT JOIN (SELECT id, z FROM t) q ON q.id = t.id + 1 ORDER BY t.id
> to_jsonb jsonb
> {"z": null, "id": 2}
> NULL
SELECT k, j -> k, j ->> k FROM (SELECT '{"$ref":1,"[0]":2,"a\"b":3,"":4,"$.x":5,"a\\":6}'::jsonb j) q, jsonb_object_keys(j) k ORDER BY k
> k text | ?column? jsonb | ?column? text
> '' | 4 | 4
> $.x | 5 | 5
> $ref | 1 | 1
> [0] | 2 | 2
> a"b | 3 | 3
> a\\ | 6 | 6
