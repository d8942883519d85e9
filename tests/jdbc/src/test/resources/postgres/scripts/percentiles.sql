CREATE TABLE sample (id INT PRIMARY KEY, big BIGINT, price NUMERIC(12,2), ratio FLOAT8, started TIMESTAMPTZ, done TIMESTAMPTZ)
INSERT INTO sample SELECT n, 9007199254740900 + n, nullif(n % 13, 0) * 1.37, n / 7.0::float8, '2025-01-01 00:00Z', timestamptz '2025-01-01 00:00Z' + n * interval '1 minute' FROM generate_series(1, 100) n
> 100 changed
SELECT percentile_disc(0.95) WITHIN GROUP (ORDER BY id) AS a, percentile_disc(0.07) WITHIN GROUP (ORDER BY id) AS b, percentile_disc(0.0001) WITHIN GROUP (ORDER BY -id) AS c, percentile_disc(0.999) WITHIN GROUP (ORDER BY id) / 3 AS d FROM sample
> a int4 | b int4 | c int4 | d int4
> 95 | 8 | -100 | 33
SELECT percentile_disc(0.95) WITHIN GROUP (ORDER BY big) AS big, percentile_disc(0.3) WITHIN GROUP (ORDER BY price) AS price, percentile_disc(0.3) WITHIN GROUP (ORDER BY ratio) AS ratio FROM sample
> big int8 | price numeric | ratio float8
> 9007199254740995 | 5.48 | 4.285714285714286
SELECT id % 3 AS part, percentile_disc(0.9) WITHIN GROUP (ORDER BY price) FILTER (WHERE id < 20 OR id > 95) AS price FROM sample GROUP BY 1 ORDER BY 2, 1
> part int4 | price numeric
> 1 | 13.70
> 2 | 15.07
> 0 | 16.44
SELECT percentile_disc(0.9) WITHIN GROUP (ORDER BY done - started) AS slow FROM sample
> slow interval
> 01:30:00
SELECT percentile_disc(0.9) WITHIN GROUP (ORDER BY price) AS price FROM sample WHERE id = 13
> price numeric
> NULL
SELECT percentile_disc(0.9) WITHIN GROUP (ORDER BY price) AS price FROM sample WHERE id < 0
> price numeric
> NULL
CREATE VIEW top_price AS SELECT percentile_disc(0.9) WITHIN GROUP (ORDER BY price) AS price FROM sample
SELECT price FROM top_price
> price numeric
> 15.07
refused 0AL01: SELECT percentile_disc(0.9) WITHIN GROUP (ORDER BY id + floor(random())) FROM sample
