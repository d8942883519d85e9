CREATE TABLE post (id INT PRIMARY KEY, name VARCHAR(9), tags TEXT[] DEFAULT '{ }',
  path INT[] DEFAULT ARRAY[1, 2], codes VARCHAR(3)[] DEFAULT ARRAY[]::varchar[],
  prices NUMERIC(6,2) ARRAY, CHECK (cardinality(tags) < 9))
INSERT INTO post VALUES (1, 'red', '{red, "b c" ,null,"NULL",a\,b,""}', '{10, 2}', '{a}', '{1.5,2.345}'),
  (2, 'blue', ARRAY['blue'], ARRAY[9, NULL], NULL, ARRAY[1]), (3, NULL, NULL, NULL, NULL, NULL)
INSERT INTO post (id) VALUES (4)
SELECT * FROM post ORDER BY id
fails 22P02: UPDATE post SET path = '{a}'
fails 22P02: UPDATE post SET tags = '{a,}'
fails 22P02: UPDATE post SET tags = 'a'
fails 22001: UPDATE post SET codes = tags
fails 42804: UPDATE post SET path = tags
fails 23514: UPDATE post SET tags = tags || tags
refused 0AL01: UPDATE post SET path = '{{1},{2}}'
refused 0AL01: UPDATE post SET path = '[0:1]={1,2}'
refused 0AL01: UPDATE post SET path[0] = 2
refused 0AL01: SELECT ARRAY[ARRAY[1]]
refused 0AL01: SELECT array_agg(path) FROM post
refused 0AL01: SELECT max(path) FROM post

SELECT ARRAY[1, 2.50], ARRAY[true, NULL], ARRAY[0.1::float8, 1e20], ARRAY[DATE '2026-01-02'],
  ARRAY[TIMESTAMP '2026-01-02 03:04:05.1'], ARRAY[-1, 3000000000], ARRAY['it''s'], '{10:00}'::time[]
SELECT '{1.5,2.5}'::numeric[]::int[], '{1.5,2.5}'::float8[]::int[], ARRAY['1']::int[], ARRAY[true]::text[],
  '{abcd}'::varchar(2)[], '{A0EEBC999C0B4EF8BB6D6BB9BD380A11}'::uuid[], NULL::int[]
SELECT tags[1], tags[0], path[id] + 1, prices[1] * 2, tags[2:3], tags[:1], tags[5:], path[3:1], tags::text
  FROM post ORDER BY id
SELECT 'red' = ANY(tags), 'x' = ANY(tags), 'x' <> ALL(tags), name = ANY(tags), name <> ALL(tags),
  9 < ANY(path), 2 <= ALL(path), 9 <> ANY(path), id = ANY(path), 1.5 = ANY(prices) FROM post ORDER BY id
SELECT id = ANY('{1,NULL}'), id <> ALL('{}'), id = ANY(NULL::int[]), id > ALL(ARRAY[1, 2]) FROM post ORDER BY id
SELECT name LIKE ANY(ARRAY['r%', 'x']), name NOT ILIKE ALL('{R%,NULL}'), name LIKE ALL(tags) FROM post ORDER BY id
SELECT p.id, q.id FROM post p JOIN post q ON q.id = ANY(p.path) ORDER BY 1, 2
SELECT id FROM post WHERE id = ANY(ARRAY(SELECT id + 2 FROM post)) ORDER BY id
fails 42883: SELECT id = ANY(tags) FROM post
SELECT tags || '{x}', path || id, 0 || path, path || NULL, prices || 1.234, codes || '{long}' FROM post ORDER BY id
SELECT tags @> '{red}', tags <@ ARRAY['blue', 'x'], path && '{2,NULL}', path @> path, prices @> '{1.5}'
  FROM post ORDER BY id
SELECT path = '{10, 2}', path < '{9,1}', prices = '{1}', tags <> '{}', tags IS NULL, path IN ('{1,2}', '{}')
  FROM post ORDER BY id
SELECT path FROM post ORDER BY path
SELECT DISTINCT path FROM post ORDER BY 1 DESC
SELECT coalesce(codes, '{long}'), CASE WHEN id = 2 THEN path ELSE prices END, nullif(tags, '{}') FROM post ORDER BY id
SELECT array_length(tags, 1), array_length(tags, 2), array_lower(tags, 1), array_upper(path, 1),
  cardinality(tags), array_position(tags, NULL), array_position(path, 2, 2), array_positions(path, 2)
  FROM post ORDER BY id
SELECT array_append(tags, 'x'), array_prepend(NULL, path), array_cat(path, path), array_remove(tags, NULL),
  array_replace(path, 2, id), array_to_string(tags, '|'), array_to_string(path, '', '*') FROM post ORDER BY id
SELECT string_to_array('a,,b,', ','), string_to_array('', ','), string_to_array('ab', NULL),
  string_to_array('ab', ''), string_to_array('a--b', '--', 'b'), (string_to_array('1,2', ',')::int[])[2]
SELECT array_agg(name ORDER BY id DESC), array_agg(DISTINCT path[1]), array_agg(id) FILTER (WHERE id > 9),
  array_agg(prices[1] ORDER BY id), array_agg(id > 1 ORDER BY id), 2 = ANY(array_agg(id)),
  (array_agg(name ORDER BY name))[1], array_agg(DISTINCT name ORDER BY name DESC) FROM post
SELECT array_agg(id) OVER (ORDER BY id) FROM post ORDER BY id
SELECT name, array_agg(id ORDER BY id) FROM post GROUP BY ROLLUP (name) ORDER BY count(*), min(id)
SELECT ARRAY(SELECT id FROM post ORDER BY id DESC), ARRAY(SELECT name FROM post WHERE false)
WITH RECURSIVE walk(n, path) AS (SELECT 1, ARRAY[1] UNION ALL
  SELECT n * 3 % 13, path || n * 3 % 13 FROM walk WHERE n * 3 % 13 <> ALL(path)) SELECT * FROM walk ORDER BY path

SELECT unnest(ARRAY[10, 9]) AS n ORDER BY n
SELECT id, tag FROM post, unnest(tags) tag ORDER BY id, length(tag), tag
SELECT id, unnest(path) FROM post ORDER BY 1, 2
SELECT sum(p) FROM post CROSS JOIN LATERAL unnest(prices) AS u(p)
SELECT * FROM unnest('{t,f}'::bool[]) WITH ORDINALITY u(b, n)
SELECT * FROM unnest(ARRAY[1, 2], ARRAY['a'], NULL::date[]) u(n, s, d)

UPDATE post SET path[4] = 7, tags[1] = 'x y' WHERE id = 4 RETURNING path, tags
CREATE VIEW summary AS SELECT id, tags || name::text AS words, name = ANY(tags) AS own,
  name LIKE ANY(tags) AS alike, (SELECT array_agg(DISTINCT q.id) FROM post q) AS ids FROM post
SELECT words[1], own, alike, ids[2] + 1 FROM summary ORDER BY id
DROP VIEW summary
ALTER TABLE post ADD COLUMN roles TEXT[] NOT NULL DEFAULT ARRAY['user']::text[] CHECK (roles <@ '{user,admin}')
ALTER TABLE post ALTER COLUMN name TYPE TEXT[] USING ARRAY[name]
ALTER TABLE post ALTER COLUMN path TYPE BIGINT[]
UPDATE post SET roles = array_append(roles, 'admin') WHERE id = 1 RETURNING name, path, roles
fails 23514: UPDATE post SET roles = '{root}'
CREATE TABLE copied AS SELECT id, path, ARRAY[id] AS own FROM post
SELECT path[1] + own[1] FROM copied ORDER BY id
CREATE TABLE job (s VARCHAR(9) CHECK ((s)::text = ANY ((ARRAY['a'::character varying, 'b'::character varying])::text[])),
  sizes INT[] CHECK (0 < ALL(sizes)))
CREATE UNIQUE INDEX job_open ON job (s) WHERE s = ANY ('{a}'::text[])
INSERT INTO job (s) VALUES ('a'), ('b'), ('b')
fails 23505: INSERT INTO job (s) VALUES ('a')
fails 23514: INSERT INTO job (s) VALUES ('c')
fails 23514: INSERT INTO job VALUES ('b', '{1,0}')

CREATE TYPE feeling AS ENUM ('sad', 'glad')
CREATE TABLE diary (f feeling, fs feeling[] DEFAULT '{}', files BYTEA[], docs JSONB[])
INSERT INTO diary VALUES ('sad', '{glad,sad}', ARRAY['\x00ff'::bytea], ARRAY['{"a":1}'::jsonb])
fails 22P02: INSERT INTO diary (fs) VALUES ('{mad}')
fails 22P02: UPDATE diary SET fs = array_append(fs, 'mad')
fails 22P02: UPDATE diary SET fs = string_to_array('mad', ',')::feeling[]
SELECT f = ANY(fs), fs || f, fs[1] > fs[2], fs::text[], files, length(files[1]), docs, docs[1] ->> 'a' FROM diary
SELECT e FROM diary, unnest(fs) e ORDER BY e
SELECT to_jsonb(ARRAY[true]), to_jsonb(fs), jsonb_build_object('a', ARRAY[1.5]) FROM diary
ALTER TYPE feeling ADD VALUE 'mad'
UPDATE diary SET fs = fs || ARRAY['mad']::feeling[] RETURNING fs
ALTER TYPE feeling RENAME VALUE 'sad' TO 'very sad'
SELECT fs, f = ANY(fs), fs @> '{mad}', ARRAY[f], array_remove(fs, 'glad') FROM diary
fails 22P02: INSERT INTO diary (fs) VALUES (ARRAY['sad']::feeling[])
SELECT array_agg(DISTINCT e) FROM diary, unnest(fs) e
