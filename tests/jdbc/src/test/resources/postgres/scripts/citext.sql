CREATE EXTENSION IF NOT EXISTS citext
CREATE TABLE t (id INT PRIMARY KEY, e CITEXT UNIQUE, g CITEXT, s TEXT)
INSERT INTO t VALUES (1, 'Bob@x', 'A', 'bob@x'), (2, 'al@x', 'a', 'al@x'), (3, 'zoë', NULL, 'Ä')
> 3 changed
fails 23505: INSERT INTO t (id, e) VALUES (4, 'BOB@X')
fails 23505: INSERT INTO t (id, e) VALUES (4, 'ZOË')
INSERT INTO t (id, e) VALUES (4, 'BOB@X') ON CONFLICT (e) DO NOTHING
> 0 changed
SELECT e, e = 'BOB@x', 'AL@X' IN (e, g), e = s, s::text = e::text, e::text = 'bob@x', e || '' = 'bob@x', e > 'B' FROM t ORDER BY e
> e citext | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> al@x | f | t | t | t | f | f | f
> Bob@x | t | f | f | f | f | f | t
> zoë | f | NULL | f | f | f | f | t
SELECT e LIKE 'b%', e NOT LIKE '%@X', e ILIKE 'B%', e ~ '^b', upper(e), length(e), coalesce(g, s) FROM t ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | upper text | length int4 | coalesce text
> t | f | t | t | BOB@X | 5 | A
> f | f | f | f | AL@X | 4 | a
> f | t | f | f | ZOË | 3 | Ä
SELECT count(*) FROM t GROUP BY g ORDER BY 1
> count int8
> 1
> 2
SELECT count(DISTINCT coalesce(g, 'a')), min(e), max(e) = 'ZOë', 'a'::citext = 'A' FROM t
> count int8 | min citext | ?column? bool | ?column? bool
> 1 | al@x | t | t
refused 0AL01: SELECT count(*) FROM t a JOIN t b USING (g)
SELECT count(*) FROM t a JOIN t b ON a.g = b.g WHERE a.g IN (SELECT g FROM t WHERE id = 1)
> count int8
> 4
ALTER TABLE t ALTER g TYPE text
SELECT count(DISTINCT g) FROM t
> count int8
> 2
ALTER TABLE t ALTER g TYPE citext, ADD h CITEXT DEFAULT 'X'
SELECT count(DISTINCT g) FROM t WHERE h = 'x'
> count int8
> 1
-- Capitals beyond A to Z.
CREATE TABLE p (id INT PRIMARY KEY, e CITEXT UNIQUE, g CITEXT, s TEXT)
INSERT INTO p VALUES (1, 'Élodie', 'Ä', 'Ö'), (2, 'éa', 'ä', 'ö'), (3, 'Bob', NULL, NULL)
> 3 changed
fails 23505: UPDATE p SET e = 'élodie' WHERE id = 2
INSERT INTO p VALUES (4, 'éLODIE') ON CONFLICT (e) DO UPDATE SET g = 'Ä' RETURNING id, e
> id int4 | e citext
> 1 | Élodie
INSERT INTO p VALUES (4, 'BOB'), (5, 'ÉA') ON CONFLICT ON CONSTRAINT p_e_key DO NOTHING
> 0 changed
SELECT e, e = 'élodie', e IN ('ÉA', 'x'), e > 'Éb', e LIKE 'é%', e ~ '^é', e = ANY ('{ÉA}'), nullif(g, 'ä'), CASE g WHEN 'ä' THEN 1 END FROM p ORDER BY e
> e citext | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool | nullif citext | case int4
> Bob | f | f | f | f | f | f | NULL | NULL
> éa | f | t | f | t | t | t | NULL | 1
> Élodie | t | f | t | t | t | f | NULL | 1
SELECT greatest('ÉB', e), substr(e::citext, 1) = 'BOB', count(*) OVER (PARTITION BY g), g IN (SELECT g FROM p WHERE id = 1) FROM p ORDER BY id
> greatest citext | ?column? bool | count int8 | ?column? bool
> Élodie | f | 2 | t
> ÉB | f | 2 | t
> ÉB | f | 1 | NULL
SELECT min(e), max(e), count(DISTINCT g), array_agg(e ORDER BY e) FROM p
> min citext | max citext | count int8 | array_agg _citext
> Bob | Élodie | 1 | {Bob,éa,Élodie}
SELECT DISTINCT ON (g) id FROM p ORDER BY g, e
> id int4
> 2
> 3
SELECT DISTINCT * FROM p ORDER BY e
> id int4 | e citext | g citext | s text
> 3 | Bob | NULL | NULL
> 2 | éa | ä | ö
> 1 | Élodie | Ä | Ö
SELECT DISTINCT e FROM p ORDER BY e
> e citext
> Bob
> éa
> Élodie
SELECT e FROM p UNION SELECT 'x' ORDER BY 1
> e citext
> Bob
> x
> éa
> Élodie
SELECT count(*) FROM (SELECT NULL AS e UNION ALL SELECT e FROM p) q WHERE e = 'BOB'
> count int8
> 1
CREATE VIEW v AS SELECT g, count(*) n FROM p GROUP BY 1 UNION ALL SELECT DISTINCT g, 7 FROM p
SELECT lower(g), n FROM v ORDER BY g, n
> lower text | n int8
> ä | 2
> ä | 7
> NULL | 1
> NULL | 7
CREATE VIEW w AS SELECT * FROM (SELECT g FROM p) q UNION SELECT 'Ä'
SELECT count(*) FROM w
> count int8
> 2
DROP VIEW v, w
SELECT * FROM (SELECT e FROM t) q EXCEPT SELECT 'BOB@X' ORDER BY e
> e citext
> al@x
> zoë
SELECT cardinality(array_agg(DISTINCT g)) FROM t
> cardinality int4
> 2
refused 0AL01: SELECT e FROM p EXCEPT SELECT 'élodie'
refused 0AL01: SELECT array_agg(DISTINCT g) FROM p
refused 42804: SELECT replace(e, 'b', '') FROM p
-- Keys follow the definitions.
fails 23505: ALTER TABLE p ADD UNIQUE (g)
fails 23505: CREATE UNIQUE INDEX p_g ON p (coalesce(g, ''))
CREATE UNIQUE INDEX p_g ON p (g DESC) WHERE id > 1
INSERT INTO p (id, g) VALUES (4, 'Ä') ON CONFLICT (g) WHERE id > 1 DO NOTHING
> 0 changed
DROP INDEX p_g
INSERT INTO p (id, g) VALUES (4, 'Ä')
> 1 changed
CREATE UNIQUE INDEX p_s ON p (s)
fails 23505: ALTER TABLE p ALTER s TYPE citext
ALTER TABLE p RENAME e TO name
ALTER TABLE p RENAME TO person
CREATE TABLE twin (LIKE person INCLUDING ALL)
fails 23505: INSERT INTO twin VALUES (1, 'É'), (2, 'é')
ALTER TABLE twin ALTER name TYPE text
INSERT INTO twin VALUES (1, 'É'), (2, 'é')
> 2 changed
fails 23505: INSERT INTO person VALUES (5, 'ÉA')
ALTER TABLE person DROP CONSTRAINT p_e_key
INSERT INTO person VALUES (5, 'ÉA')
> 1 changed
ALTER TABLE t DROP e
DROP TABLE t, person, twin
CREATE DOMAIN mail AS citext
CREATE TABLE d (m mail PRIMARY KEY)
fails 23505: INSERT INTO d VALUES ('É'), ('é')
BEGIN
CREATE TEMP TABLE scratch (m citext PRIMARY KEY) ON COMMIT DROP
INSERT INTO scratch VALUES ('É'), ('é') ON CONFLICT DO NOTHING
> 1 changed
COMMIT
