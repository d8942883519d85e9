CREATE EXTENSION IF NOT EXISTS citext
CREATE TABLE fare (line int NOT NULL, zone int, cents int, code text UNIQUE NULLS NOT DISTINCT, UNIQUE NULLS NOT DISTINCT (line, zone))
INSERT INTO fare VALUES (1, NULL, 200, NULL), (1, 0, 300, '0'), (2, NULL, 100, '')
> 3 changed
fails 23505: INSERT INTO fare VALUES (1, NULL, 1, 'a')
fails 23505: INSERT INTO fare VALUES (3, NULL, 1, NULL)
fails 23505: UPDATE fare SET zone = NULL WHERE zone = 0
INSERT INTO fare VALUES (1, NULL, 250, 'a') ON CONFLICT (zone, line) DO UPDATE SET cents = excluded.cents
> 1 changed
INSERT INTO fare VALUES (1, 0, 350, 'a') ON CONFLICT (line, zone) DO UPDATE SET cents = excluded.cents
> 1 changed
INSERT INTO fare VALUES (9, 9, 1, NULL) ON CONFLICT ON CONSTRAINT fare_code_key DO UPDATE SET cents = fare.cents + 1
> 1 changed
INSERT INTO fare VALUES (2, NULL, 1, 'b') ON CONFLICT DO NOTHING
> 0 changed
ALTER TABLE fare RENAME zone TO area
ALTER TABLE fare ALTER area TYPE bigint
ALTER TABLE fare RENAME TO tariff
fails 23505: INSERT INTO tariff VALUES (1, NULL, 1, 'a')
SELECT line, area, cents, code FROM tariff ORDER BY cents
> line int4 | area int8 | cents int4 | code text
> 2 | NULL | 100 | ''
> 1 | NULL | 251 | NULL
> 1 | 0 | 350 | 0
CREATE TABLE copied (LIKE tariff INCLUDING ALL)
fails 23505: INSERT INTO copied VALUES (1, 1, 1, NULL), (2, 2, 2, NULL)
ALTER TABLE tariff DROP COLUMN area
ALTER TABLE tariff DROP CONSTRAINT fare_code_key
INSERT INTO tariff VALUES (1, 1, NULL)
> 1 changed
fails 23505: ALTER TABLE tariff ADD UNIQUE NULLS NOT DISTINCT (code)
CREATE TABLE member (id int, mail citext, nick char(5), gone boolean)
CREATE UNIQUE INDEX live ON member (mail, lower(nick)) NULLS NOT DISTINCT WHERE NOT gone
CREATE INDEX plain ON member (gone) NULLS NOT DISTINCT
INSERT INTO member VALUES (1, 'Ä', NULL, false), (2, 'ä', NULL, true), (3, NULL, NULL, false)
> 3 changed
fails 23505: INSERT INTO member VALUES (4, 'ä', NULL, false)
INSERT INTO member VALUES (4, 'ä', NULL, false) ON CONFLICT (mail, lower(nick)) WHERE NOT gone DO UPDATE SET id = 4 RETURNING id
> id int4
> 4
ALTER TABLE member ADD CONSTRAINT one_id UNIQUE NULLS NOT DISTINCT (id)
fails 23505: INSERT INTO member (id) VALUES (NULL), (NULL)
ALTER TABLE member RENAME CONSTRAINT one_id TO single_id
fails 23505: INSERT INTO member (id) VALUES (NULL), (NULL)
fails 23505: ALTER TABLE member ADD COLUMN badge int UNIQUE NULLS NOT DISTINCT
SELECT conname::text, pg_get_constraintdef(oid) AS rule FROM pg_constraint WHERE conrelid IN ('member'::regclass, 'copied'::regclass) ORDER BY 1
> conname text | rule text
> copied_code_key | UNIQUE NULLS NOT DISTINCT (code)
> copied_line_area_key | UNIQUE NULLS NOT DISTINCT (line, area)
> single_id | UNIQUE NULLS NOT DISTINCT (id)
SELECT c.relname::text, i.indnullsnotdistinct, pg_get_indexdef(i.indexrelid) LIKE '%) NULLS NOT DISTINCT%' AS shown
  FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid WHERE i.indrelid = 'member'::regclass AND i.indisunique ORDER BY 1
> relname text | indnullsnotdistinct bool | shown bool
> live | t | t
> single_id | t | t
ALTER TABLE member DROP CONSTRAINT single_id
DROP INDEX live
INSERT INTO member (gone) VALUES (false), (false)
> 2 changed
