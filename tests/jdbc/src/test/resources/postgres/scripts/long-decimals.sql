-- Computed decimals keep all their digits.
CREATE TABLE line (id INTEGER PRIMARY KEY, kind INTEGER NOT NULL, qty NUMERIC(19,4),
  price NUMERIC(19,4), tax NUMERIC(5,4), rate NUMERIC(19,8), n NUMERIC, m NUMERIC, big BIGINT)
INSERT INTO line SELECT i, 1, 10, 1000, 0.19, 1.12345678, 123456.78, 1.12345678, 9000000000000000000
  FROM generate_series(1, 776) AS i
> 776 changed
INSERT INTO line VALUES (1001, 2, 12345.6789, 98765.4321, 0.0777, 1234567.12345678, 0.000001, 0.0000003, 1),
  (1002, 2, -2345.6781, 8765.4329, 0.1901, -0.00000001, -5, 2.5, -7),
  (1003, 2, NULL, 1, NULL, NULL, NULL, 1, NULL), (1004, 3, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
> 4 changed

-- Sums whose units overflow.
SELECT round(sum(qty * price * (1 + tax)), 2)::text AS total, sum(qty * price * (1 + tax)) = 9234400 AS same
  FROM line WHERE kind = 1
> total text | same bool
> 9234400.00 | t
SELECT sum(qty * price * (1 + tax)) AS total FROM line WHERE kind = 1
> total numeric
> 9234400.000000000000
SELECT kind, sum(qty * price * (1 + tax))::text AS total, sum(price * rate * rate)::text AS squared
  FROM line GROUP BY kind ORDER BY kind
> kind int4 | total text | squared text
> 1 | 9234400.000000000000 | 979432.38594570347840000000
> 2 | 1289598457.463717345964 | 150533924181669157.51857109350963768893
> 3 | NULL | NULL
SELECT round(sum(price * rate), 2) AS total, sum(price * rate)::numeric(15,3) AS cast_total FROM line
> total numeric | cast_total numeric
> 121933427207.12 | 121933427207.124
SELECT sum(big)::text AS total, round(sum(big) / 1000000000000, 2) AS scaled, sum(big) > 1 AS large FROM line
> total text | scaled numeric | large bool
> 6983999999999999999994 | 6984000000.00 | t
fails 22003: SELECT CAST(sum(big) AS BIGINT) FROM line
SELECT round(sum(qty * price * rate), 2) AS total FROM line WHERE false
> total numeric
> NULL
SELECT round(sum(qty * price * rate) FILTER (WHERE kind = 2) / count(*), 2) AS share FROM line
> share numeric
> 1929923303182.60
SELECT round(avg(qty * price * rate), 2) AS mean FROM line WHERE kind = 1 OR id = 1002
> mean numeric
> 11220.11

-- Decimals without a fixed scale.
SELECT kind, round(sum(n * m), 6) AS total FROM line GROUP BY kind ORDER BY kind
> kind int4 | total numeric
> 1 | 107629924.665703
> 2 | -12.500000
> 3 | NULL
SELECT round(sum(n * m * m * m) * 100000000, 11) + 7812500000 AS rest FROM line WHERE kind = 2
> rest numeric
> 0.00000000000
SELECT round(sum(price * rate * ?), 2) AS total FROM line
? decimal 1.0825
> total numeric
> 131992934951.71

-- Comparisons.
SELECT id FROM line WHERE qty * price * (1 + tax) > 1314067000.5 AND kind = 2
> id int4
> 1001
SELECT id FROM line WHERE qty * price * rate * (1 + tax) > price AND kind = 2 ORDER BY id
> id int4
> 1001
SELECT id FROM line WHERE qty * price * (1 + tax) BETWEEN 1000000 AND 2000000000 ORDER BY id
> id int4
> 1001
SELECT id FROM line WHERE qty * price * (1 + tax) < ? ORDER BY id
? decimal 0.5
> id int4
> 1002
SELECT count(*) FROM line WHERE qty * price * rate = rate * price * qty
> count int8
> 778
SELECT count(*) FROM line WHERE qty * price * rate < rate * price * qty + 0.0000000000000001
> count int8
> 778
SELECT count(*) FROM line WHERE n * m * m > 5
> count int8
> 776
SELECT count(*) FROM line WHERE n * m * m > ?
? integer 5
> count int8
> 776
SELECT kind FROM line GROUP BY kind HAVING sum(qty * price * (1 + tax)) > 10000000 ORDER BY kind
> kind int4
> 2
SELECT id FROM line WHERE kind = 2 ORDER BY qty * price * rate DESC
> id int4
> 1003
> 1001
> 1002
SELECT id FROM line WHERE id < 4 ORDER BY price * rate * qty - id * 0.0000000000000001
> id int4
> 3
> 2
> 1

-- Other operations.
SELECT id, floor(qty * price * (1 + tax)) AS low, ceil(qty * price * (1 + tax)) AS high,
  sign(qty * price * rate) AS sign, (qty * price * rate)::text AS text,
  (qty * price * (1 + tax))::bigint AS whole, (qty * price * rate)::double precision::bigint AS approximate,
  round(sqrt(abs(qty * price * rate)), 3) AS root FROM line WHERE kind = 2 ORDER BY id
> id int4 | low numeric | high numeric | sign numeric | text text | whole int8 | approximate int8 | root numeric
> 1001 | 1314067965 | 1314067966 | 1 | 1505340176482428.0023729062517382 | 1314067966 | 1505340176482428 | 38798713.593
> 1002 | -24469509 | -24469508 | 1 | 0.2056088399054949 | -24469508 | 0 | 0.453
> 1003 | NULL | NULL | NULL | NULL | NULL | NULL | NULL

-- Choices and windows hand on all digits.
SELECT kind, round(coalesce(sum(qty * price * (1 + tax)), 0), 2) AS total,
  round(sum(CASE WHEN qty > 0 THEN qty * price * (1 + tax) ELSE 0.5 END), 2) AS positive,
  round(100 * sum(price * rate) / nullif(sum(qty * price * (1 + tax)), 0), 4) AS ratio
  FROM line GROUP BY kind ORDER BY kind
> kind int4 | total numeric | positive numeric | ratio numeric
> 1 | 9234400.00 | 9234400.00 | 9.4408
> 2 | 1289598457.46 | 1314067966.50 | 9455.0792
> 3 | 0.00 | 0.50 | NULL
SELECT id, round(sum(qty * price * (1 + tax)) OVER (ORDER BY id ROWS 1 PRECEDING), 2) AS moving,
  round(qty * price * (1 + tax) - lag(qty * price * (1 + tax), 1, 0) OVER (ORDER BY id), 2) AS step
  FROM line WHERE id > 775 ORDER BY id
> id int4 | moving numeric | step numeric
> 776 | 11900.00 | 11900.00
> 1001 | 1314079865.50 | 1314056065.50
> 1002 | 1289598457.46 | -1338537473.54
> 1003 | -24469508.04 | NULL
> 1004 | NULL | NULL
SELECT kind, round(100 * sum(qty * price * (1 + tax)) / sum(sum(qty * price * (1 + tax))) OVER (), 3) AS share
  FROM line GROUP BY kind ORDER BY kind
> kind int4 | share numeric
> 1 | 0.711
> 2 | 99.289
> 3 | NULL

-- So do subqueries and common tables.
WITH net AS (SELECT kind, qty * price * (1 + tax) AS amount FROM line),
  totals (kind, total) AS (SELECT kind, sum(amount) FROM net GROUP BY 1)
  SELECT kind, round(total, 2) AS rounded, total::text AS text FROM totals WHERE total > 0 ORDER BY total DESC
> kind int4 | rounded numeric | text text
> 2 | 1289598457.46 | 1289598457.463717345964
> 1 | 9234400.00 | 9234400.000000000000
SELECT round(sum(amount), 2) AS total, count(*) FILTER (WHERE amount > 11900) AS large
  FROM (SELECT qty * price AS amount FROM line) AS net
> total numeric | large int8
> 1206525427.14 | 1
SELECT round(100 * sum(qty * price * (1 + tax)) / (SELECT sum(qty * price * (1 + tax)) FROM line), 4) AS share
  FROM line WHERE kind = 1
> share numeric
> 0.7110
SELECT kind FROM line GROUP BY kind
  HAVING sum(qty * price * (1 + tax)) > (SELECT sum(qty * price * (1 + tax)) * 0.5 FROM line)
> kind int4
> 2
SELECT * FROM (SELECT kind, sum(qty * price) AS total FROM line WHERE kind = 1 GROUP BY kind) AS totals
> kind int4 | total numeric
> 1 | 7760000.00000000
SELECT to_jsonb(totals) ->> 'kind' AS kind, jsonb_typeof(to_jsonb(totals) -> 'total') AS total
  FROM (SELECT kind, sum(qty * price) AS total FROM line WHERE kind = 1 GROUP BY kind) AS totals
> kind text | total text
> 1 | number
SELECT count(*) FROM (SELECT sum(qty * price) AS total FROM line WHERE id = 1) AS a
  JOIN (SELECT 10000 AS total) AS b USING (total)
> count int8
> 1
SELECT total FROM (SELECT sum(qty * price) AS total FROM line WHERE id < 11 GROUP BY id < 10
  ORDER BY total DESC LIMIT 1) AS top
> total numeric
> 90000.00000000
SELECT total FROM (SELECT sum(qty * price) AS total FROM line WHERE id < 3) AS short
> total numeric
> 20000.00000000

-- So does a result.
SELECT sum(qty * price * (1 + tax)) FROM line
> sum numeric
> 1298832857.463717345964

-- DISTINCT sorts.
SELECT string_agg(DISTINCT word, ',') AS commas, string_agg(DISTINCT word, '; ') AS others
  FROM (VALUES ('b'), ('c,^'), ('a'), ('b'), (NULL)) AS words (word)
> commas text | others text
> a,b,c,^ | a; b; c,^
