-- Less common spellings of ordinary statements.
CREATE TABLE part (id int PRIMARY KEY, live boolean, code int, limit_ float8 DEFAULT 'Infinity', ratio real, made timestamptz)
INSERT INTO part (id, live, code, made) VALUES (1, true, 7, '2026-10-25 00:40Z'), (2, false, 7, '2026-10-25 01:40:30.5Z'), (3, NULL, 8, NULL)
> 3 changed

-- Infinity.
UPDATE part SET limit_ = '-inf', ratio = 'Infinity' WHERE id = 2
> 1 changed
UPDATE part SET limit_ = 1.5 WHERE id = 3
> 1 changed
SELECT id, limit_, ratio, limit_::text AS shown, limit_ < 'Infinity' AS finite FROM part ORDER BY limit_
> id int4 | limit_ float8 | ratio float4 | shown text | finite bool
> 2 | -Infinity | Infinity | -Infinity | t
> 3 | 1.5 | NULL | 1.5 | t
> 1 | Infinity | NULL | Infinity | f
SELECT 'Infinity'::float8 AS a, CAST('-Infinity' AS double precision) AS b, least('infinity'::float8, 3) AS c
> a float8 | b float8 | c float8
> Infinity | -Infinity | 3
SELECT id FROM part WHERE limit_ IN ('Infinity', '-Infinity') ORDER BY id
> id int4
> 1
> 2
refused 22003: SELECT id, limit_ + 1 AS a, -limit_ AS b, 1 / limit_ AS c FROM part ORDER BY id
refused 22003: SELECT sum(limit_), max(limit_), avg(limit_) FROM part WHERE id <> 2
SELECT to_json(limit_)::text AS a, jsonb_build_object('a', limit_)::text AS b FROM part WHERE id = 1
> a text | b text
> "Infinity" | {"a": "Infinity"}
fails 22003: SELECT limit_::int FROM part WHERE id = 1
fails 22P02: SELECT 'Infinity'::int
refused 22P02: SELECT 'NaN'::float8

-- Lists that name only the first columns.
SELECT * FROM (SELECT 1, 2 AS b) c (x)
> x int4 | b int4
> 1 | 2
SELECT x FROM (SELECT 1, 2) c (x)
> x int4
> 1
SELECT count(*) FROM (SELECT 1, 2, 2) c (x)
> count int8
> 1
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) v (n) ORDER BY n
> n int4 | column2 text
> 1 | a
> 2 | b
SELECT p.n, p.code, q.m FROM part p (n) JOIN part AS q (m, alive) ON (q.m = p.n + 1) ORDER BY 1
> n int4 | code int4 | m int4
> 1 | 7 | 2
> 2 | 7 | 3
SELECT n, q.live FROM part p (n) JOIN part q (n) USING (n) ORDER BY 1
> n int4 | live bool
> 1 | t
> 2 | f
> 3 | NULL
CREATE VIEW numbered AS SELECT n, code FROM part p (n)
SELECT * FROM numbered ORDER BY n
> n int4 | code int4
> 1 | 7
> 2 | 7
> 3 | 8
refused 42601: SELECT * FROM (SELECT 1) c (x, y)
CREATE TABLE copied (N, "Alive") AS SELECT id, live, code FROM part
SELECT * FROM copied ORDER BY n
> n int4 | Alive bool | code int4
> 1 | t | 7
> 2 | f | 7
> 3 | NULL | 8
CREATE TABLE IF NOT EXISTS copied (x) AS SELECT 1
CREATE TABLE pair (x, y) AS VALUES (1, 'a')
SELECT * FROM pair
> x int4 | y text
> 1 | a
fails 42601: CREATE TABLE wide (x, y) AS SELECT 1
fails 42701: CREATE TABLE twice (x, x) AS SELECT 1, 2

-- The condition of ON CONFLICT only has to imply that of the index.
CREATE UNIQUE INDEX live_code ON part (code) WHERE live
CREATE UNIQUE INDEX dead_ratio ON part (ratio) WHERE live = false
INSERT INTO part (id, live, code) VALUES (4, true, 7) ON CONFLICT (code) WHERE live = true DO NOTHING
> 0 changed
INSERT INTO part (id, live, code) VALUES (4, true, 7) ON CONFLICT (code) WHERE id > 0 AND live DO UPDATE SET code = 9
> 1 changed
INSERT INTO part (id, live, ratio) VALUES (4, false, 'Infinity') ON CONFLICT (ratio) WHERE NOT live DO NOTHING
> 0 changed
refused 42000: INSERT INTO part (id, live, code) VALUES (4, true, 7) ON CONFLICT (code) WHERE live = false DO NOTHING
SELECT id, code FROM part ORDER BY id
> id int4 | code int4
> 1 | 9
> 2 | 7
> 3 | 8

-- Berlin has the hour from 2:00 twice on that day.
SELECT date_trunc('hour', made, 'Europe/Berlin') AS a, date_trunc('day', made, 'Europe/Berlin') AS b, date_trunc('hour', made, 'Asia/Kolkata') AS c, date_trunc('MONTH', made, 'UTC') AS d, date_trunc('second', made, 'UTC') AS e FROM part ORDER BY id
> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
> 2026-10-25 00:00:00+00 | 2026-10-24 22:00:00+00 | 2026-10-25 00:30:00+00 | 2026-10-01 00:00:00+00 | 2026-10-25 00:40:00+00
> 2026-10-25 01:00:00+00 | 2026-10-24 22:00:00+00 | 2026-10-25 01:30:00+00 | 2026-10-01 00:00:00+00 | 2026-10-25 01:40:30+00
> NULL | NULL | NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
Berlin> 2026-10-25 02:00:00+02 | 2026-10-25 00:00:00+02 | 2026-10-25 02:30:00+02 | 2026-10-01 02:00:00+02 | 2026-10-25 02:40:00+02
Berlin> 2026-10-25 02:00:00+01 | 2026-10-25 00:00:00+02 | 2026-10-25 02:30:00+01 | 2026-10-01 02:00:00+02 | 2026-10-25 02:40:30+01
Berlin> NULL | NULL | NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
Los Angeles> 2026-10-24 17:00:00-07 | 2026-10-24 15:00:00-07 | 2026-10-24 17:30:00-07 | 2026-09-30 17:00:00-07 | 2026-10-24 17:40:00-07
Los Angeles> 2026-10-24 18:00:00-07 | 2026-10-24 15:00:00-07 | 2026-10-24 18:30:00-07 | 2026-09-30 17:00:00-07 | 2026-10-24 18:40:30-07
Los Angeles> NULL | NULL | NULL | NULL | NULL
SELECT date_trunc('day', made, ?) AS day, count(*) FROM part GROUP BY 1 ORDER BY 1
? text America/New_York
> day timestamptz | count int8
> 2026-10-24 04:00:00+00 | 2
> NULL | 1
Berlin> day timestamptz | count int8
Berlin> 2026-10-24 06:00:00+02 | 2
Berlin> NULL | 1
Los Angeles> day timestamptz | count int8
Los Angeles> 2026-10-23 21:00:00-07 | 2
Los Angeles> NULL | 1

SELECT date_bin('15 minutes', made, '2026-01-01') AS a, date_bin(INTERVAL '7 days', made, TIMESTAMPTZ '2030-01-07 00:00Z') AS b, date_bin('1.5 seconds'::interval, made, '2001-01-01 00:00:00.25Z') AS c FROM part ORDER BY id
> a timestamptz | b timestamptz | c timestamptz
> 2026-10-25 00:30:00+00 | 2026-10-19 00:00:00+00 | 2026-10-25 00:39:58.75+00
> 2026-10-25 01:30:00+00 | 2026-10-19 00:00:00+00 | 2026-10-25 01:40:30.25+00
> NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz
Berlin> 2026-10-25 02:30:00+02 | 2026-10-19 02:00:00+02 | 2026-10-25 02:39:58.75+02
Berlin> 2026-10-25 02:30:00+01 | 2026-10-19 02:00:00+02 | 2026-10-25 02:40:30.25+01
Berlin> NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz
Los Angeles> 2026-10-24 17:30:00-07 | 2026-10-18 17:00:00-07 | 2026-10-24 17:39:58.75-07
Los Angeles> 2026-10-24 18:30:00-07 | 2026-10-18 17:00:00-07 | 2026-10-24 18:40:30.25-07
Los Angeles> NULL | NULL | NULL
SELECT date_bin('1 hour', TIMESTAMP '2026-03-01 10:00', TIMESTAMP '2026-03-02') AS a, date_bin('36 hours', TIMESTAMP '1960-03-01 10:00:00.000001', '2026-03-02') AS b
> a timestamp | b timestamp
> 2026-03-01 10:00:00 | 1960-02-29 00:00:00
refused 0AL01: SELECT date_bin('1 month', made, '2026-01-01') FROM part
refused 0AL01: SELECT date_bin('-1 hour', made, '2026-01-01') FROM part
refused 0AL01: SELECT date_bin(made - made, made, '2026-01-01') FROM part
