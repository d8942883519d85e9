-- A computed decimal is exact wherever it goes. The columns have at most 15 digits.
CREATE TABLE offer (id INTEGER PRIMARY KEY, kind INTEGER NOT NULL, amount NUMERIC(15,4),
  rate NUMERIC(15,8), qty INTEGER, big BIGINT)
INSERT INTO offer VALUES (1, 1, 1234.5678, 1.08345678, 3, 9000000000000000001),
  (2, 1, 1234.5678, 1.08345678, 7, 9000000000000000002), (3, 1, 2, 0.5, 1, 5),
  (4, 2, -98765432101.2345, 7654321.12345678, 9, -1), (5, 2, -98765432101.2345, 7654321.12345679, 2, NULL),
  (6, 2, 98765432101.2345, 0.00000001, 4, 7), (7, 3, NULL, NULL, NULL, NULL)
> 7 changed

-- Results.
SELECT id, amount * rate AS total, -(amount * rate) AS negated, abs(amount * rate) AS size FROM offer ORDER BY id
> id int4 | total numeric | negated numeric | size numeric
> 1 | 1337.600853279684 | -1337.600853279684 | 1337.600853279684
> 2 | 1337.600853279684 | -1337.600853279684 | 1337.600853279684
> 3 | 1.000000000000 | -1.000000000000 | 1.000000000000
> 4 | -755982333199815581.801545394910 | 755982333199815581.801545394910 | 755982333199815581.801545394910
> 5 | -755982333199816569.455866407255 | 755982333199816569.455866407255 | 755982333199816569.455866407255
> 6 | 987.654321012345 | -987.654321012345 | 987.654321012345
> 7 | NULL | NULL | NULL
SELECT amount * rate AS total FROM offer ORDER BY total, id
> total numeric
> -755982333199816569.455866407255
> -755982333199815581.801545394910
> 1.000000000000
> 987.654321012345
> 1337.600853279684
> 1337.600853279684
> NULL
SELECT amount * rate AS total FROM offer ORDER BY 1 DESC LIMIT 4
> total numeric
> NULL
> 1337.600853279684
> 1337.600853279684
> 987.654321012345
SELECT 12345678901234567890.123456789 AS a, 12345678901234567890.123456789 + 1 AS b,
  '0.1234567890123456789'::numeric AS c, 0.12345678901234567895::numeric(30,19) AS d
> a numeric | b numeric | c numeric | d numeric
> 12345678901234567890.123456789 | 12345678901234567891.123456789 | 0.1234567890123456789 | 0.1234567890123456790
SELECT amount * ? AS total FROM offer WHERE id = 1
? decimal 1.00000000000000000001
> total numeric
> 1234.567800000000000012345678
UPDATE offer SET qty = qty WHERE id = 4 RETURNING amount * rate AS total
> total numeric
> -755982333199815581.801545394910
SELECT extract(epoch FROM TIMESTAMPTZ '2026-05-05 10:00:00.123456+00') AS seconds,
  date_part('epoch', TIMESTAMPTZ '2026-05-05 10:00:00.123456+00') AS real
> seconds numeric | real float8
> 1777975200.123456 | 1777975200.123456

-- Quotients and averages.
SELECT extract(epoch FROM TIMESTAMPTZ '2026-05-05 10:00:00.123456+00') / 3600 AS hours,
  extract(second FROM TIME '10:00:01') / 7 AS part
> hours numeric | part numeric
> 493882.000034293333 | 0.14285714285714285714
SELECT 1000000 / 3.0 AS a, 1 / 3.0 AS b, 2 / 30000000.0 AS c, 100000000000000000000000000.00 / 7 AS d
> a numeric | b numeric | c numeric | d numeric
> 333333.333333333333 | 0.33333333333333333333 | 0.000000066666666666666667 | 14285714285714285714285714.29
SELECT id, amount / 7 AS seventh, (amount / rate)::text AS ratio FROM offer ORDER BY id
> id int4 | seventh numeric | ratio text
> 1 | 176.3668285714285714 | 1139.4712025338011176
> 2 | 176.3668285714285714 | 1139.4712025338011176
> 3 | 0.28571428571428571429 | 4.0000000000000000
> 4 | -14109347443.03350000 | -12903.225577846006
> 5 | -14109347443.03350000 | -12903.225577845989
> 6 | 14109347443.03350000 | 9876543210123450000.00000000
> 7 | NULL | NULL
SELECT kind, avg(amount)::text AS a, avg(qty)::text AS q, avg(big)::text AS b, avg(amount * rate)::text AS t,
  avg(DISTINCT amount)::text AS d FROM offer GROUP BY kind ORDER BY kind
> kind int4 | a text | q text | b text | t text | d text
> 1 | 823.7118666666666667 | 3.6666666666666667 | 6000000000000000003 | 892.0672355197893333 | 618.2839000000000000
> 2 | -32921810700.41150000 | 5.0000000000000000 | 3.0000000000000000 | -503988222133210387.867696929940 | 0.00000000000000000000
> 3 | NULL | NULL | NULL | NULL | NULL
SELECT third * 3 AS whole, floor(third * 3) AS low FROM (SELECT 10.00 / 3 AS third) AS q
> whole numeric | low numeric
> 9.9999999999999999 | 9
SELECT id FROM offer WHERE qty > (SELECT avg(qty) FROM offer) ORDER BY id
> id int4
> 2
> 4
SELECT id FROM offer WHERE amount / 3 BETWEEN 0.6666666666666666 AND 0.6666666666666667
> id int4
> 3
SELECT id, round(avg(qty) OVER (ORDER BY id ROWS 2 PRECEDING), 18) AS moving FROM offer ORDER BY id
> id int4 | moving numeric
> 1 | 3.000000000000000000
> 2 | 5.000000000000000000
> 3 | 3.666666666666666700
> 4 | 5.666666666666666700
> 5 | 4.000000000000000000
> 6 | 5.000000000000000000
> 7 | 3.000000000000000000

-- Aggregates, groups and sets.
SELECT kind, sum(amount * rate) AS total, min(amount * rate) AS least, max(amount * rate) AS most,
  count(amount * rate) AS n, count(DISTINCT amount * rate) AS kinds, sum(DISTINCT amount * rate) AS once,
  sum(big) AS big FROM offer GROUP BY kind ORDER BY kind
> kind int4 | total numeric | least numeric | most numeric | n int8 | kinds int8 | once numeric | big numeric
> 1 | 2676.201706559368 | 1.000000000000 | 1337.600853279684 | 3 | 2 | 1338.600853279684 | 18000000000000000008
> 2 | -1511964666399631163.603090789820 | -755982333199816569.455866407255 | 987.654321012345 | 3 | 3 | -1511964666399631163.603090789820 | 6
> 3 | NULL | NULL | NULL | 0 | 0 | NULL | NULL
SELECT DISTINCT amount * rate AS total FROM offer ORDER BY total
> total numeric
> -755982333199816569.455866407255
> -755982333199815581.801545394910
> 1.000000000000
> 987.654321012345
> 1337.600853279684
> NULL
SELECT amount * rate AS total, count(*) FROM offer GROUP BY amount * rate ORDER BY amount * rate
> total numeric | count int8
> -755982333199816569.455866407255 | 1
> -755982333199815581.801545394910 | 1
> 1.000000000000 | 1
> 987.654321012345 | 1
> 1337.600853279684 | 2
> NULL | 1
SELECT amount * rate AS total, count(*) FROM offer GROUP BY ROLLUP (amount * rate) ORDER BY 2, 1
> total numeric | count int8
> -755982333199816569.455866407255 | 1
> -755982333199815581.801545394910 | 1
> 1.000000000000 | 1
> 987.654321012345 | 1
> NULL | 1
> 1337.600853279684 | 2
> NULL | 7
SELECT DISTINCT ON (kind) kind, amount * rate AS total FROM offer ORDER BY kind, amount * rate DESC
> kind int4 | total numeric
> 1 | 1337.600853279684
> 2 | 987.654321012345
> 3 | NULL
SELECT amount * rate AS total FROM offer UNION SELECT amount FROM offer UNION SELECT 1 ORDER BY 1
> total numeric
> -755982333199816569.455866407255
> -755982333199815581.801545394910
> -98765432101.2345
> 1.000000000000
> 2.0000
> 987.654321012345
> 1234.5678
> 1337.600853279684
> 98765432101.2345
> NULL
SELECT amount * rate AS total FROM offer INTERSECT SELECT rate * amount FROM offer WHERE id = 5
> total numeric
> -755982333199816569.455866407255
SELECT id, greatest(amount * rate, 1) AS high, least(amount * rate, amount) AS low,
  nullif(amount * rate, 1337.600853279684) AS other, amount * rate IS NULL AS missing FROM offer ORDER BY id
> id int4 | high numeric | low numeric | other numeric | missing bool
> 1 | 1337.600853279684 | 1234.5678 | NULL | f
> 2 | 1337.600853279684 | 1234.5678 | NULL | f
> 3 | 1.000000000000 | 1.000000000000 | 1.000000000000 | f
> 4 | 1 | -755982333199815581.801545394910 | -755982333199815581.801545394910 | f
> 5 | 1 | -755982333199816569.455866407255 | -755982333199816569.455866407255 | f
> 6 | 987.654321012345 | 987.654321012345 | 987.654321012345 | f
> 7 | 1 | NULL | NULL | t
SELECT id, rank() OVER (ORDER BY amount * rate) AS place, count(*) OVER (PARTITION BY amount * rate) AS peers,
  max(amount * rate) OVER (ORDER BY id) AS record FROM offer ORDER BY id
> id int4 | place int8 | peers int8 | record numeric
> 1 | 5 | 2 | 1337.600853279684
> 2 | 5 | 2 | 1337.600853279684
> 3 | 3 | 1 | 1337.600853279684
> 4 | 2 | 1 | 1337.600853279684
> 5 | 1 | 1 | 1337.600853279684
> 6 | 4 | 1 | 1337.600853279684
> 7 | 7 | 1 | 1337.600853279684

-- A long value differs from its rounding.
SELECT count(*) FROM offer WHERE amount = amount + 0.00000000000000000001
> count int8
> 0
SELECT count(*) FROM offer WHERE amount IN (SELECT amount + 0.00000000000000000001 FROM offer)
> count int8
> 0
SELECT count(*) FROM offer WHERE amount + 0.00000000000000000001 IN (SELECT amount FROM offer)
> count int8
> 0
SELECT count(*) FROM offer WHERE amount + 0.00000000000000000001 > ALL (SELECT amount FROM offer)
> count int8
> 0
SELECT count(*) FROM offer WHERE (amount + 0.00000000000000000001, id) > (amount, 100)
> count int8
> 6
SELECT id FROM offer WHERE amount * rate = ? ORDER BY id
? decimal 1337.600853279684
> id int4
> 1
> 2

-- Views, subqueries and triggers.
CREATE VIEW converted AS SELECT id, kind, amount * rate AS total, amount / 7 AS seventh FROM offer
CREATE VIEW largest AS SELECT kind, max(total) AS total FROM converted WHERE total <> 1 GROUP BY kind ORDER BY 2
SELECT * FROM converted ORDER BY total DESC, id
> id int4 | kind int4 | total numeric | seventh numeric
> 7 | 3 | NULL | NULL
> 1 | 1 | 1337.600853279684 | 176.3668285714285714
> 2 | 1 | 1337.600853279684 | 176.3668285714285714
> 6 | 2 | 987.654321012345 | 14109347443.03350000
> 3 | 1 | 1.000000000000 | 0.28571428571428571429
> 4 | 2 | -755982333199815581.801545394910 | -14109347443.03350000
> 5 | 2 | -755982333199816569.455866407255 | -14109347443.03350000
SELECT * FROM largest WHERE total > 987.654321012344999
> kind int4 | total numeric
> 2 | 987.654321012345
> 1 | 1337.600853279684
SELECT to_jsonb(c) ->> 'total' AS total FROM converted AS c WHERE id = 4
> total text
> -755982333199815581.801545394910
SELECT a.id, b.id FROM converted AS a JOIN converted AS b USING (total) WHERE a.id < b.id
> id int4 | id int4
> 1 | 2
SELECT (SELECT total FROM converted WHERE id = 5) AS total
> total numeric
> -755982333199816569.455866407255
WITH RECURSIVE growth (year, worth) AS (SELECT 0, 1000.00::numeric UNION ALL
  SELECT year + 1, worth * 1.0375 FROM growth WHERE year < 10) SELECT worth FROM growth WHERE year = 10
> worth numeric
> 1445.043942630836130026727914810180664062500000
CREATE TABLE note (text TEXT)
CREATE FUNCTION note_total() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO note VALUES ('total ' || NEW.amount * NEW.rate); RETURN NEW; END $$
CREATE TRIGGER noted AFTER UPDATE ON offer FOR EACH ROW EXECUTE FUNCTION note_total()
UPDATE offer SET qty = 1 WHERE id = 4
> 1 changed
SELECT text FROM note
> text text
> total -755982333199815581.801545394910

-- Routines.
CREATE FUNCTION mean_of(wanted INTEGER) RETURNS NUMERIC LANGUAGE plpgsql AS $$
  DECLARE mean NUMERIC; BEGIN SELECT avg(qty) INTO mean FROM offer WHERE kind = wanted; RETURN mean; END $$
SELECT mean_of(1) AS mean
> mean numeric
> 3.6666666666666667
CREATE FUNCTION total_of(wanted INTEGER) RETURNS NUMERIC LANGUAGE plpgsql AS $$
  DECLARE sum NUMERIC := 0; r RECORD;
  BEGIN
    FOR r IN SELECT amount * rate AS total, amount / 3 AS third FROM offer WHERE kind = wanted
      ORDER BY id LOOP
      IF r.total < sum OR r.third > 1 THEN sum := sum + r.total + r.third; END IF;
    END LOOP;
    RETURN sum;
  END $$
SELECT total_of(2) AS total
> total numeric
> -755982333199814594.147224382565

-- Texts.
SELECT 'total ' || coalesce(sum(amount), 0) AS text FROM offer
> text text
> total -98765429630.0989
SELECT 'total ' || coalesce(sum(amount), 0) AS text FROM offer WHERE id = 7
> text text
> total 0
SELECT to_char(amount * rate, 'FM999999999999999999990.000000000000') AS text,
  jsonb_build_object('total', amount * rate)::text AS json FROM offer WHERE id = 4
> text text | json text
> -755982333199815581.801545394910 | {"total": -755982333199815581.801545394910}
CREATE TABLE locker (id INTEGER, code NUMERIC)
INSERT INTO locker VALUES (1, 4711), (2, 12.5)
> 2 changed
ALTER TABLE locker ALTER COLUMN code TYPE VARCHAR(12)
SELECT string_agg(code, ' ' ORDER BY id) AS codes, sum(code::numeric)::text AS total FROM locker
> codes text | total text
> 4711 12.5 | 4723.5
