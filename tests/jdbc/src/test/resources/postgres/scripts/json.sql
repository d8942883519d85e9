-- JSONB has a normal form, and JSON keeps its text.
CREATE TABLE d (id INT PRIMARY KEY, b JSONB DEFAULT '{}'::jsonb, j JSON)
INSERT INTO d VALUES (1, '{"tags":["a","b"],"n":1.50,"n":10,"o":{"y":null,"x":true},"é":"a\n\u00e9"}', '{"b":1,  "a": [1, 2]}')
INSERT INTO d VALUES (2, '{"n": 9, "$ref": 1, "": 2, "a.b": 3, "q\"": 4, "0": 5, "[0]": 6}', '1.0'), (3, '1.0', NULL), (4, '[1e2, "a", [], {}]', '"x"'), (5, NULL, 'null')
INSERT INTO d (id) VALUES (6) RETURNING b
SELECT * FROM d ORDER BY id
fails 22P02: UPDATE d SET b = '{"a": '
fails 22P02: UPDATE d SET j = '{a: 1}'
fails 22P02: UPDATE d SET b = ('[1,' || id || ',]')::jsonb
fails 22P05: SELECT '"\u0000"'::jsonb
fails 22P02: SELECT '"\ud83d"'::jsonb
refused 22003: SELECT '1e999999999'::jsonb
SELECT j::jsonb, b::json, b::text, '"\ud83d\ude00"'::jsonb, '-0.0'::jsonb FROM d ORDER BY id
-- Extraction
SELECT b -> 'o', b ->> 'o', b -> 'o' ->> 'x', b -> 'o' ->> 'y', b -> 'tags' -> -1, b ->> 'é', b -> 2, b ->> 3 FROM d ORDER BY id
SELECT b ->> '$ref', b -> '', b -> 'a.b', b -> 'q"', b -> '0', b -> '[0]' FROM d ORDER BY id
SELECT b #> '{tags,0}', b #>> '{o}', b #>> ARRAY['o', 'x'], j #> '{a}', b['tags'][1], b #> '{}' FROM d ORDER BY id
SELECT jsonb_extract_path(b, 'o', 'x'), json_extract_path_text(j, 'a', '1'), jsonb_typeof(b), json_typeof(j) FROM d ORDER BY id
SELECT (b -> 'n')::int + 1, (b ->> 'n')::numeric, (b -> 'o' -> 'x')::boolean, j::jsonb -> 'a', j::jsonb ->> 'a' FROM d ORDER BY id
SELECT id, coalesce(b ->> 'tags', 'none') FROM d WHERE b ->> 'tags' LIKE '%"a", "b"%'
SELECT id FROM d WHERE b ->> 'tags' = '["a", "b"]'
-- Comparison
SELECT id FROM d WHERE b = '1' OR b -> 'o' = '{"x":true,"y":null}' OR b IN ('{}', '[]') ORDER BY id
SELECT id FROM d WHERE b -> 'n' > '9' AND b IS NOT NULL
SELECT id FROM d ORDER BY b -> 'n', id
SELECT b -> 'n' AS b FROM d ORDER BY b DESC
SELECT v::jsonb FROM (VALUES ('[]'), ('null'), ('-1.5'), ('-1'), ('-10'), ('0'), ('0.01'), ('"a"'), ('true'), ('[2]'), ('[1,1]'), ('{"aa":1}'), ('{"b":1}')) t (v) ORDER BY 1
fails 42883: SELECT b = 1 FROM d
SELECT b @> '{"tags":["b"]}', b @> '"a"', '{"n":10.0}' <@ b, b @> '{"tags":"a"}', b ? 'a', b ?| ARRAY['n', 'z'], b ?& '{n,o}' FROM d ORDER BY id
-- Changes
SELECT b || '{"n": 0}', b || b, coalesce(b, '[ ]') || '[1]'::jsonb, 'x'::text || b FROM d ORDER BY id
SELECT b - 'n' - 'a', b - ARRAY['o', 'tags'], (b -> 'tags') - 0, b || '{"z":1}'::jsonb - 'z' FROM d WHERE id <> 3 ORDER BY id
fails 22023: SELECT b - 'n' FROM d
SELECT b #- '{tags,-1}', jsonb_set(b, '{o,z}', '[1]'), jsonb_set(b, '{z}', '1', false), jsonb_set(b, '{tags,9}', to_jsonb(id)), jsonb_set(b, '{n}', NULL) FROM d WHERE id < 3 ORDER BY id
SELECT jsonb_insert(b, '{tags,0}', '0'), jsonb_insert(b, ARRAY['tags', '0'], '0', true), jsonb_array_length(b -> 'tags') FROM d WHERE id = 1
fails 22023: SELECT jsonb_insert(b, '{n}', '0') FROM d WHERE id = 1
fails 22023: SELECT jsonb_array_length(b) FROM d
SELECT jsonb_strip_nulls(b), json_strip_nulls(j), jsonb_pretty(b) FROM d ORDER BY id
UPDATE d SET b = jsonb_set(b, '{n}', ((b ->> 'n')::int + 1)::text::jsonb) - 'é' WHERE b ? 'n'
INSERT INTO d (id, b) VALUES (1, '{"new": 1}') ON CONFLICT (id) DO UPDATE SET b = d.b || excluded.b RETURNING b
-- Construction
CREATE TABLE r (id INT PRIMARY KEY, s TEXT, p DECIMAL(6,2), ok BOOLEAN, at TIMESTAMP, x FLOAT8, b JSONB, raw BYTEA, l INT[])
INSERT INTO r VALUES (1, '{"a"}', 1.5, true, '2026-01-02 03:04:05.5', 0.1, '{"a":1}', 'ab', '{1,NULL}'), (2, NULL, 10, false, '2026-01-02', 2, NULL, NULL, '{}')
SELECT to_jsonb(r), row_to_json(r), to_json(s), to_jsonb(r) - 'id', to_jsonb(r.*) FROM r ORDER BY id
SELECT json_build_object('s', s, id, p * 2, 'b', b -> 'a', 't', true), jsonb_build_array(ok, NULL, 1.50, at::date), jsonb_build_object() FROM r ORDER BY id
SELECT json_agg(s ORDER BY id DESC), jsonb_agg(DISTINCT id / 5), jsonb_object_agg(id, b), json_object_agg(id, ok), coalesce(jsonb_agg(id) FILTER (WHERE id > 5), '[]') FROM r
SELECT jsonb_agg(t) FROM (SELECT id, ok, (SELECT json_agg(id ORDER BY id) FROM d) AS ids FROM r ORDER BY id) t
SELECT d.id, jsonb_agg(r) FROM d LEFT JOIN r ON r.id = d.id GROUP BY d.id ORDER BY 1
fails 22023: SELECT jsonb_build_object(s, 1) FROM r
fails 42703: SELECT to_jsonb(missing) FROM r
-- Sets
SELECT e, e ->> 1 FROM d, jsonb_array_elements(b) e WHERE id = 4
SELECT t FROM d, jsonb_array_elements_text(b -> 'tags') t ORDER BY t
SELECT key, value FROM d, jsonb_each(b) WHERE id = 1 ORDER BY 1
SELECT e.key, e.value FROM d, json_each_text(j) e WHERE id = 1 ORDER BY 1
SELECT jsonb_object_keys(b) FROM d WHERE id = 1
SELECT value FROM json_array_elements('[1, {"a":  2}]')
SELECT (SELECT jsonb_agg(e) FROM jsonb_array_elements(b -> 'tags') e WHERE e <> '"a"') FROM d ORDER BY id
fails 22023: SELECT * FROM jsonb_array_elements('{}')
refused 0AL01: SELECT b @? '$.n' FROM d
refused 0AL01: SELECT jsonb_path_exists(b, '$.n') FROM d
-- Definitions
CREATE TABLE c (b JSONB CHECK (jsonb_typeof(b) = 'object' AND b <> '{"k":0}'), k TEXT GENERATED ALWAYS AS (b ->> 'k') STORED, t TEXT DEFAULT '[1,2]')
CREATE UNIQUE INDEX c_k ON c ((b ->> 'k'))
CREATE VIEW v AS SELECT b -> 'k' AS k, b || '{"v":1}' AS m FROM c ORDER BY 1
INSERT INTO c (b) VALUES ('{"k":10}'), ('{"k":9}')
ALTER TABLE c ALTER t DROP DEFAULT, ALTER t TYPE jsonb USING t::jsonb, ADD e JSONB NOT NULL DEFAULT '{"a":[]}'
fails 23514: INSERT INTO c (b) VALUES ('[]')
fails 23505: INSERT INTO c (b) VALUES ('{"k":9}')
SELECT k, m - 'k' FROM v ORDER BY k
CREATE TABLE copied AS SELECT t, e -> 'a' AS a FROM c
SELECT t || a FROM copied
ALTER TABLE c ALTER t TYPE text
UPDATE c SET t = t || '!' RETURNING t
SELECT b FROM c WHERE k = '9' UNION SELECT '{"k":9}'
SELECT b -> 'k', count(*) FROM c GROUP BY ROLLUP (b -> 'k') ORDER BY 2, 1
CREATE TABLE alike (LIKE r, more JSONB)
INSERT INTO alike (id, b, more) VALUES (1, '[1,2]', '1.0') RETURNING b, more
CREATE DOMAIN document AS JSONB CHECK (VALUE ? 'k')
CREATE TABLE checked (id INT, d document, t TEXT CHECK (t::jsonb @> '[1]'))
INSERT INTO checked VALUES (1, '{"k":1}', '[1,2]')
ALTER TABLE checked ALTER t TYPE jsonb USING t::jsonb
ALTER TABLE checked RENAME d TO doc
SELECT DISTINCT ON (t) doc, t, ARRAY[t] FROM checked ORDER BY t
SELECT x.docs -> 0 FROM checked, LATERAL (SELECT jsonb_agg(r.*) AS docs FROM r WHERE r.id = checked.id) x
