CREATE EXTENSION IF NOT EXISTS citext
CREATE TABLE t (id INT PRIMARY KEY, e CITEXT UNIQUE, g CITEXT, s TEXT)
INSERT INTO t VALUES (1, 'Bob@x', 'A', 'bob@x'), (2, 'al@x', 'a', 'al@x'), (3, 'zoë', NULL, 'Ä')
fails 23505: INSERT INTO t (id, e) VALUES (4, 'BOB@X')
fails 23505: INSERT INTO t (id, e) VALUES (4, 'ZOË')
INSERT INTO t (id, e) VALUES (4, 'BOB@X') ON CONFLICT (e) DO NOTHING
SELECT e, e = 'BOB@x', 'AL@X' IN (e, g), e = s, s::text = e::text, e::text = 'bob@x', e || '' = 'bob@x', e > 'B' FROM t ORDER BY e
SELECT e LIKE 'b%', e NOT LIKE '%@X', e ILIKE 'B%', e ~ '^b', upper(e), length(e), coalesce(g, s) FROM t ORDER BY id
SELECT count(*) FROM t GROUP BY g ORDER BY 1
SELECT count(DISTINCT coalesce(g, 'a')), min(e), max(e) = 'ZOë', 'a'::citext = 'A' FROM t
refused 0AL01: SELECT count(*) FROM t a JOIN t b USING (g)
SELECT count(*) FROM t a JOIN t b ON a.g = b.g WHERE a.g IN (SELECT g FROM t WHERE id = 1)
ALTER TABLE t ALTER g TYPE text
SELECT count(DISTINCT g) FROM t
ALTER TABLE t ALTER g TYPE citext, ADD h CITEXT DEFAULT 'X'
SELECT count(DISTINCT g) FROM t WHERE h = 'x'
-- Capitals beyond A to Z.
CREATE TABLE p (id INT PRIMARY KEY, e CITEXT UNIQUE, g CITEXT, s TEXT)
INSERT INTO p VALUES (1, 'Élodie', 'Ä', 'Ö'), (2, 'éa', 'ä', 'ö'), (3, 'Bob', NULL, NULL)
fails 23505: UPDATE p SET e = 'élodie' WHERE id = 2
INSERT INTO p VALUES (4, 'éLODIE') ON CONFLICT (e) DO UPDATE SET g = 'Ä' RETURNING id, e
INSERT INTO p VALUES (4, 'BOB'), (5, 'ÉA') ON CONFLICT ON CONSTRAINT p_e_key DO NOTHING
SELECT e, e = 'élodie', e IN ('ÉA', 'x'), e > 'Éb', e LIKE 'é%', e ~ '^é', e = ANY ('{ÉA}'), nullif(g, 'ä'), CASE g WHEN 'ä' THEN 1 END FROM p ORDER BY e
SELECT greatest('ÉB', e), substr(e::citext, 1) = 'BOB', count(*) OVER (PARTITION BY g), g IN (SELECT g FROM p WHERE id = 1) FROM p ORDER BY id
SELECT min(e), max(e), count(DISTINCT g), array_agg(e ORDER BY e) FROM p
SELECT DISTINCT ON (g) id FROM p ORDER BY g, e
SELECT DISTINCT * FROM p ORDER BY e
SELECT DISTINCT e FROM p ORDER BY e
SELECT e FROM p UNION SELECT 'x' ORDER BY 1
SELECT count(*) FROM (SELECT NULL AS e UNION ALL SELECT e FROM p) q WHERE e = 'BOB'
CREATE VIEW v AS SELECT g, count(*) n FROM p GROUP BY 1 UNION ALL SELECT DISTINCT g, 7 FROM p
SELECT lower(g), n FROM v ORDER BY g, n
CREATE VIEW w AS SELECT * FROM (SELECT g FROM p) q UNION SELECT 'Ä'
SELECT count(*) FROM w
DROP VIEW v, w
SELECT * FROM (SELECT e FROM t) q EXCEPT SELECT 'BOB@X' ORDER BY e
SELECT cardinality(array_agg(DISTINCT g)) FROM t
refused 0AL01: SELECT e FROM p EXCEPT SELECT 'élodie'
refused 0AL01: SELECT array_agg(DISTINCT g) FROM p
refused 42804: SELECT replace(e, 'b', '') FROM p
-- Keys follow the definitions.
fails 23505: ALTER TABLE p ADD UNIQUE (g)
fails 23505: CREATE UNIQUE INDEX p_g ON p (coalesce(g, ''))
CREATE UNIQUE INDEX p_g ON p (g DESC) WHERE id > 1
INSERT INTO p (id, g) VALUES (4, 'Ä') ON CONFLICT (g) WHERE id > 1 DO NOTHING
DROP INDEX p_g
INSERT INTO p (id, g) VALUES (4, 'Ä')
CREATE UNIQUE INDEX p_s ON p (s)
fails 23505: ALTER TABLE p ALTER s TYPE citext
ALTER TABLE p RENAME e TO name
ALTER TABLE p RENAME TO person
CREATE TABLE twin (LIKE person INCLUDING ALL)
fails 23505: INSERT INTO twin VALUES (1, 'É'), (2, 'é')
ALTER TABLE twin ALTER name TYPE text
INSERT INTO twin VALUES (1, 'É'), (2, 'é')
fails 23505: INSERT INTO person VALUES (5, 'ÉA')
ALTER TABLE person DROP CONSTRAINT p_e_key
INSERT INTO person VALUES (5, 'ÉA')
ALTER TABLE t DROP e
DROP TABLE t, person, twin
CREATE DOMAIN mail AS citext
CREATE TABLE d (m mail PRIMARY KEY)
fails 23505: INSERT INTO d VALUES ('É'), ('é')
BEGIN
CREATE TEMP TABLE scratch (m citext PRIMARY KEY) ON COMMIT DROP
INSERT INTO scratch VALUES ('É'), ('é') ON CONFLICT DO NOTHING
COMMIT
