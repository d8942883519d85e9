CREATE EXTENSION IF NOT EXISTS citext
CREATE TABLE t (id INT PRIMARY KEY, e CITEXT UNIQUE, g CITEXT, s TEXT)
INSERT INTO t VALUES (1, 'Bob@x', 'A', 'bob@x'), (2, 'al@x', 'a', 'al@x'), (3, 'zoë', NULL, 'Ä')
fails 23505: INSERT INTO t (id, e) VALUES (4, 'BOB@X')
refused 0AL01: INSERT INTO t (id, e) VALUES (4, 'ZOË')
INSERT INTO t (id, e) VALUES (4, 'BOB@X') ON CONFLICT (e) DO NOTHING
SELECT e, e = 'BOB@x', 'AL@X' IN (e, g), e = s, s::text = e::text, e::text = 'bob@x', e || '' = 'bob@x', e > 'B' FROM t ORDER BY e
SELECT e LIKE 'b%', e NOT LIKE '%@X', e ILIKE 'B%', e ~ '^b', upper(e), length(e), coalesce(g, s) FROM t ORDER BY id
SELECT count(*) FROM t GROUP BY g ORDER BY 1
SELECT count(DISTINCT coalesce(g, 'a')), min(e), max(e) = 'ZOë', 'a'::citext = 'A' FROM t
SELECT count(*) FROM t a JOIN t b USING (g) WHERE a.g IN (SELECT g FROM t WHERE id = 1)
ALTER TABLE t ALTER g TYPE text
SELECT count(DISTINCT g) FROM t
ALTER TABLE t ALTER g TYPE citext, ADD h CITEXT DEFAULT 'X'
SELECT count(DISTINCT g) FROM t WHERE h = 'x'
