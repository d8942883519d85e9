CREATE TABLE sale (amount NUMERIC(6,2), shop INTEGER, day DATE, note TEXT)
CREATE TABLE visit (day DATE, guests INTEGER, shop INTEGER)
CREATE TABLE store (note TEXT, town TEXT, shop INTEGER)
CREATE TABLE region (boss TEXT, town TEXT)
INSERT INTO sale VALUES (1.50, 1, '2026-01-01', 'first'), (2.25, 2, '2026-01-02', 'second')
> 2 changed
INSERT INTO visit VALUES ('2026-01-01', 10, 1), ('2026-01-03', 30, 3)
> 2 changed
INSERT INTO store VALUES ('old', 'Ulm', 1), ('new', 'Bonn', 3)
> 2 changed
INSERT INTO region VALUES ('ann', 'Ulm'), ('bob', 'Kiel')
> 2 changed
-- The columns of USING come first, in the order of the list. Those of NATURAL have the left order.
SELECT * FROM sale JOIN visit USING (shop)
> shop int4 | amount numeric | day date | note text | day date | guests int4
> 1 | 1.50 | 2026-01-01 | first | 2026-01-01 | 10
SELECT * FROM sale JOIN visit USING (day, shop)
> day date | shop int4 | amount numeric | note text | guests int4
> 2026-01-01 | 1 | 1.50 | first | 10
SELECT * FROM sale NATURAL JOIN visit
> shop int4 | day date | amount numeric | note text | guests int4
> 1 | 2026-01-01 | 1.50 | first | 10
SELECT * FROM visit NATURAL JOIN sale
> day date | shop int4 | guests int4 | amount numeric | note text
> 2026-01-01 | 1 | 10 | 1.50 | first
SELECT * FROM sale LEFT JOIN store USING (shop) ORDER BY 1 DESC
> shop int4 | amount numeric | day date | note text | note text | town text
> 2 | 2.25 | 2026-01-02 | second | NULL | NULL
> 1 | 1.50 | 2026-01-01 | first | old | Ulm
SELECT * FROM sale RIGHT JOIN store USING (shop) ORDER BY shop
> shop int4 | amount numeric | day date | note text | note text | town text
> 1 | 1.50 | 2026-01-01 | first | old | Ulm
> 3 | NULL | NULL | NULL | new | Bonn
SELECT * FROM sale FULL JOIN store USING (shop) ORDER BY shop
> shop int4 | amount numeric | day date | note text | note text | town text
> 1 | 1.50 | 2026-01-01 | first | old | Ulm
> 2 | 2.25 | 2026-01-02 | second | NULL | NULL
> 3 | NULL | NULL | NULL | new | Bonn
SELECT * FROM sale FULL JOIN store USING (shop) FULL JOIN visit USING (shop) ORDER BY 1
> shop int4 | amount numeric | day date | note text | note text | town text | day date | guests int4
> 1 | 1.50 | 2026-01-01 | first | old | Ulm | 2026-01-01 | 10
> 2 | 2.25 | 2026-01-02 | second | NULL | NULL | NULL | NULL
> 3 | NULL | NULL | NULL | new | Bonn | 2026-01-03 | 30
SELECT * FROM sale JOIN store USING (shop) JOIN region USING (town)
> town text | shop int4 | amount numeric | day date | note text | note text | boss text
> Ulm | 1 | 1.50 | 2026-01-01 | first | old | ann
SELECT * FROM sale s JOIN store t USING (shop) JOIN visit v ON v.shop = s.shop
> shop int4 | amount numeric | day date | note text | note text | town text | day date | guests int4 | shop int4
> 1 | 1.50 | 2026-01-01 | first | old | Ulm | 2026-01-01 | 10 | 1
SELECT * FROM region, sale JOIN visit USING (shop, day) ORDER BY boss
> boss text | town text | shop int4 | day date | amount numeric | note text | guests int4
> ann | Ulm | 1 | 2026-01-01 | 1.50 | first | 10
> bob | Kiel | 1 | 2026-01-01 | 1.50 | first | 10
SELECT * FROM region CROSS JOIN sale JOIN visit USING (shop, day) ORDER BY boss
> shop int4 | day date | boss text | town text | amount numeric | note text | guests int4
> 1 | 2026-01-01 | ann | Ulm | 1.50 | first | 10
> 1 | 2026-01-01 | bob | Kiel | 1.50 | first | 10
SELECT * FROM sale JOIN (store JOIN region USING (town)) USING (shop)
> shop int4 | amount numeric | day date | note text | town text | note text | boss text
> 1 | 1.50 | 2026-01-01 | first | Ulm | old | ann
SELECT * FROM visit v LEFT JOIN (store JOIN region USING (town)) ON v.guests = 10 ORDER BY guests
> day date | guests int4 | shop int4 | town text | note text | shop int4 | boss text
> 2026-01-01 | 10 | 1 | Ulm | old | 1 | ann
> 2026-01-03 | 30 | 3 | NULL | NULL | NULL | NULL
SELECT j.* FROM (store JOIN region USING (town)) AS j
> town text | note text | shop int4 | boss text
> Ulm | old | 1 | ann
SELECT * FROM sale JOIN generate_series(2, 3) AS n (shop) USING (shop)
> shop int4 | amount numeric | day date | note text
> 2 | 2.25 | 2026-01-02 | second
SELECT * FROM sale JOIN visit USING (shop, day), LATERAL (SELECT guests + 1 AS more) AS l
> shop int4 | day date | amount numeric | note text | guests int4 | more int4
> 1 | 2026-01-01 | 1.50 | first | 10 | 11
SELECT * FROM visit JOIN sale USING (day), LATERAL (SELECT guests + 1 AS more) AS l
> day date | guests int4 | shop int4 | amount numeric | shop int4 | note text | more int4
> 2026-01-01 | 10 | 1 | 1.50 | 1 | first | 11
SELECT * FROM visit JOIN sale USING (day), generate_series(9, guests) AS n ORDER BY n
> day date | guests int4 | shop int4 | amount numeric | shop int4 | note text | n int4
> 2026-01-01 | 10 | 1 | 1.50 | 1 | first | 9
> 2026-01-01 | 10 | 1 | 1.50 | 1 | first | 10
SELECT * FROM sale JOIN visit USING (shop, day) FOR UPDATE
> shop int4 | day date | amount numeric | note text | guests int4
> 1 | 2026-01-01 | 1.50 | first | 10
-- The star of one table keeps that table's own columns and values.
SELECT sale.* FROM sale JOIN visit USING (shop)
> amount numeric | shop int4 | day date | note text
> 1.50 | 1 | 2026-01-01 | first
SELECT s.*, v.* FROM sale s FULL JOIN visit v USING (shop, day) ORDER BY amount, guests
> amount numeric | shop int4 | day date | note text | day date | guests int4 | shop int4
> 1.50 | 1 | 2026-01-01 | first | 2026-01-01 | 10 | 1
> 2.25 | 2 | 2026-01-02 | second | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | 2026-01-03 | 30 | 3
SELECT v.* FROM visit v RIGHT JOIN sale s USING (day) ORDER BY amount
> day date | guests int4 | shop int4
> 2026-01-01 | 10 | 1
> NULL | NULL | NULL
-- Whatever takes the columns by position gets the same order.
SELECT * FROM (SELECT * FROM store JOIN region USING (town)) AS q (a, b, c, d)
> a text | b text | c int4 | d text
> Ulm | old | 1 | ann
WITH q (a, b, c, d) AS (SELECT * FROM store JOIN region USING (town)) SELECT a, b FROM q
> a text | b text
> Ulm | old
SELECT * FROM store JOIN region USING (town) UNION SELECT 'Aue', 'none', 0, 'cy' ORDER BY 1
> town text | note text | shop int4 | boss text
> Aue | none | 0 | cy
> Ulm | old | 1 | ann
SELECT DISTINCT ON (town) * FROM store FULL JOIN region USING (town) ORDER BY town
> town text | note text | shop int4 | boss text
> Bonn | new | 3 | NULL
> Kiel | NULL | NULL | bob
> Ulm | old | 1 | ann
SELECT DISTINCT ON (town) * FROM store LEFT JOIN region USING (town) ORDER BY town, boss
> town text | note text | shop int4 | boss text
> Bonn | new | 3 | NULL
> Ulm | old | 1 | ann
SELECT DISTINCT ON (town) s.* FROM store s ORDER BY town, shop
> note text | town text | shop int4
> new | Bonn | 3
> old | Ulm | 1
SELECT DISTINCT ON (2) * FROM store s JOIN sale t ON s.shop <= t.shop ORDER BY 2, 4
> note text | town text | shop int4 | amount numeric | shop int4 | day date | note text
> old | Ulm | 1 | 1.50 | 1 | 2026-01-01 | first
SELECT *, count(*) FROM store JOIN region USING (town) GROUP BY 1, 2, 3, 4
> town text | note text | shop int4 | boss text | count int8
> Ulm | old | 1 | ann | 1
SELECT guests FROM visit WHERE EXISTS (SELECT * FROM sale JOIN store USING (shop) WHERE shop = visit.shop)
> guests int4
> 10
CREATE TABLE copy (town TEXT, note TEXT, shop INTEGER, boss TEXT)
INSERT INTO copy SELECT * FROM store JOIN region USING (town) RETURNING *
> town text | note text | shop int4 | boss text
> Ulm | old | 1 | ann
CREATE TABLE made AS SELECT * FROM store JOIN region USING (town)
SELECT * FROM made
> town text | note text | shop int4 | boss text
> Ulm | old | 1 | ann
CREATE VIEW staffed AS SELECT * FROM store JOIN region USING (town)
CREATE VIEW takings (a, b, c, d, e) AS SELECT * FROM sale NATURAL FULL JOIN visit
SELECT * FROM staffed
> town text | note text | shop int4 | boss text
> Ulm | old | 1 | ann
SELECT * FROM takings ORDER BY a
> a int4 | b date | c numeric | d text | e int4
> 1 | 2026-01-01 | 1.50 | first | 10
> 2 | 2026-01-02 | 2.25 | second | NULL
> 3 | 2026-01-03 | NULL | NULL | 30
ALTER TABLE region ADD COLUMN size INTEGER
ALTER TABLE region RENAME COLUMN boss TO head
SELECT * FROM staffed
> town text | note text | shop int4 | boss text
> Ulm | old | 1 | ann
CREATE FUNCTION first_town() RETURNS text LANGUAGE plpgsql AS $$
  DECLARE a text; b text; c int; d text; e int;
  BEGIN SELECT * INTO a, b, c, d, e FROM store JOIN region USING (town); RETURN a; END $$
SELECT first_town()
> first_town text
> Ulm
-- Parentheses after a comma hold, also beside a form that Calcite translates.
SELECT count(*) FROM region, (sale s RIGHT JOIN visit v ON s.shop = v.shop)
> count int8
> 4
SELECT count(*) FROM (VALUES (7), (8)) AS x (n), (sale s RIGHT JOIN visit v ON s.shop = v.shop)
> count int8
> 4
SELECT count(*) FROM region, (VALUES (7), (8)) AS x (shop), (sale JOIN visit USING (shop))
> count int8
> 4
-- SQLite would join the wrong table, or return one of two columns twice.
refused 0AL01: SELECT count(*) FROM store, sale JOIN visit USING (shop)
refused 0AL01: SELECT * FROM (SELECT 1 AS n, 2 AS n, 'Ulm' AS town) AS q JOIN region USING (town)
