CREATE TABLE post (id INT PRIMARY KEY, name VARCHAR(9), tags TEXT[] DEFAULT '{ }',
  path INT[] DEFAULT ARRAY[1, 2], codes VARCHAR(3)[] DEFAULT ARRAY[]::varchar[],
  prices NUMERIC(6,2) ARRAY, CHECK (cardinality(tags) < 9))
INSERT INTO post VALUES (1, 'red', '{red, "b c" ,null,"NULL",a\,b,""}', '{10, 2}', '{a}', '{1.5,2.345}'),
  (2, 'blue', ARRAY['blue'], ARRAY[9, NULL], NULL, ARRAY[1]), (3, NULL, NULL, NULL, NULL, NULL)
> 3 changed
INSERT INTO post (id) VALUES (4)
> 1 changed
SELECT * FROM post ORDER BY id
> id int4 | name varchar | tags _text | path _int4 | codes _varchar | prices _numeric
> 1 | red | {red,"b c",NULL,"NULL","a,b",""} | {10,2} | {a} | {1.50,2.35}
> 2 | blue | {blue} | {9,NULL} | NULL | {1.00}
> 3 | NULL | NULL | NULL | NULL | NULL
> 4 | NULL | {} | {1,2} | {} | NULL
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
> array _numeric | array _bool | array _float8 | array _date | array _timestamp | array _int8 | array _text | time _time
> {1,2.50} | {t,NULL} | {0.1,1e+20} | {2026-01-02} | {"2026-01-02 03:04:05.1"} | {-1,3000000000} | {it's} | {10:00:00}
SELECT '{1.5,2.5}'::numeric[]::int[], '{1.5,2.5}'::float8[]::int[], ARRAY['1']::int[], ARRAY[true]::text[],
  '{abcd}'::varchar(2)[], '{A0EEBC999C0B4EF8BB6D6BB9BD380A11}'::uuid[], NULL::int[]
> int4 _int4 | int4 _int4 | array _int4 | array _text | varchar _varchar | uuid _uuid | int4 _int4
> {2,3} | {2,2} | {1} | {true} | {ab} | {a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11} | NULL
SELECT tags[1], tags[0], path[id] + 1, prices[1] * 2, tags[2:3], tags[:1], tags[5:], path[3:1], tags::text
  FROM post ORDER BY id
> tags text | tags text | ?column? int4 | ?column? numeric | tags _text | tags _text | tags _text | path _int4 | tags text
> red | NULL | 11 | 3.00 | {"b c",NULL} | {red} | {"a,b",""} | {} | {red,"b c",NULL,"NULL","a,b",""}
> blue | NULL | NULL | 2.00 | {} | {blue} | {} | {} | {blue}
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | {} | {} | {} | {} | {}
SELECT 'red' = ANY(tags), 'x' = ANY(tags), 'x' <> ALL(tags), name = ANY(tags), name <> ALL(tags),
  9 < ANY(path), 2 <= ALL(path), 9 <> ANY(path), id = ANY(path), 1.5 = ANY(prices) FROM post ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | NULL | NULL | t | f | t | t | t | f | t
> f | f | t | t | f | NULL | NULL | NULL | NULL | f
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> f | f | t | f | t | f | f | t | f | NULL
SELECT id = ANY('{1,NULL}'), id <> ALL('{}'), id = ANY(NULL::int[]), id > ALL(ARRAY[1, 2]) FROM post ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | t | NULL | f
> NULL | t | NULL | f
> NULL | t | NULL | t
> NULL | t | NULL | t
SELECT name LIKE ANY(ARRAY['r%', 'x']), name NOT ILIKE ALL('{R%,NULL}'), name LIKE ALL(tags) FROM post ORDER BY id
> ?column? bool | ?column? bool | ?column? bool
> t | f | f
> f | NULL | t
> NULL | NULL | NULL
> NULL | NULL | t
SELECT p.id, q.id FROM post p JOIN post q ON q.id = ANY(p.path) ORDER BY 1, 2
> id int4 | id int4
> 1 | 2
> 4 | 1
> 4 | 2
SELECT id FROM post WHERE id = ANY(ARRAY(SELECT id + 2 FROM post)) ORDER BY id
> id int4
> 3
> 4
fails 42883: SELECT id = ANY(tags) FROM post
SELECT tags || '{x}', path || id, 0 || path, path || NULL, prices || 1.234, codes || '{long}' FROM post ORDER BY id
> ?column? _text | ?column? _int4 | ?column? _int4 | ?column? _int4 | ?column? _numeric | ?column? _varchar
> {red,"b c",NULL,"NULL","a,b","",x} | {10,2,1} | {0,10,2} | {10,2} | {1.50,2.35,1.234} | {a,long}
> {blue,x} | {9,NULL,2} | {0,9,NULL} | {9,NULL} | {1.00,1.234} | {long}
> {x} | {3} | {0} | NULL | {1.234} | {long}
> {x} | {1,2,4} | {0,1,2} | {1,2} | {1.234} | {long}
SELECT tags @> '{red}', tags <@ ARRAY['blue', 'x'], path && '{2,NULL}', path @> path, prices @> '{1.5}'
  FROM post ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | f | t | t | t
> f | t | f | f | f
> NULL | NULL | NULL | NULL | NULL
> f | t | t | t | NULL
SELECT path = '{10, 2}', path < '{9,1}', prices = '{1}', tags <> '{}', tags IS NULL, path IN ('{1,2}', '{}')
  FROM post ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | f | f | t | f | f
> f | f | t | t | f | f
> NULL | NULL | NULL | NULL | t | NULL
> f | t | NULL | f | f | t
SELECT path FROM post ORDER BY path
> path _int4
> {1,2}
> {9,NULL}
> {10,2}
> NULL
SELECT DISTINCT path FROM post ORDER BY 1 DESC
> path _int4
> NULL
> {10,2}
> {9,NULL}
> {1,2}
SELECT coalesce(codes, '{long}'), CASE WHEN id = 2 THEN path ELSE prices END, nullif(tags, '{}') FROM post ORDER BY id
> coalesce _varchar | prices _numeric | nullif _text
> {a} | {1.50,2.35} | {red,"b c",NULL,"NULL","a,b",""}
> {long} | {9,NULL} | {blue}
> {long} | NULL | NULL
> {} | NULL | NULL
SELECT array_length(tags, 1), array_length(tags, 2), array_lower(tags, 1), array_upper(path, 1),
  cardinality(tags), array_position(tags, NULL), array_position(path, 2, 2), array_positions(path, 2)
  FROM post ORDER BY id
> array_length int4 | array_length int4 | array_lower int4 | array_upper int4 | cardinality int4 | array_position int4 | array_position int4 | array_positions _int4
> 6 | NULL | 1 | 2 | 6 | 3 | 2 | {2}
> 1 | NULL | 1 | 2 | 1 | NULL | NULL | {}
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | 2 | 0 | NULL | 2 | {2}
SELECT array_append(tags, 'x'), array_prepend(NULL, path), array_cat(path, path), array_remove(tags, NULL),
  array_replace(path, 2, id), array_to_string(tags, '|'), array_to_string(path, '', '*') FROM post ORDER BY id
> array_append _text | array_prepend _int4 | array_cat _int4 | array_remove _text | array_replace _int4 | array_to_string text | array_to_string text
> {red,"b c",NULL,"NULL","a,b","",x} | {NULL,10,2} | {10,2,10,2} | {red,"b c","NULL","a,b",""} | {10,1} | red\|b c\|NULL\|a,b\| | 102
> {blue,x} | {NULL,9,NULL} | {9,NULL,9,NULL} | {blue} | {9,NULL} | blue | 9*
> {x} | {NULL} | NULL | NULL | NULL | NULL | NULL
> {x} | {NULL,1,2} | {1,2,1,2} | {} | {1,4} | '' | 12
SELECT string_to_array('a,,b,', ','), string_to_array('', ','), string_to_array('ab', NULL),
  string_to_array('ab', ''), string_to_array('a--b', '--', 'b'), (string_to_array('1,2', ',')::int[])[2]
> string_to_array _text | string_to_array _text | string_to_array _text | string_to_array _text | string_to_array _text | string_to_array int4
> {a,"",b,""} | {} | {a,b} | {ab} | {a,NULL} | 2
SELECT array_agg(name ORDER BY id DESC), array_agg(DISTINCT path[1]), array_agg(id) FILTER (WHERE id > 9),
  array_agg(prices[1] ORDER BY id), array_agg(id > 1 ORDER BY id), 2 = ANY(array_agg(id)),
  (array_agg(name ORDER BY name))[1], array_agg(DISTINCT name ORDER BY name DESC) FROM post
> array_agg _varchar | array_agg _int4 | array_agg _int4 | array_agg _numeric | array_agg _bool | ?column? bool | array_agg varchar | array_agg _varchar
> {NULL,NULL,blue,red} | {1,9,10,NULL} | NULL | {1.50,1.00,NULL,NULL} | {f,t,t,t} | t | blue | {NULL,red,blue}
SELECT array_agg(id) OVER (ORDER BY id) FROM post ORDER BY id
> array_agg _int4
> {1}
> {1,2}
> {1,2,3}
> {1,2,3,4}
SELECT name, array_agg(id ORDER BY id) FROM post GROUP BY ROLLUP (name) ORDER BY count(*), min(id)
> name varchar | array_agg _int4
> red | {1}
> blue | {2}
> NULL | {3,4}
> NULL | {1,2,3,4}
SELECT ARRAY(SELECT id FROM post ORDER BY id DESC), ARRAY(SELECT name FROM post WHERE false)
> array _int4 | array _varchar
> {4,3,2,1} | {}
WITH RECURSIVE walk(n, path) AS (SELECT 1, ARRAY[1] UNION ALL
  SELECT n * 3 % 13, path || n * 3 % 13 FROM walk WHERE n * 3 % 13 <> ALL(path)) SELECT * FROM walk ORDER BY path
> n int4 | path _int4
> 1 | {1}
> 3 | {1,3}
> 9 | {1,3,9}

SELECT unnest(ARRAY[10, 9]) AS n ORDER BY n
> n int4
> 9
> 10
SELECT id, tag FROM post, unnest(tags) tag ORDER BY id, length(tag), tag
> id int4 | tag text
> 1 | ''
> 1 | a,b
> 1 | b c
> 1 | red
> 1 | 'NULL'
> 1 | NULL
> 2 | blue
SELECT id, unnest(path) FROM post ORDER BY 1, 2
> id int4 | unnest int4
> 1 | 2
> 1 | 10
> 2 | 9
> 2 | NULL
> 4 | 1
> 4 | 2
SELECT sum(p) FROM post CROSS JOIN LATERAL unnest(prices) AS u(p)
> sum numeric
> 4.85
SELECT * FROM unnest('{t,f}'::bool[]) WITH ORDINALITY u(b, n)
> b bool | n int8
> t | 1
> f | 2
SELECT * FROM unnest(ARRAY[1, 2], ARRAY['a'], NULL::date[]) u(n, s, d)
> n int4 | s text | d date
> 1 | a | NULL
> 2 | NULL | NULL

UPDATE post SET path[4] = 7, tags[1] = 'x y' WHERE id = 4 RETURNING path, tags
> path _int4 | tags _text
> {1,2,NULL,7} | {"x y"}
CREATE VIEW summary AS SELECT id, tags || name::text AS words, name = ANY(tags) AS own,
  name LIKE ANY(tags) AS alike, (SELECT array_agg(DISTINCT q.id) FROM post q) AS ids FROM post
SELECT words[1], own, alike, ids[2] + 1 FROM summary ORDER BY id
> words text | own bool | alike bool | ?column? int4
> red | t | t | 3
> blue | t | t | 3
> NULL | NULL | NULL | 3
> x y | NULL | NULL | 3
DROP VIEW summary
ALTER TABLE post ADD COLUMN roles TEXT[] NOT NULL DEFAULT ARRAY['user']::text[] CHECK (roles <@ '{user,admin}')
ALTER TABLE post ALTER COLUMN name TYPE TEXT[] USING ARRAY[name]
ALTER TABLE post ALTER COLUMN path TYPE BIGINT[]
UPDATE post SET roles = array_append(roles, 'admin') WHERE id = 1 RETURNING name, path, roles
> name _text | path _int8 | roles _text
> {red} | {10,2} | {user,admin}
fails 23514: UPDATE post SET roles = '{root}'
CREATE TABLE copied AS SELECT id, path, ARRAY[id] AS own FROM post
SELECT path[1] + own[1] FROM copied ORDER BY id
> ?column? int8
> 11
> 11
> NULL
> 5
CREATE TABLE job (s VARCHAR(9) CHECK ((s)::text = ANY ((ARRAY['a'::character varying, 'b'::character varying])::text[])),
  sizes INT[] CHECK (0 < ALL(sizes)))
CREATE UNIQUE INDEX job_open ON job (s) WHERE s = ANY ('{a}'::text[])
INSERT INTO job (s) VALUES ('a'), ('b'), ('b')
> 3 changed
fails 23505: INSERT INTO job (s) VALUES ('a')
fails 23514: INSERT INTO job (s) VALUES ('c')
fails 23514: INSERT INTO job VALUES ('b', '{1,0}')

CREATE TYPE feeling AS ENUM ('sad', 'glad')
CREATE TABLE diary (f feeling, fs feeling[] DEFAULT '{}', files BYTEA[], docs JSONB[])
INSERT INTO diary VALUES ('sad', '{glad,sad}', ARRAY['\x00ff'::bytea], ARRAY['{"a":1}'::jsonb])
> 1 changed
fails 22P02: INSERT INTO diary (fs) VALUES ('{mad}')
fails 22P02: UPDATE diary SET fs = array_append(fs, 'mad')
fails 22P02: UPDATE diary SET fs = string_to_array('mad', ',')::feeling[]
SELECT f = ANY(fs), fs || f, fs[1] > fs[2], fs::text[], files, length(files[1]), docs, docs[1] ->> 'a' FROM diary
> ?column? bool | ?column? _feeling | ?column? bool | fs _text | files _bytea | length int4 | docs _jsonb | ?column? text
> t | {glad,sad,sad} | t | {glad,sad} | {"\\\\x00ff"} | 2 | {"{\\"a\\": 1}"} | 1
SELECT e FROM diary, unnest(fs) e ORDER BY e
> e feeling
> sad
> glad
SELECT to_jsonb(ARRAY[true]), to_jsonb(fs), jsonb_build_object('a', ARRAY[1.5]) FROM diary
> to_jsonb jsonb | to_jsonb jsonb | jsonb_build_object jsonb
> [true] | ["glad", "sad"] | {"a": [1.5]}
ALTER TYPE feeling ADD VALUE 'mad'
UPDATE diary SET fs = fs || ARRAY['mad']::feeling[] RETURNING fs
> fs _feeling
> {glad,sad,mad}
ALTER TYPE feeling RENAME VALUE 'sad' TO 'very sad'
SELECT fs, f = ANY(fs), fs @> '{mad}', ARRAY[f], array_remove(fs, 'glad') FROM diary
> fs _feeling | ?column? bool | ?column? bool | array _feeling | array_remove _feeling
> {glad,"very sad",mad} | t | t | {"very sad"} | {"very sad",mad}
fails 22P02: INSERT INTO diary (fs) VALUES (ARRAY['sad']::feeling[])
SELECT array_agg(DISTINCT e) FROM diary, unnest(fs) e
> array_agg _feeling
> {"very sad",glad,mad}
