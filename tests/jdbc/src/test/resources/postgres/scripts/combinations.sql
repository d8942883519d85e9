CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE TABLE t (id INT PRIMARY KEY, m mood, j JSONB, a NUMERIC[], z TIMESTAMPTZ)
INSERT INTO t VALUES (1, 'ok', '{"o":[1,2]}', '{1.5,2}', '2024-01-01 23:30+00'), (2, 'sad', '{"o":[1.0,2]}', '{1.50,2}', NULL)
SELECT count(DISTINCT j), count(DISTINCT a), jsonb_agg(DISTINCT m), jsonb_agg(DISTINCT 11 - id) FILTER (WHERE id > 0) FROM t
SELECT count(*) FROM t GROUP BY j -> 'o', a
SELECT count(*) FROM (SELECT DISTINCT j, a FROM t) q
SELECT count(*) FROM (SELECT j FROM t UNION SELECT j FROM t) q
SELECT nullif(j -> 'o', '[1,2]'), nullif(a, '{1.5,2}'), count(*) OVER (PARTITION BY j) FROM t
SELECT m FROM t UNION ALL SELECT 'sad' ORDER BY m LIMIT 2
WITH RECURSIVE r(j) AS (SELECT '[1,2]'::jsonb UNION SELECT j - 0 FROM r) SELECT count(*) FROM r
SELECT id FROM t WHERE length(j ->> 'o') = 6 AND j ->> 'o' ~ ', '
CREATE VIEW v AS SELECT (SELECT max(z) FROM t) + interval '1 hour' AS z
SELECT z AT TIME ZONE 'Asia/Tokyo' FROM v
CREATE VIEW w AS SELECT j -> 'o' AS o, a, count(*) n, jsonb_agg(DISTINCT m) ms FROM t GROUP BY o, a
SELECT n, ms FROM w
SELECT substring('a2c' FROM '2'), 'a'
  'b' -- a comment
  ''
  '''c'
refused 0AL01: SELECT DISTINCT ON (id) id, unnest(a) FROM t ORDER BY id
refused 42601: SELECT DISTINCT ON (m) id FROM t ORDER BY id
warns: UPDATE t SET m = 'ok' FROM v WHERE false RETURNING *
SELECT to_jsonb(q) FROM t LEFT JOIN (SELECT id, z FROM t) q ON q.id = t.id + 1 ORDER BY t.id
SELECT k, j -> k, j ->> k FROM (SELECT '{"$ref":1,"[0]":2,"a\"b":3,"":4,"$.x":5,"a\\":6}'::jsonb j) q, jsonb_object_keys(j) k ORDER BY k
