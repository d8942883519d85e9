-- Intervals as values. Equal ones have several spellings: a month is 30 days, and a day 24 hours.
CREATE TABLE job (id BIGINT PRIMARY KEY, team TEXT, started TIMESTAMP, done TIMESTAMP,
  allowed INTERVAL DEFAULT '1 hour' CHECK (allowed > INTERVAL '-1 year'))
CREATE INDEX job_allowed ON job (allowed)
INSERT INTO job VALUES (1, 'a', '2026-01-31 10:00', '2026-03-02 09:30:00.25', '1 month'),
  (2, 'a', '2026-01-01', '2026-01-02 20:00', INTERVAL '30 days'), (3, 'b', '2026-01-01', NULL, '720 hours'),
  (4, 'b', '2026-02-03', '2026-02-01 04:00', '9 days'), (5, 'b', '2026-02-01', '2026-02-01 20:00', '10 days -1 hour'),
  (6, 'c', NULL, NULL, NULL), (7, 'c', '2026-01-01', '2026-01-01', '-2 days')
> 7 changed
INSERT INTO job (id) VALUES (8) RETURNING allowed
> allowed interval
> 01:00:00
fails 22007: INSERT INTO job (id, allowed) VALUES (9, 'soon')
fails 42804: INSERT INTO job (id, allowed) VALUES (9, 5)
fails 42804: INSERT INTO job (id) VALUES (INTERVAL '1 day')
fails 23514: INSERT INTO job (id, allowed) VALUES (9, '-400 days')
SELECT data_type::text AS name, datetime_precision::text AS digits FROM information_schema.columns
  WHERE table_name = 'job' AND column_name = 'allowed'
> name text | digits text
> interval | 6
-- Input and output.
SELECT t, t::interval AS value FROM (VALUES (1, '1 year 2 months 3 days 04:05:06.789'), (2, '0'), (3, '90'),
  (4, '1.5 months'), (5, '1.5 weeks'), (6, '1.55 years'), (7, '-1 day 2 hours'), (8, '@ 1 day -2 hours ago'),
  (9, 'P1Y2M3W4DT5H6M7.5S'), (10, 'PT-90M'), (11, '1-2'), (12, '3 4:05:06'), (13, '1:30.5'), (14, '100:00'),
  (15, '-1 mon 1 day -1 sec'), (16, '2 centuries 1 decade'), (17, '1d2h3m4s'), (18, '.5 ms'), (19, '-13 mons'),
  (20, '0 years 0 mons 1 days 2 hours 3 mins 4.0 secs'), (21, '+1-2 +3 +4:05:06.5'), (22, '1 day, 2 hours')) v (n, t)
  ORDER BY n
> t text | value interval
> 1 year 2 months 3 days 04:05:06.789 | 1 year 2 mons 3 days 04:05:06.789
> 0 | 00:00:00
> 90 | 00:01:30
> 1.5 months | 1 mon 15 days
> 1.5 weeks | 10 days 12:00:00
> 1.55 years | 1 year 7 mons
> -1 day 2 hours | -1 days +02:00:00
> @ 1 day -2 hours ago | -1 days +02:00:00
> P1Y2M3W4DT5H6M7.5S | 1 year 2 mons 25 days 05:06:07.5
> PT-90M | -01:30:00
> 1-2 | 1 year 2 mons
> 3 4:05:06 | 3 days 04:05:06
> 1:30.5 | 00:01:30.5
> 100:00 | 100:00:00
> -1 mon 1 day -1 sec | -1 mons +1 day -00:00:01
> 2 centuries 1 decade | 210 years
> 1d2h3m4s | 1 day 02:03:04
> .5 ms | 00:00:00.0005
> -13 mons | -1 years -1 mons
> 0 years 0 mons 1 days 2 hours 3 mins 4.0 secs | 1 day 02:03:04
> +1-2 +3 +4:05:06.5 | 1 year 2 mons 3 days 04:05:06.5
> 1 day, 2 hours | 1 day 02:00:00
SELECT INTERVAL '36 hours' AS a, INTERVAL '1' DAY AS b, INTERVAL '1 2:30' DAY TO MINUTE AS c,
  make_interval(1, 2, 3, 4, 50, 6, 7.5) AS d, '10:30'::time::interval AS e, CAST(NULL AS INTERVAL) AS f
> a interval | b interval | c interval | d interval | e interval | f interval
> 36:00:00 | 1 day | 1 day 02:30:00 | 1 year 2 mons 25 days 50:06:07.5 | 10:30:00 | NULL
SELECT allowed::text AS a, 'within ' || allowed AS b, to_jsonb(allowed) AS c FROM job WHERE id = 5
> a text | b text | c jsonb
> 10 days -01:00:00 | within 10 days -01:00:00 | "10 days -01:00:00"
-- Differences.
SELECT id, done - started AS took, age(done, started) AS aged, -(done - started) AS opposite,
  (done - started) * 2 AS twice, done::time - started::time AS clock FROM job ORDER BY id
> id int8 | took interval | aged interval | opposite interval | twice interval | clock interval
> 1 | 29 days 23:30:00.25 | 1 mon 1 day 23:30:00.25 | -29 days -23:30:00.25 | 58 days 47:00:00.5 | -00:29:59.75
> 2 | 1 day 20:00:00 | 1 day 20:00:00 | -1 days -20:00:00 | 2 days 40:00:00 | 20:00:00
> 3 | NULL | NULL | NULL | NULL | NULL
> 4 | -1 days -20:00:00 | -1 days -20:00:00 | 1 day 20:00:00 | -2 days -40:00:00 | 04:00:00
> 5 | 20:00:00 | 20:00:00 | -20:00:00 | 40:00:00 | 20:00:00
> 6 | NULL | NULL | NULL | NULL | NULL
> 7 | 00:00:00 | 00:00:00 | 00:00:00 | 00:00:00 | 00:00:00
> 8 | NULL | NULL | NULL | NULL | NULL
SELECT (done - started)::interval(0) AS rounded, date_trunc('hour', done - started) AS cut FROM job WHERE id = 1
> rounded interval | cut interval
> 29 days 23:30:00 | 29 days 23:00:00
-- Arithmetic.
SELECT id, allowed + INTERVAL '25 hours' AS a, allowed - (done - started) AS b, -allowed AS c, allowed * 1.5 AS d,
  0.1 * allowed AS e, allowed / 7 AS f, allowed + '1 day' AS g FROM job ORDER BY id
> id int8 | a interval | b interval | c interval | d interval | e interval | f interval | g interval
> 1 | 1 mon 25:00:00 | 1 mon -29 days -23:30:00.25 | -1 mons | 1 mon 15 days | 3 days | 4 days 06:51:25.6896 | 1 mon 1 day
> 2 | 30 days 25:00:00 | 29 days -20:00:00 | -30 days | 45 days | 3 days | 4 days 06:51:25.714286 | 31 days
> 3 | 745:00:00 | NULL | -720:00:00 | 1080:00:00 | 72:00:00 | 102:51:25.714286 | 1 day 720:00:00
> 4 | 9 days 25:00:00 | 10 days 20:00:00 | -9 days | 13 days 12:00:00 | 21:36:00 | 1 day 06:51:25.714286 | 10 days
> 5 | 10 days 24:00:00 | 10 days -21:00:00 | -10 days +01:00:00 | 15 days -01:30:00 | 1 day -00:06:00 | 1 day 10:08:34.285715 | 11 days -01:00:00
> 6 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> 7 | -2 days +25:00:00 | -2 days | 2 days | -3 days | -04:48:00 | -06:51:25.714286 | -1 days
> 8 | 26:00:00 | NULL | -01:00:00 | 01:30:00 | 00:06:00 | 00:08:34.285714 | 1 day 01:00:00
SELECT id, started + allowed AS a, started::date - allowed AS b, started::time + allowed AS c,
  started + allowed / 2 AS d, started + 'P1M' AS e FROM job ORDER BY id
> id int8 | a timestamp | b timestamp | c time | d timestamp | e timestamp
> 1 | 2026-02-28 10:00:00 | 2025-12-31 00:00:00 | 10:00:00 | 2026-02-15 10:00:00 | 2026-02-28 10:00:00
> 2 | 2026-01-31 00:00:00 | 2025-12-02 00:00:00 | 00:00:00 | 2026-01-16 00:00:00 | 2026-02-01 00:00:00
> 3 | 2026-01-31 00:00:00 | 2025-12-02 00:00:00 | 00:00:00 | 2026-01-16 00:00:00 | 2026-02-01 00:00:00
> 4 | 2026-02-12 00:00:00 | 2026-01-25 00:00:00 | 00:00:00 | 2026-02-07 12:00:00 | 2026-03-03 00:00:00
> 5 | 2026-02-10 23:00:00 | 2026-01-22 01:00:00 | 23:00:00 | 2026-02-05 23:30:00 | 2026-03-01 00:00:00
> 6 | NULL | NULL | NULL | NULL | NULL
> 7 | 2025-12-30 00:00:00 | 2026-01-03 00:00:00 | 00:00:00 | 2025-12-31 00:00:00 | 2026-02-01 00:00:00
> 8 | NULL | NULL | NULL | NULL | NULL
SELECT justify_days(INTERVAL '65 days 30 hours') AS a, justify_hours(INTERVAL '1 day -50 hours') AS b,
  justify_interval(INTERVAL '1 mon -1 hour') AS c
> a interval | b interval | c interval
> 2 mons 5 days 30:00:00 | -1 days -02:00:00 | 29 days 23:00:00
fails 22012: SELECT allowed / 0 FROM job
fails 22008: SELECT allowed * 1e18 FROM job
fails 42883: SELECT allowed + 1 FROM job
fails 42883: SELECT allowed * allowed FROM job
fails 42883: SELECT id FROM job WHERE allowed > 5
fails 42883: SELECT id FROM job WHERE allowed = team
fails 42883: SELECT abs(allowed) FROM job
refused 22008: SELECT INTERVAL '300000 years'
-- Fields.
SELECT extract(YEAR FROM i) AS y, extract(QUARTER FROM i) AS q, extract(MONTH FROM i) AS m, extract(DAY FROM i) AS d,
  extract(HOUR FROM i) AS h, extract(MINUTE FROM i) AS mi,
  round(extract(SECOND FROM i), 1) AS s, round(extract(EPOCH FROM i), 1) AS e
  FROM (SELECT INTERVAL '2 years 5 mons 40 days 50:06:07.5' AS i) v
> y numeric | q numeric | m numeric | d numeric | h numeric | mi numeric | s numeric | e numeric
> 2 | 2 | 5 | 40 | 50 | 6 | 7.5 | 79711567.5
SELECT extract(HOUR FROM INTERVAL '36 hours') AS a, extract(DAY FROM INTERVAL '36 hours') AS b
> a numeric | b numeric
> 36 | 0
-- Comparing and sorting.
SELECT id FROM job WHERE allowed = '1 month' ORDER BY id
> id int8
> 1
> 2
> 3
SELECT id FROM job WHERE allowed BETWEEN INTERVAL '2 hours' AND '10 days' ORDER BY id
> id int8
> 4
> 5
SELECT id FROM job WHERE allowed IN ('216 hours', '60 minutes') OR allowed IS NULL ORDER BY id
> id int8
> 4
> 6
> 8
SELECT id FROM job WHERE done - started > allowed ORDER BY id
> id int8
> 7
SELECT id FROM job WHERE age(done, started) >= '1 month' ORDER BY id
> id int8
> 1
SELECT id FROM job WHERE allowed IN (SELECT allowed FROM job WHERE id = 3) ORDER BY id
> id int8
> 1
> 2
> 3
SELECT a.id FROM job a JOIN job b ON a.allowed = b.allowed WHERE b.id = 1 ORDER BY 1
> id int8
> 1
> 2
> 3
SELECT id, allowed FROM job ORDER BY allowed, id
> id int8 | allowed interval
> 7 | -2 days
> 8 | 01:00:00
> 4 | 9 days
> 5 | 10 days -01:00:00
> 1 | 1 mon
> 2 | 30 days
> 3 | 720:00:00
> 6 | NULL
SELECT id, done - started AS took FROM job ORDER BY took DESC, id
> id int8 | took interval
> 3 | NULL
> 6 | NULL
> 8 | NULL
> 1 | 29 days 23:30:00.25
> 2 | 1 day 20:00:00
> 5 | 20:00:00
> 7 | 00:00:00
> 4 | -1 days -20:00:00
SELECT id, allowed FROM job WHERE id > 3 UNION ALL SELECT 9, '100 hours' ORDER BY 2, 1
> id int8 | allowed interval
> 7 | -2 days
> 8 | 01:00:00
> 9 | 100:00:00
> 4 | 9 days
> 5 | 10 days -01:00:00
> 6 | NULL
SELECT id, rank() OVER (ORDER BY allowed) AS place, count(*) OVER (PARTITION BY allowed) AS alike FROM job ORDER BY id
> id int8 | place int8 | alike int8
> 1 | 5 | 3
> 2 | 5 | 3
> 3 | 5 | 3
> 4 | 3 | 1
> 5 | 4 | 1
> 6 | 8 | 1
> 7 | 1 | 1
> 8 | 2 | 1
SELECT id, coalesce(done - started, '48 hours') AS a, CASE allowed WHEN '30 days' THEN INTERVAL '48 hours' END AS b,
  nullif(allowed, '30 days') AS c, greatest(allowed, done - started, '100 hours') AS d FROM job ORDER BY id
> id int8 | a interval | b interval | c interval | d interval
> 1 | 29 days 23:30:00.25 | 48:00:00 | NULL | 1 mon
> 2 | 1 day 20:00:00 | 48:00:00 | NULL | 30 days
> 3 | 48:00:00 | 48:00:00 | NULL | 720:00:00
> 4 | -1 days -20:00:00 | NULL | 9 days | 9 days
> 5 | 20:00:00 | NULL | 10 days -01:00:00 | 10 days -01:00:00
> 6 | 48:00:00 | NULL | NULL | 100:00:00
> 7 | 00:00:00 | NULL | -2 days | 100:00:00
> 8 | 48:00:00 | NULL | 01:00:00 | 100:00:00
-- Grouping and aggregates.
SELECT count(*) AS n FROM job GROUP BY allowed ORDER BY allowed
> n int8
> 1
> 1
> 1
> 1
> 3
> 1
SELECT count(DISTINCT allowed) AS n FROM job
> n int8
> 5
SELECT count(*) AS n FROM (SELECT DISTINCT allowed FROM job) v
> n int8
> 6
SELECT count(*) AS n FROM (SELECT allowed FROM job UNION SELECT INTERVAL '216 hours') v
> n int8
> 6
SELECT justify_interval(allowed) AS a FROM job INTERSECT SELECT justify_interval(INTERVAL '216 hours')
> a interval
> 9 days
refused 0AL01: SELECT allowed FROM job INTERSECT SELECT INTERVAL '216 hours'
refused 0AL01: SELECT sum(DISTINCT allowed) FROM job
refused 0AL01: SELECT id FROM job WHERE allowed = ANY ('{30 days}'::interval[])
refused 0AL01: SELECT count(*) FROM job a JOIN job b USING (allowed)
SELECT team, sum(allowed) AS a, avg(allowed) AS b, sum(done - started) AS c, avg(done - started) AS d,
  min(done - started) AS e, max(done - started) AS f FROM job GROUP BY team ORDER BY team
> team text | a interval | b interval | c interval | d interval | e interval | f interval
> a | 1 mon 30 days | 30 days | 30 days 43:30:00.25 | 15 days 21:45:00.125 | 1 day 20:00:00 | 29 days 23:30:00.25
> b | 19 days 719:00:00 | 6 days 247:40:00 | -1 days | -12:00:00 | -1 days -20:00:00 | 20:00:00
> c | -2 days | -2 days | 00:00:00 | 00:00:00 | 00:00:00 | 00:00:00
> NULL | 01:00:00 | 01:00:00 | NULL | NULL | NULL | NULL
SELECT min(allowed) AS a, max(allowed) AS b, sum(allowed) FILTER (WHERE id > 99) AS c FROM job WHERE id > 2
> a interval | b interval | c interval
> -2 days | 720:00:00 | NULL
SELECT id, sum(allowed) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1 PRECEDING) AS a,
  lag(allowed) OVER (ORDER BY id) AS b FROM job ORDER BY id
> id int8 | a interval | b interval
> 1 | NULL | NULL
> 2 | 1 mon | 1 mon
> 3 | 1 mon 30 days | 30 days
> 4 | 30 days 720:00:00 | 720:00:00
> 5 | 9 days 720:00:00 | 9 days
> 6 | 19 days -01:00:00 | 10 days -01:00:00
> 7 | 10 days -01:00:00 | NULL
> 8 | -2 days | -2 days
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY done - started) AS middle FROM job
> middle interval
> 20:00:00
SELECT json_build_object('d', allowed)::jsonb AS a, to_jsonb(v) AS b FROM (SELECT allowed FROM job WHERE id = 5) v
> a jsonb | b jsonb
> {"d": "10 days -01:00:00"} | {"allowed": "10 days -01:00:00"}
SELECT array_agg(allowed ORDER BY allowed)::text AS a, string_agg(allowed::text, ',' ORDER BY allowed) AS b FROM job WHERE id IN (4, 5, 7)
> a text | b text
> {"-2 days","9 days","10 days -01:00:00"} | -2 days,9 days,10 days -01:00:00
SELECT id FROM job WHERE allowed = ANY (ARRAY[INTERVAL '216 hours'])
> id int8
> 4
SELECT count(*) AS n FROM job GROUP BY ROLLUP (allowed) ORDER BY 1
> n int8
> 1
> 1
> 1
> 1
> 1
> 3
> 8
SELECT j.id, x.d FROM job j, LATERAL (SELECT j.allowed * 2 AS d) x WHERE x.d > '19 days' AND j.id > 2 ORDER BY x.d
> id int8 | d interval
> 5 | 20 days -02:00:00
> 3 | 1440:00:00
-- Parameters.
INSERT INTO job (id, allowed) VALUES (9, ?) RETURNING allowed
? other PT1H30M
> allowed interval
> 01:30:00
UPDATE job SET allowed = allowed + ? WHERE allowed = ? RETURNING id, allowed
? other 1 week
? other 90 minutes
> id int8 | allowed interval
> 9 | 7 days 01:30:00
SELECT started + ? AS a, CAST(? AS INTERVAL) * ? AS b FROM job WHERE id = 1
? other P1M
? text 1 day
? double 1.25
> a timestamp | b interval
> 2026-02-28 10:00:00 | 1 day 06:00:00
fails 22007: SELECT id FROM job WHERE allowed < ?
? other soon
-- Keys, views and changed types.
CREATE TABLE plan (period INTERVAL PRIMARY KEY, uses INTEGER, twice INTERVAL GENERATED ALWAYS AS (period * 2) STORED)
INSERT INTO plan (period, uses) VALUES ('1 day', 1), ('1 month', 1)
> 2 changed
fails 23505: INSERT INTO plan (period, uses) VALUES ('24 hours', 1)
INSERT INTO plan (period, uses) VALUES ('30 days', 1) ON CONFLICT (period) DO UPDATE SET uses = plan.uses + 1
> 1 changed
SELECT * FROM plan ORDER BY period
> period interval | uses int4 | twice interval
> 1 day | 1 | 2 days
> 1 mon | 2 | 2 mons
CREATE VIEW effort AS SELECT team, sum(done - started) AS total, max(allowed) AS longest FROM job
  WHERE allowed < '20 days' AND done - started < allowed GROUP BY team
SELECT team, total, total + longest AS both_ FROM effort WHERE total < '1 day' ORDER BY total
> team text | total interval | both_ interval
> b | -1 days | 9 days -01:00:00
CREATE VIEW spread AS SELECT (done - started) * 2 AS twice, allowed, count(*) AS n FROM job WHERE id > 3
  GROUP BY (done - started) * 2, allowed
SELECT * FROM spread ORDER BY allowed
> twice interval | allowed interval | n int8
> 00:00:00 | -2 days | 1
> NULL | 01:00:00 | 1
> NULL | 7 days 01:30:00 | 1
> -2 days -40:00:00 | 9 days | 1
> 40:00:00 | 10 days -01:00:00 | 1
> NULL | NULL | 1
CREATE TABLE took AS SELECT id, done - started AS took FROM job
SELECT id, took FROM took WHERE took > '21 hours' ORDER BY took
> id int8 | took interval
> 2 | 1 day 20:00:00
> 1 | 29 days 23:30:00.25
CREATE TABLE wait (id INTEGER PRIMARY KEY, pause TEXT UNIQUE)
INSERT INTO wait VALUES (1, '10 min'), (2, '9 min')
> 2 changed
ALTER TABLE wait ALTER COLUMN pause TYPE INTERVAL USING pause::interval
ALTER TABLE wait ADD COLUMN grace INTERVAL NOT NULL DEFAULT INTERVAL '36 hours'
SELECT * FROM wait ORDER BY pause
> id int4 | pause interval | grace interval
> 2 | 00:09:00 | 36:00:00
> 1 | 00:10:00 | 36:00:00
SELECT t FROM job, generate_series(started, started + INTERVAL '20 days', allowed) t WHERE id = 4 ORDER BY t
> t timestamp
> 2026-02-03 00:00:00
> 2026-02-12 00:00:00
> 2026-02-21 00:00:00
-- Routines.
CREATE FUNCTION slack(job_id BIGINT, extra INTERVAL DEFAULT '0') RETURNS INTERVAL LANGUAGE plpgsql AS $$
  DECLARE rest INTERVAL; BEGIN
  SELECT allowed - (done - started) INTO rest FROM job WHERE id = job_id;
  IF rest < INTERVAL '0' THEN RAISE EXCEPTION 'late by %', -rest; END IF;
  RETURN rest + extra; END $$
SELECT slack(5) AS a, slack(2, '1 week') AS b
> a interval | b interval
> 10 days -21:00:00 | 36 days -20:00:00
fails P0001: SELECT slack(7)
CREATE FUNCTION half(whole INTERVAL) RETURNS INTERVAL LANGUAGE sql IMMUTABLE AS $$ SELECT whole / 2 $$
SELECT id, half(allowed) AS a FROM job WHERE half(allowed) > '5 days' ORDER BY id
> id int8 | a interval
> 1 | 15 days
> 2 | 15 days
> 3 | 360:00:00
CREATE DOMAIN pause AS INTERVAL CHECK (VALUE >= INTERVAL '0')
CREATE TABLE rest (p pause UNIQUE)
INSERT INTO rest VALUES ('1 day'), ('9 hours')
> 2 changed
fails 23505: INSERT INTO rest VALUES ('24 hours')
fails 23514: INSERT INTO rest VALUES ('-1 second')
SELECT max(p) AS longest FROM rest
> longest interval
> 1 day
