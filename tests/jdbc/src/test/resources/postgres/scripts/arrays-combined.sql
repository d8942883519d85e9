CREATE TABLE t (id INT PRIMARY KEY, a TEXT[], n INT[], c CHAR(3), d DATE, ts TIMESTAMPTZ[], p NUMERIC(8,2), f FLOAT8, u UUID, b BOOL, s SMALLINT[], x TEXT)
INSERT INTO t VALUES (1,'{b,a}','{3,1}','ab','2026-01-02','{"2026-01-02 02:00:00+02"}',1.5,0.1,'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11',true,'{1}','007'),(2,'{}','{10}','abc','2026-01-03',NULL,2,2,NULL,false,NULL,'7')
> 2 changed
SELECT c = ANY('{"ab "}'), d = ANY(ts), d = ANY('{2026-01-02}'), p = ANY('{1.50,2.001}'), f = ANY('{0.1}'), u = ANY('{A0EEBC999C0B4EF8BB6D6BB9BD380A11}'), b = ANY('{t}'), p = ANY(n), f > ALL(n) FROM t ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> t | t | t | t | t | t | t | f | f
> f | NULL | f | f | f | NULL | f | f | f
Berlin> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
Berlin> t | f | t | t | t | t | t | f | f
Berlin> f | NULL | f | f | f | NULL | f | f | f
Los Angeles> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
Los Angeles> t | f | t | t | t | t | t | f | f
Los Angeles> f | NULL | f | f | f | NULL | f | f | f
SELECT id FROM t WHERE NOT id = ANY(n) AND NOT (x = ANY(a)) OR x = ANY('{7}') ORDER BY id
> id int4
> 2
SELECT array_agg(p*2 ORDER BY id), array_agg(f ORDER BY id), array_agg(u ORDER BY id), array_agg(d+1 ORDER BY id), array_agg(x ORDER BY n DESC) FROM t
> array_agg _numeric | array_agg _float8 | array_agg _uuid | array_agg _date | array_agg _text
> {3.00,4.00} | {0.1,2} | {a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11,NULL} | {2026-01-03,2026-01-04} | {7,007}
SELECT ARRAY[count(*), sum(id)], ARRAY[max(p), 1], coalesce(array_agg(x) FILTER (WHERE false), ARRAY[]::text[]) FROM t
> array _int8 | array _numeric | coalesce _text
> {2,3} | {2.00,1} | {}
SELECT id, ARRAY(SELECT DISTINCT e FROM unnest(a || a) e ORDER BY e), (SELECT sum(v) FROM unnest(n) v) FROM t ORDER BY id
> id int4 | array _text | sum int8
> 1 | {a,b} | 4
> 2 | {} | 10
UPDATE t SET a = (SELECT array_agg(DISTINCT e) FROM unnest(a || '{z,a}') e) RETURNING a
> a _text
> {a,b,z}
> {a,z}
INSERT INTO t (id, a) VALUES (1, '{k}') ON CONFLICT (id) DO UPDATE SET a = t.a || excluded.a RETURNING a
> a _text
> {a,b,z,k}
SELECT n, count(*) FROM t GROUP BY n ORDER BY n
> n _int4 | count int8
> {3,1} | 1
> {10} | 1
SELECT id FROM t WHERE n IN (SELECT ARRAY[10])
> id int4
> 2
SELECT id FROM t WHERE ARRAY[p] IN (SELECT ARRAY[1.5])
> id int4
> 1
SELECT id FROM t ORDER BY array_position(ARRAY[2,1], id)
> id int4
> 2
> 1
SELECT id FROM t ORDER BY array_position(ARRAY['7','007']::varchar[], x::varchar)
> id int4
> 2
> 1
SELECT t.id, e FROM t LEFT JOIN unnest(s) e ON true ORDER BY 1
> id int4 | e int2
> 1 | 1
> 2 | NULL
SELECT t.id, q.l, q.l[1] FROM t, LATERAL (SELECT array_agg(id ORDER BY id) l FROM t z WHERE z.id <= t.id) q ORDER BY 1
> id int4 | l _int4 | l int4
> 1 | {1} | 1
> 2 | {1,2} | 1
SELECT array_to_string(array_agg(x ORDER BY id), ', '), concat(array_agg(id ORDER BY id), 'x') FROM t
> array_to_string text | concat text
> 007, 7 | {1,2}x
SELECT a::text ILIKE '%K%', a IS DISTINCT FROM '{}', 'x' || a[1], s || 70000, CASE n WHEN '{10}' THEN 1 END, lag(n) OVER (ORDER BY n) FROM t ORDER BY id
> ?column? bool | ?column? bool | ?column? text | ?column? _int4 | case int4 | lag _int4
> t | t | xa | {1,70000} | NULL | NULL
> f | t | xa | {70000} | 1 | {3,1}
SELECT b, 1 = ANY(array_agg(id)) FROM t GROUP BY b HAVING array_agg(id) @> ARRAY[1]
> b bool | ?column? bool
> t | t
SELECT count(*) = ANY(ARRAY(SELECT id FROM t)) FROM t
> ?column? bool
> t
SELECT array_agg(id ORDER BY id) AS ids FROM t GROUP BY b ORDER BY ids DESC
> ids _int4
> {2}
> {1}
SELECT id = ANY((SELECT n FROM t WHERE id = 1)::int[]) FROM t ORDER BY id
> ?column? bool
> t
> f
SELECT id = ANY(SELECT unnest(n) FROM t) FROM t ORDER BY id
> ?column? bool
> t
> f
SELECT array_to_json(n) FROM t ORDER BY id
> array_to_json json
> [3,1]
> [10]
SELECT regexp_split_to_array('a b', ' ')
> regexp_split_to_array _text
> {a,b}
SELECT ARRAY[0.0::float8 * -1] = ARRAY[0::float8], ARRAY[1e3], ARRAY[p/3]::numeric(6,2)[], ARRAY[NULL], ARRAY['1', 2] FROM t ORDER BY id
> ?column? bool | array _numeric | array _numeric | array _text | array _int4
> t | {1000} | {0.50} | {NULL} | {1,2}
> t | {1000} | {0.67} | {NULL} | {1,2}
SELECT ARRAY[ts[1]]::date[], ARRAY[d]::timestamp[], ARRAY[1]::numeric(4,1)[], ARRAY[1,0]::bool[] FROM t ORDER BY id
> array _date | array _timestamp | array _numeric | array _bool
> {2026-01-02} | {"2026-01-02 00:00:00"} | {1.0} | {t,f}
> {NULL} | {"2026-01-03 00:00:00"} | {1.0} | {t,f}
Los Angeles> array _date | array _timestamp | array _numeric | array _bool
Los Angeles> {2026-01-01} | {"2026-01-02 00:00:00"} | {1.0} | {t,f}
Los Angeles> {NULL} | {"2026-01-03 00:00:00"} | {1.0} | {t,f}
fails 42883: SELECT n + 1 FROM t
fails 42883: SELECT sum(n) FROM t
fails 42883: SELECT n = 1 FROM t
fails 42803: SELECT x, array_agg(id) FROM t
fails 42803: SELECT 1 = ANY(n), count(*) FROM t
CREATE INDEX i1 ON t USING gin (a)
CREATE INDEX i2 ON t ((a[1])) WHERE 'k' = ANY(a)
ALTER TABLE t ADD g INT GENERATED ALWAYS AS (cardinality(a)) STORED
ALTER TABLE t ALTER a SET DEFAULT '{}'::text[], ALTER n SET DEFAULT ARRAY[]::integer[]
ALTER TABLE t ADD CHECK (n <> '{}' OR id > 2), ADD CHECK (n < '{99}')
ALTER TABLE t RENAME a TO aa
ALTER TABLE t ALTER x TYPE TEXT[] USING string_to_array(x, '0')
ALTER TABLE t ALTER s TYPE INT USING s[1]
INSERT INTO t (id) VALUES (3) RETURNING aa, n
> aa _text | n _int4
> {} | {}
CREATE VIEW v AS SELECT id, e, n, u = ANY(ARRAY(SELECT u FROM t)) m, b = ANY('{}') k FROM t, unnest(n) e ORDER BY n
SELECT * FROM v ORDER BY e
> id int4 | e int4 | n _int4 | m bool | k bool
> 1 | 1 | {3,1} | t | f
> 1 | 3 | {3,1} | t | f
> 2 | 10 | {10} | NULL | f
SELECT id FROM t WHERE id = ANY(string_to_array('1,2', ',')::int[]) ORDER BY id FOR UPDATE
> id int4
> 1
> 2
CREATE EXTENSION IF NOT EXISTS citext
CREATE TABLE z (e CITEXT, es CITEXT[], j JSONB, js JSONB[], b BYTEA, ips INET[], m INT[][], iv INTERVAL[])
INSERT INTO z VALUES ('Ab', '{aB,c}', '{"a":1.0}', ARRAY['{"a":1}']::jsonb[], '\x01', '{1.2.3.4}', '{{1},{2}}', '{"1 day"}')
> 1 changed
SELECT e = ANY(es), es @> '{AB}', es = '{ab,C}', es[1] = 'AB', array_remove(es, 'C'), ARRAY[e], b = ANY(ARRAY(SELECT b FROM z)), ips[1], m, e = ANY('{AB}') FROM z
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | array_remove _citext | array _citext | ?column? bool | ips inet | m _int4 | ?column? bool
> t | t | t | t | {aB} | {Ab} | t | 1.2.3.4 | {{1},{2}} | t
SELECT js || j, array_agg(j) OVER (), j ?? (ARRAY['a'])[1], j - ARRAY['a'], ARRAY(SELECT jsonb_array_elements_text('["x","y z"]')) FROM z
> ?column? _jsonb | array_agg _jsonb | ?column? bool | ?column? jsonb | array _text
> {"{\\"a\\": 1}","{\\"a\\": 1.0}"} | {"{\\"a\\": 1.0}"} | t | {} | {x,"y z"}
SELECT j = ANY(js), j = js[1] FROM z
> ?column? bool | ?column? bool
> t | t
refused 0AL01: SELECT m[1][1] FROM z
