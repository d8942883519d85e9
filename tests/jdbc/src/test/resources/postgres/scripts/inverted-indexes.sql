CREATE EXTENSION IF NOT EXISTS pg_trgm
CREATE TABLE town (id INT PRIMARY KEY, name VARCHAR(40), facts JSONB, tags TEXT[], codes INT[], gone BOOLEAN DEFAULT false)
INSERT INTO town VALUES (1, 'Trondheim', '{"size": 2.0, "port": {"open": true}, "fjords": ["a", "b"]}', '{coast,old}', '{1,2}'),
  (2, 'Tromsø', '{"size": 1, "port": {"open": false}}', '{coast,north,NULL}', '{2,3}'),
  (3, 'Oslo 100%', '["port", 3]', '{}', NULL), (4, NULL, NULL, NULL, '{}')
> 4 changed
CREATE INDEX ON town USING gin (facts)
CREATE INDEX ON town USING gin (tags, codes)
CREATE INDEX ON town USING gin (lower(name) gin_trgm_ops)
CREATE INDEX open_ports ON town USING gin ((facts -> 'port') jsonb_path_ops) WHERE NOT gone
SELECT indexname::text FROM pg_indexes WHERE tablename = 'town' ORDER BY 1
> indexname text
> open_ports
> town_facts_idx
> town_lower_idx
> town_pkey
> town_tags_codes_idx
SELECT indexdef FROM pg_indexes WHERE indexname IN ('town_facts_idx', 'town_tags_codes_idx') ORDER BY 1
> indexdef text
> CREATE INDEX town_facts_idx ON public.town USING gin (facts)
> CREATE INDEX town_tags_codes_idx ON public.town USING gin (tags, codes)
SELECT amname::text FROM pg_class c JOIN pg_am a ON a.oid = c.relam WHERE relname IN ('open_ports', 'town_pkey') ORDER BY 1
> amname text
> btree
> gin

-- Searches.
SELECT id FROM town WHERE facts @> '{"size": 2}'
> id int4
> 1
SELECT id FROM town WHERE facts @> '{"fjords": ["b"], "port": {}}'
> id int4
> 1
SELECT id FROM town WHERE facts @> '{}' ORDER BY id
> id int4
> 1
> 2
SELECT id FROM town WHERE facts @> '"port"'
> id int4
> 3
SELECT id FROM town WHERE facts ?? 'port' ORDER BY id
> id int4
> 1
> 2
> 3
SELECT id FROM town WHERE facts ??| ARRAY['fjords', 'none'] ORDER BY id
> id int4
> 1
SELECT id FROM town WHERE facts ??& ARRAY['size', 'port'] ORDER BY id
> id int4
> 1
> 2
SELECT id FROM town WHERE facts -> 'port' @> '{"open": false}' AND NOT gone
> id int4
> 2
SELECT id FROM town WHERE tags @> '{}' ORDER BY id
> id int4
> 1
> 2
> 3
SELECT id FROM town WHERE tags && '{north,NULL}' OR codes @> '{1}' ORDER BY id
> id int4
> 1
> 2
SELECT id FROM town WHERE NOT tags @> '{old}' ORDER BY id
> id int4
> 2
> 3
SELECT id FROM town WHERE name ILIKE '%MSØ'
> id int4
> 2
SELECT id FROM town WHERE lower(name) LIKE '%00\%%'
> id int4
> 3
SELECT id FROM town WHERE name LIKE '%o%' ORDER BY id
> id int4
> 1
> 2
> 3
SELECT id FROM town WHERE name LIKE '%TRO%'
> id int4
SELECT t.id, u.id FROM town t LEFT JOIN town u ON u.id = t.id + 1 WHERE t.tags @> '{coast}' ORDER BY 1
> id int4 | id int4
> 1 | 2
> 2 | 3
SELECT id FROM town WHERE tags @> '{coast}' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
> id int4
> 1
UPDATE town SET tags = tags || 'new'::text WHERE tags @> '{coast}'
> 2 changed
DELETE FROM town WHERE tags @> '{new,north}' RETURNING id
> id int4
> 2
CREATE FUNCTION tagged(tag TEXT) RETURNS BIGINT LANGUAGE plpgsql AS $$ DECLARE n BIGINT; BEGIN SELECT count(*) INTO n FROM town WHERE tags @> ARRAY[tag]; RETURN n; END $$
SELECT tagged('new')
> tagged int8
> 1
ALTER TABLE town DROP COLUMN facts
SELECT indexname::text FROM pg_indexes WHERE tablename = 'town' ORDER BY 1
> indexname text
> town_lower_idx
> town_pkey
> town_tags_codes_idx

-- Similarity.
SELECT round(similarity(a, b)::numeric, 4) AS similar_by, a % b AS is_similar FROM (VALUES ('Trondheim', 'trondhiem'), ('word', 'two words'), ('', ''), ('a-b', 'B a'), ('Tromsø', 'TROMSO'), ('x', NULL), ('aaaa', 'aa'), ('a_1', 'a 1')) AS pair (a, b)
> similar_by numeric | is_similar bool
> 0.4286 | t
> 0.3636 | t
> 0.0000 | f
> 1.0000 | t
> 0.5556 | t
> NULL | NULL
> 0.7500 | t
> 1.0000 | t
SELECT name FROM town WHERE name % 'trondhiem'
> name varchar
> Trondheim
SELECT 'abcde' % 'abcxyz' AS at_the_limit, similarity('abcde', 'abcxyz') > 0.3 AS above_it
> at_the_limit bool | above_it bool
> t | t
SELECT word, (word <-> 'Trondhjem')::numeric(4,3) AS distance FROM (VALUES ('Oslo'), ('Tromsø'), (NULL), ('Trondheim')) v (word) ORDER BY word <-> 'Trondhjem'
> word text | distance numeric
> Trondheim | 0.571
> Tromsø | 0.786
> Oslo | 1.000
> NULL | NULL
refused 0AL01: SELECT 'Trond' <% 'Trondheim'::text
refused 0AL01: SELECT 'Trondheim'::text %>> 'Trond'
SET pg_trgm.similarity_threshold = 0.9
SELECT name FROM town WHERE name % 'trondhiem'
> name varchar
fails 42883: SELECT similarity(1, 2)
