CREATE SEQUENCE s START 100
CREATE TABLE token (id int PRIMARY KEY, code text DEFAULT overlay(nextval('s')::text PLACING 'x' FROM 2))
INSERT INTO token (id) VALUES (1), (2)
> 2 changed
INSERT INTO token VALUES (3, lpad('a', (nextval('s') - 98)::int, 'xy'))
> 1 changed
INSERT INTO token VALUES (4, overlay(overlay(nextval('s')::text PLACING 'ab' FROM 2 FOR 0) PLACING 'c' FROM 1))
> 1 changed
UPDATE token SET code = lpad(nextval('s')::text, 6, 'ab') WHERE id = 1
> 1 changed
SELECT id, code FROM token ORDER BY id
> id int4 | code text
> 1 | aba104
> 2 | 1x1
> 3 | xyxa
> 4 | cab03
SELECT nextval('s')
> nextval int8
> 105
SELECT count(DISTINCT overlay(md5(random()::text) PLACING 'x' FROM 3)) AS codes FROM generate_series(1, 20)
> codes int8
> 20
CREATE VIEW drawn AS SELECT overlay(overlay(md5(random()::text) PLACING '4' FROM 13)
  PLACING to_hex(floor(random() * 4 + 8)::int) FROM 17)::uuid AS id FROM token
SELECT count(DISTINCT id) AS ids, bool_and(id::text ~ '^.{14}4.{4}[89ab]') AS valid FROM drawn
> ids int8 | valid bool
> 4 | t
