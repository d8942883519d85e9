-- JSONB has a normal form, and JSON keeps its text.
CREATE TABLE d (id INT PRIMARY KEY, b JSONB DEFAULT '{}'::jsonb, j JSON)
INSERT INTO d VALUES (1, '{"tags":["a","b"],"n":1.50,"n":10,"o":{"y":null,"x":true},"é":"a\n\u00e9"}', '{"b":1,  "a": [1, 2]}')
> 1 changed
INSERT INTO d VALUES (2, '{"n": 9, "$ref": 1, "": 2, "a.b": 3, "q\"": 4, "0": 5, "[0]": 6}', '1.0'), (3, '1.0', NULL), (4, '[1e2, "a", [], {}]', '"x"'), (5, NULL, 'null')
> 4 changed
INSERT INTO d (id) VALUES (6) RETURNING b
> b jsonb
> {}
SELECT * FROM d ORDER BY id
> id int4 | b jsonb | j json
> 1 | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | {"b":1,  "a": [1, 2]}
> 2 | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | 1.0
> 3 | 1.0 | NULL
> 4 | [100, "a", [], {}] | "x"
> 5 | NULL | null
> 6 | {} | NULL
fails 22P02: UPDATE d SET b = '{"a": '
fails 22P02: UPDATE d SET j = '{a: 1}'
fails 22P02: UPDATE d SET b = ('[1,' || id || ',]')::jsonb
fails 22P05: SELECT '"\u0000"'::jsonb
fails 22P02: SELECT '"\ud83d"'::jsonb
refused 22003: SELECT '1e999999999'::jsonb
SELECT j::jsonb, b::json, b::text, '"\ud83d\ude00"'::jsonb, '-0.0'::jsonb FROM d ORDER BY id
> j jsonb | b json | b text | jsonb jsonb | jsonb jsonb
> {"a": [1, 2], "b": 1} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | "😀" | 0.0
> 1.0 | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | "😀" | 0.0
> NULL | 1.0 | 1.0 | "😀" | 0.0
> "x" | [100, "a", [], {}] | [100, "a", [], {}] | "😀" | 0.0
> null | NULL | NULL | "😀" | 0.0
> NULL | {} | {} | "😀" | 0.0
-- Extraction
SELECT b -> 'o', b ->> 'o', b -> 'o' ->> 'x', b -> 'o' ->> 'y', b -> 'tags' -> -1, b ->> 'é', b -> 2, b ->> 3 FROM d ORDER BY id
> ?column? jsonb | ?column? text | ?column? text | ?column? text | ?column? jsonb | ?column? text | ?column? jsonb | ?column? text
> {"x": true, "y": null} | {"x": true, "y": null} | true | NULL | "b" | a\né | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL | [] | {}
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT b ->> '$ref', b -> '', b -> 'a.b', b -> 'q"', b -> '0', b -> '[0]' FROM d ORDER BY id
> ?column? text | ?column? jsonb | ?column? jsonb | ?column? jsonb | ?column? jsonb | ?column? jsonb
> NULL | NULL | NULL | NULL | NULL | NULL
> 1 | 2 | 3 | 4 | 5 | 6
> NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | NULL
SELECT b #> '{tags,0}', b #>> '{o}', b #>> ARRAY['o', 'x'], j #> '{a}', b['tags'][1], b #> '{}' FROM d ORDER BY id
> ?column? jsonb | ?column? text | ?column? text | ?column? json | b jsonb | ?column? jsonb
> "a" | {"x": true, "y": null} | true | [1, 2] | "b" | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]}
> NULL | NULL | NULL | NULL | NULL | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1}
> NULL | NULL | NULL | NULL | NULL | 1.0
> NULL | NULL | NULL | NULL | NULL | [100, "a", [], {}]
> NULL | NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL | {}
SELECT jsonb_extract_path(b, 'o', 'x'), json_extract_path_text(j, 'a', '1'), jsonb_typeof(b), json_typeof(j) FROM d ORDER BY id
> jsonb_extract_path jsonb | json_extract_path_text text | jsonb_typeof text | json_typeof text
> true | 2 | object | object
> NULL | NULL | object | number
> NULL | NULL | number | NULL
> NULL | NULL | array | string
> NULL | NULL | NULL | null
> NULL | NULL | object | NULL
SELECT (b -> 'n')::int + 1, (b ->> 'n')::numeric, (b -> 'o' -> 'x')::boolean, j::jsonb -> 'a', j::jsonb ->> 'a' FROM d ORDER BY id
> ?column? int4 | numeric numeric | bool bool | ?column? jsonb | ?column? text
> 11 | 10 | t | [1, 2] | [1, 2]
> 10 | 9 | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL
SELECT id, coalesce(b ->> 'tags', 'none') FROM d WHERE b ->> 'tags' LIKE '%"a", "b"%'
> id int4 | coalesce text
> 1 | ["a", "b"]
SELECT id FROM d WHERE b ->> 'tags' = '["a", "b"]'
> id int4
> 1
-- Comparison
SELECT id FROM d WHERE b = '1' OR b -> 'o' = '{"x":true,"y":null}' OR b IN ('{}', '[]') ORDER BY id
> id int4
> 1
> 3
> 6
SELECT id FROM d WHERE b -> 'n' > '9' AND b IS NOT NULL
> id int4
> 1
SELECT id FROM d ORDER BY b -> 'n', id
> id int4
> 2
> 1
> 3
> 4
> 5
> 6
SELECT b -> 'n' AS b FROM d ORDER BY b DESC
> b jsonb
> NULL
> NULL
> NULL
> NULL
> 10
> 9
SELECT v::jsonb FROM (VALUES ('[]'), ('null'), ('-1.5'), ('-1'), ('-10'), ('0'), ('0.01'), ('"a"'), ('true'), ('[2]'), ('[1,1]'), ('{"aa":1}'), ('{"b":1}')) t (v) ORDER BY 1
> v jsonb
> []
> null
> "a"
> -10
> -1.5
> -1
> 0
> 0.01
> true
> [2]
> [1, 1]
> {"aa": 1}
> {"b": 1}
fails 42883: SELECT b = 1 FROM d
SELECT b @> '{"tags":["b"]}', b @> '"a"', '{"n":10.0}' <@ b, b @> '{"tags":"a"}', b ? 'a', b ?| ARRAY['n', 'z'], b ?& '{n,o}' FROM d ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | f | t | f | f | t | t
> f | f | f | f | f | t | f
> f | f | f | f | f | f | f
> f | t | f | f | t | f | f
> NULL | NULL | NULL | NULL | NULL | NULL | NULL
> f | f | f | f | f | f | f
-- Changes
SELECT b || '{"n": 0}', b || b, coalesce(b, '[ ]') || '[1]'::jsonb, 'x'::text || b FROM d ORDER BY id
> ?column? jsonb | ?column? jsonb | ?column? jsonb | ?column? text
> {"n": 0, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | [{"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]}, 1] | x{"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]}
> {"": 2, "0": 5, "n": 0, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | [{"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1}, 1] | x{"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1}
> [1.0, {"n": 0}] | [1.0, 1.0] | [1.0, 1] | x1.0
> [100, "a", [], {}, {"n": 0}] | [100, "a", [], {}, 100, "a", [], {}] | [100, "a", [], {}, 1] | x[100, "a", [], {}]
> NULL | NULL | [1] | NULL
> {"n": 0} | {} | [{}, 1] | x{}
SELECT b - 'n' - 'a', b - ARRAY['o', 'tags'], (b -> 'tags') - 0, b || '{"z":1}'::jsonb - 'z' FROM d WHERE id <> 3 ORDER BY id
> ?column? jsonb | ?column? jsonb | ?column? jsonb | ?column? jsonb
> {"o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | {"n": 10, "é": "a\\né"} | ["b"] | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]}
> {"": 2, "0": 5, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | NULL | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1}
> [100, [], {}] | [100, "a", [], {}] | NULL | [100, "a", [], {}, {}]
> NULL | NULL | NULL | NULL
> {} | {} | NULL | {}
fails 22023: SELECT b - 'n' FROM d
SELECT b #- '{tags,-1}', jsonb_set(b, '{o,z}', '[1]'), jsonb_set(b, '{z}', '1', false), jsonb_set(b, '{tags,9}', to_jsonb(id)), jsonb_set(b, '{n}', NULL) FROM d WHERE id < 3 ORDER BY id
> ?column? jsonb | jsonb_set jsonb | jsonb_set jsonb | jsonb_set jsonb | jsonb_set jsonb
> {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a"]} | {"n": 10, "o": {"x": true, "y": null, "z": [1]}, "é": "a\\né", "tags": ["a", "b"]} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b"]} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", "b", 1]} | NULL
> {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | NULL
SELECT jsonb_insert(b, '{tags,0}', '0'), jsonb_insert(b, ARRAY['tags', '0'], '0', true), jsonb_array_length(b -> 'tags') FROM d WHERE id = 1
> jsonb_insert jsonb | jsonb_insert jsonb | jsonb_array_length int4
> {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": [0, "a", "b"]} | {"n": 10, "o": {"x": true, "y": null}, "é": "a\\né", "tags": ["a", 0, "b"]} | 2
fails 22023: SELECT jsonb_insert(b, '{n}', '0') FROM d WHERE id = 1
fails 22023: SELECT jsonb_array_length(b) FROM d
SELECT jsonb_strip_nulls(b), json_strip_nulls(j), jsonb_pretty(b) FROM d ORDER BY id
> jsonb_strip_nulls jsonb | json_strip_nulls json | jsonb_pretty text
> {"n": 10, "o": {"x": true}, "é": "a\\né", "tags": ["a", "b"]} | {"b":1,"a":[1,2]} | {\n    "n": 10,\n    "o": {\n        "x": true,\n        "y": null\n    },\n    "é": "a\\né",\n    "tags": [\n        "a",\n        "b"\n    ]\n}
> {"": 2, "0": 5, "n": 9, "q\\"": 4, "[0]": 6, "a.b": 3, "$ref": 1} | 1.0 | {\n    "": 2,\n    "0": 5,\n    "n": 9,\n    "q\\"": 4,\n    "[0]": 6,\n    "a.b": 3,\n    "$ref": 1\n}
> 1.0 | NULL | 1.0
> [100, "a", [], {}] | "x" | [\n    100,\n    "a",\n    [\n    ],\n    {\n    }\n]
> NULL | null | NULL
> {} | NULL | {\n}
UPDATE d SET b = jsonb_set(b, '{n}', ((b ->> 'n')::int + 1)::text::jsonb) - 'é' WHERE b ? 'n'
> 2 changed
INSERT INTO d (id, b) VALUES (1, '{"new": 1}') ON CONFLICT (id) DO UPDATE SET b = d.b || excluded.b RETURNING b
> b jsonb
> {"n": 11, "o": {"x": true, "y": null}, "new": 1, "tags": ["a", "b"]}
-- Construction
CREATE TABLE r (id INT PRIMARY KEY, s TEXT, p DECIMAL(6,2), ok BOOLEAN, at TIMESTAMP, x FLOAT8, b JSONB, raw BYTEA, l INT[])
INSERT INTO r VALUES (1, '{"a"}', 1.5, true, '2026-01-02 03:04:05.5', 0.1, '{"a":1}', 'ab', '{1,NULL}'), (2, NULL, 10, false, '2026-01-02', 2, NULL, NULL, '{}')
> 2 changed
SELECT to_jsonb(r), row_to_json(r), to_json(s), to_jsonb(r) - 'id', to_jsonb(r.*) FROM r ORDER BY id
> to_jsonb jsonb | row_to_json json | to_json json | ?column? jsonb | to_jsonb jsonb
> {"b": {"a": 1}, "l": [1, null], "p": 1.50, "s": "{\\"a\\"}", "x": 0.1, "at": "2026-01-02T03:04:05.5", "id": 1, "ok": true, "raw": "\\\\x6162"} | {"id":1,"s":"{\\"a\\"}","p":1.50,"ok":true,"at":"2026-01-02T03:04:05.5","x":0.1,"b":{"a": 1},"raw":"\\\\x6162","l":[1,null]} | "{\\"a\\"}" | {"b": {"a": 1}, "l": [1, null], "p": 1.50, "s": "{\\"a\\"}", "x": 0.1, "at": "2026-01-02T03:04:05.5", "ok": true, "raw": "\\\\x6162"} | {"b": {"a": 1}, "l": [1, null], "p": 1.50, "s": "{\\"a\\"}", "x": 0.1, "at": "2026-01-02T03:04:05.5", "id": 1, "ok": true, "raw": "\\\\x6162"}
> {"b": null, "l": [], "p": 10.00, "s": null, "x": 2, "at": "2026-01-02T00:00:00", "id": 2, "ok": false, "raw": null} | {"id":2,"s":null,"p":10.00,"ok":false,"at":"2026-01-02T00:00:00","x":2,"b":null,"raw":null,"l":[]} | NULL | {"b": null, "l": [], "p": 10.00, "s": null, "x": 2, "at": "2026-01-02T00:00:00", "ok": false, "raw": null} | {"b": null, "l": [], "p": 10.00, "s": null, "x": 2, "at": "2026-01-02T00:00:00", "id": 2, "ok": false, "raw": null}
SELECT json_build_object('s', s, id, p * 2, 'b', b -> 'a', 't', true), jsonb_build_array(ok, NULL, 1.50, at::date), jsonb_build_object() FROM r ORDER BY id
> json_build_object json | jsonb_build_array jsonb | jsonb_build_object jsonb
> {"s" : "{\\"a\\"}", "1" : 3.00, "b" : 1, "t" : true} | [true, null, 1.50, "2026-01-02"] | {}
> {"s" : null, "2" : 20.00, "b" : null, "t" : true} | [false, null, 1.50, "2026-01-02"] | {}
SELECT json_agg(s ORDER BY id DESC), jsonb_agg(DISTINCT id / 5), jsonb_object_agg(id, b), json_object_agg(id, ok), coalesce(jsonb_agg(id) FILTER (WHERE id > 5), '[]') FROM r
> json_agg json | jsonb_agg jsonb | jsonb_object_agg jsonb | json_object_agg json | coalesce jsonb
> [null, "{\\"a\\"}"] | [0] | {"1": {"a": 1}, "2": null} | { "1" : true, "2" : false } | []
SELECT jsonb_agg(t) FROM (SELECT id, ok, (SELECT json_agg(id ORDER BY id) FROM d) AS ids FROM r ORDER BY id) t
> jsonb_agg jsonb
> [{"id": 1, "ok": true, "ids": [1, 2, 3, 4, 5, 6]}, {"id": 2, "ok": false, "ids": [1, 2, 3, 4, 5, 6]}]
SELECT d.id, jsonb_agg(r) FROM d LEFT JOIN r ON r.id = d.id GROUP BY d.id ORDER BY 1
> id int4 | jsonb_agg jsonb
> 1 | [{"b": {"a": 1}, "l": [1, null], "p": 1.50, "s": "{\\"a\\"}", "x": 0.1, "at": "2026-01-02T03:04:05.5", "id": 1, "ok": true, "raw": "\\\\x6162"}]
> 2 | [{"b": null, "l": [], "p": 10.00, "s": null, "x": 2, "at": "2026-01-02T00:00:00", "id": 2, "ok": false, "raw": null}]
> 3 | [null]
> 4 | [null]
> 5 | [null]
> 6 | [null]
fails 22023: SELECT jsonb_build_object(s, 1) FROM r
fails 42703: SELECT to_jsonb(missing) FROM r
-- Sets
SELECT e, e ->> 1 FROM d, jsonb_array_elements(b) e WHERE id = 4
> e jsonb | ?column? text
> 100 | NULL
> "a" | NULL
> [] | NULL
> {} | NULL
SELECT t FROM d, jsonb_array_elements_text(b -> 'tags') t ORDER BY t
> t text
> a
> b
SELECT key, value FROM d, jsonb_each(b) WHERE id = 1 ORDER BY 1
> key text | value jsonb
> n | 11
> new | 1
> o | {"x": true, "y": null}
> tags | ["a", "b"]
SELECT e.key, e.value FROM d, json_each_text(j) e WHERE id = 1 ORDER BY 1
> key text | value text
> a | [1, 2]
> b | 1
SELECT jsonb_object_keys(b) FROM d WHERE id = 1
> jsonb_object_keys text
> n
> o
> new
> tags
SELECT value FROM json_array_elements('[1, {"a":  2}]')
> value json
> 1
> {"a":  2}
SELECT (SELECT jsonb_agg(e) FROM jsonb_array_elements(b -> 'tags') e WHERE e <> '"a"') FROM d ORDER BY id
> jsonb_agg jsonb
> ["b"]
> NULL
> NULL
> NULL
> NULL
> NULL
fails 22023: SELECT * FROM jsonb_array_elements('{}')
refused 0AL01: SELECT b @? '$.n' FROM d
refused 0AL01: SELECT jsonb_path_exists(b, '$.n') FROM d
-- Definitions
CREATE TABLE c (b JSONB CHECK (jsonb_typeof(b) = 'object' AND b <> '{"k":0}'), k TEXT GENERATED ALWAYS AS (b ->> 'k') STORED, t TEXT DEFAULT '[1,2]')
CREATE UNIQUE INDEX c_k ON c ((b ->> 'k'))
CREATE VIEW v AS SELECT b -> 'k' AS k, b || '{"v":1}' AS m FROM c ORDER BY 1
INSERT INTO c (b) VALUES ('{"k":10}'), ('{"k":9}')
> 2 changed
ALTER TABLE c ALTER t DROP DEFAULT, ALTER t TYPE jsonb USING t::jsonb, ADD e JSONB NOT NULL DEFAULT '{"a":[]}'
fails 23514: INSERT INTO c (b) VALUES ('[]')
fails 23505: INSERT INTO c (b) VALUES ('{"k":9}')
SELECT k, m - 'k' FROM v ORDER BY k
> k jsonb | ?column? jsonb
> 9 | {"v": 1}
> 10 | {"v": 1}
CREATE TABLE copied AS SELECT t, e -> 'a' AS a FROM c
SELECT t || a FROM copied
> ?column? jsonb
> [1, 2]
> [1, 2]
ALTER TABLE c ALTER t TYPE text
UPDATE c SET t = t || '!' RETURNING t
> t text
> [1, 2]!
> [1, 2]!
SELECT b FROM c WHERE k = '9' UNION SELECT '{"k":9}'
> b jsonb
> {"k": 9}
SELECT b -> 'k', count(*) FROM c GROUP BY ROLLUP (b -> 'k') ORDER BY 2, 1
> ?column? jsonb | count int8
> 9 | 1
> 10 | 1
> NULL | 2
CREATE TABLE alike (LIKE r, more JSONB)
INSERT INTO alike (id, b, more) VALUES (1, '[1,2]', '1.0') RETURNING b, more
> b jsonb | more jsonb
> [1, 2] | 1.0
CREATE DOMAIN document AS JSONB CHECK (VALUE ? 'k')
CREATE TABLE checked (id INT, d document, t TEXT CHECK (t::jsonb @> '[1]'))
INSERT INTO checked VALUES (1, '{"k":1}', '[1,2]')
> 1 changed
ALTER TABLE checked ALTER t TYPE jsonb USING t::jsonb
ALTER TABLE checked RENAME d TO doc
SELECT DISTINCT ON (t) doc, t, ARRAY[t] FROM checked ORDER BY t
> doc jsonb | t jsonb | array _jsonb
> {"k": 1} | [1, 2] | {"[1, 2]"}
SELECT x.docs -> 0 FROM checked, LATERAL (SELECT jsonb_agg(r.*) AS docs FROM r WHERE r.id = checked.id) x
> ?column? jsonb
> {"b": {"a": 1}, "l": [1, null], "p": 1.50, "s": "{\\"a\\"}", "x": 0.1, "at": "2026-01-02T03:04:05.5", "id": 1, "ok": true, "raw": "\\\\x6162"}
