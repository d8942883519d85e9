-- Intervals as values. Equal ones have several spellings: a month is 30 days, and a day 24 hours.
CREATE TABLE job (id INTEGER PRIMARY KEY, team TEXT, started TIMESTAMP, done TIMESTAMP,
  allowed INTERVAL DEFAULT '1 hour' CHECK (allowed > INTERVAL '-1 year'))
CREATE INDEX job_allowed ON job (allowed)
INSERT INTO job VALUES (1, 'a', '2026-01-31 10:00', '2026-03-02 09:30:00.25', '1 month'),
  (2, 'a', '2026-01-01', '2026-01-02 20:00', INTERVAL '30 days'), (3, 'b', '2026-01-01', NULL, '720 hours'),
  (4, 'b', '2026-02-03', '2026-02-01 04:00', '9 days'), (5, 'b', '2026-02-01', '2026-02-01 20:00', '10 days -1 hour'),
  (6, 'c', NULL, NULL, NULL), (7, 'c', '2026-01-01', '2026-01-01', '-2 days')
INSERT INTO job (id) VALUES (8) RETURNING allowed
fails 22007: INSERT INTO job (id, allowed) VALUES (9, 'soon')
fails 42804: INSERT INTO job (id, allowed) VALUES (9, 5)
fails 42804: INSERT INTO job (id) VALUES (INTERVAL '1 day')
fails 23514: INSERT INTO job (id, allowed) VALUES (9, '-400 days')
SELECT data_type::text AS name, datetime_precision::int AS digits FROM information_schema.columns
  WHERE table_name = 'job' AND column_name = 'allowed'
-- Input and output.
SELECT t, t::interval AS value FROM (VALUES (1, '1 year 2 months 3 days 04:05:06.789'), (2, '0'), (3, '90'),
  (4, '1.5 months'), (5, '1.5 weeks'), (6, '1.55 years'), (7, '-1 day 2 hours'), (8, '@ 1 day -2 hours ago'),
  (9, 'P1Y2M3W4DT5H6M7.5S'), (10, 'PT-90M'), (11, '1-2'), (12, '3 4:05:06'), (13, '1:30.5'), (14, '100:00'),
  (15, '-1 mon 1 day -1 sec'), (16, '2 centuries 1 decade'), (17, '1d2h3m4s'), (18, '.5 ms'), (19, '-13 mons'),
  (20, '0 years 0 mons 1 days 2 hours 3 mins 4.0 secs'), (21, '+1-2 +3 +4:05:06.5'), (22, '1 day, 2 hours')) v (n, t)
  ORDER BY n
SELECT INTERVAL '36 hours' AS a, INTERVAL '1' DAY AS b, INTERVAL '1 2:30' DAY TO MINUTE AS c,
  make_interval(1, 2, 3, 4, 50, 6, 7.5) AS d, '10:30'::time::interval AS e, CAST(NULL AS INTERVAL) AS f
SELECT allowed::text AS a, 'within ' || allowed AS b, to_jsonb(allowed) AS c FROM job WHERE id = 5
-- Differences.
SELECT id, done - started AS took, age(done, started) AS aged, -(done - started) AS opposite,
  (done - started) * 2 AS twice, done::time - started::time AS clock FROM job ORDER BY id
SELECT (done - started)::interval(0) AS rounded, date_trunc('hour', done - started) AS cut FROM job WHERE id = 1
-- Arithmetic.
SELECT id, allowed + INTERVAL '25 hours' AS a, allowed - (done - started) AS b, -allowed AS c, allowed * 1.5 AS d,
  0.1 * allowed AS e, allowed / 7 AS f, allowed + '1 day' AS g FROM job ORDER BY id
SELECT id, started + allowed AS a, started::date - allowed AS b, started::time + allowed AS c,
  started + allowed / 2 AS d, started + 'P1M' AS e FROM job ORDER BY id
SELECT justify_days(INTERVAL '65 days 30 hours') AS a, justify_hours(INTERVAL '1 day -50 hours') AS b,
  justify_interval(INTERVAL '1 mon -1 hour') AS c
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
  extract(HOUR FROM i) AS h, extract(MINUTE FROM i) AS mi, date_part('second', i) AS s, date_part('epoch', i) AS e
  FROM (SELECT INTERVAL '2 years 5 mons 40 days 50:06:07.5' AS i) v
SELECT extract(HOUR FROM INTERVAL '36 hours') AS a, extract(DAY FROM INTERVAL '36 hours') AS b
-- Comparing and sorting.
SELECT id FROM job WHERE allowed = '1 month' ORDER BY id
SELECT id FROM job WHERE allowed BETWEEN INTERVAL '2 hours' AND '10 days' ORDER BY id
SELECT id FROM job WHERE allowed IN ('216 hours', '60 minutes') OR allowed IS NULL ORDER BY id
SELECT id FROM job WHERE done - started > allowed ORDER BY id
SELECT id FROM job WHERE age(done, started) >= '1 month' ORDER BY id
SELECT id FROM job WHERE allowed IN (SELECT allowed FROM job WHERE id = 3) ORDER BY id
SELECT a.id FROM job a JOIN job b ON a.allowed = b.allowed WHERE b.id = 1 ORDER BY 1
SELECT id, allowed FROM job ORDER BY allowed, id
SELECT id, done - started AS took FROM job ORDER BY took DESC, id
SELECT id, allowed FROM job WHERE id > 3 UNION ALL SELECT 9, '100 hours' ORDER BY 2, 1
SELECT id, rank() OVER (ORDER BY allowed) AS place, count(*) OVER (PARTITION BY allowed) AS alike FROM job ORDER BY id
SELECT id, coalesce(done - started, '48 hours') AS a, CASE allowed WHEN '30 days' THEN INTERVAL '48 hours' END AS b,
  nullif(allowed, '30 days') AS c, greatest(allowed, done - started, '100 hours') AS d FROM job ORDER BY id
-- Grouping and aggregates.
SELECT count(*) AS n FROM job GROUP BY allowed ORDER BY allowed
SELECT count(DISTINCT allowed) AS n FROM job
SELECT count(*) AS n FROM (SELECT DISTINCT allowed FROM job) v
SELECT count(*) AS n FROM (SELECT allowed FROM job UNION SELECT INTERVAL '216 hours') v
SELECT allowed FROM job WHERE id > 3 INTERSECT SELECT INTERVAL '9 days' WHERE false
SELECT justify_interval(allowed) AS a FROM job INTERSECT SELECT justify_interval(INTERVAL '216 hours')
refused 0AL01: SELECT allowed FROM job INTERSECT SELECT INTERVAL '216 hours'
refused 0AL01: SELECT sum(DISTINCT allowed) FROM job
refused 0AL01: SELECT count(*) FROM job a JOIN job b USING (allowed)
SELECT team, sum(allowed) AS a, avg(allowed) AS b, sum(done - started) AS c, avg(done - started) AS d,
  min(done - started) AS e, max(done - started) AS f FROM job GROUP BY team ORDER BY team
SELECT min(allowed) AS a, max(allowed) AS b, sum(allowed) FILTER (WHERE id > 99) AS c FROM job WHERE id > 2
SELECT id, sum(allowed) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1 PRECEDING) AS a,
  lag(allowed) OVER (ORDER BY id) AS b FROM job ORDER BY id
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY done - started) AS middle FROM job
-- Parameters.
INSERT INTO job (id, allowed) VALUES (9, ?) RETURNING allowed
? other PT1H30M
UPDATE job SET allowed = allowed + ? WHERE allowed = ? RETURNING id, allowed
? other 1 week
? other 90 minutes
SELECT started + ? AS a, CAST(? AS INTERVAL) * ? AS b FROM job WHERE id = 1
? other P1M
? text 1 day
? double 1.25
fails 22007: SELECT id FROM job WHERE allowed < ?
? other soon
-- Keys, views and changed types.
CREATE TABLE plan (period INTERVAL PRIMARY KEY, uses INTEGER, twice INTERVAL GENERATED ALWAYS AS (period * 2) STORED)
INSERT INTO plan (period, uses) VALUES ('1 day', 1), ('1 month', 1)
fails 23505: INSERT INTO plan (period, uses) VALUES ('24 hours', 1)
INSERT INTO plan (period, uses) VALUES ('30 days', 1) ON CONFLICT (period) DO UPDATE SET uses = plan.uses + 1
SELECT * FROM plan ORDER BY period
CREATE VIEW effort AS SELECT team, sum(done - started) AS total, max(allowed) AS longest FROM job
  WHERE allowed < '20 days' AND done - started < allowed GROUP BY team
SELECT team, total, total + longest AS both_ FROM effort WHERE total < '1 day' ORDER BY total
CREATE VIEW spread AS SELECT (done - started) * 2 AS twice, allowed, count(*) AS n FROM job WHERE id > 3
  GROUP BY (done - started) * 2, allowed
SELECT * FROM spread ORDER BY allowed
CREATE TABLE took AS SELECT id, done - started AS took FROM job
SELECT id, took FROM took WHERE took > '21 hours' ORDER BY took
CREATE TABLE wait (id INTEGER PRIMARY KEY, pause TEXT UNIQUE)
INSERT INTO wait VALUES (1, '10 min'), (2, '9 min')
ALTER TABLE wait ALTER COLUMN pause TYPE INTERVAL USING pause::interval
ALTER TABLE wait ADD COLUMN grace INTERVAL NOT NULL DEFAULT INTERVAL '36 hours'
SELECT * FROM wait ORDER BY pause
SELECT t FROM job, generate_series(started, started + INTERVAL '20 days', allowed) t WHERE id = 4 ORDER BY t
-- Routines.
CREATE FUNCTION slack(job_id INTEGER, extra INTERVAL DEFAULT '0') RETURNS INTERVAL LANGUAGE plpgsql AS $$
  DECLARE rest INTERVAL; BEGIN
  SELECT allowed - (done - started) INTO rest FROM job WHERE id = job_id;
  IF rest < INTERVAL '0' THEN RAISE EXCEPTION 'late by %', -rest; END IF;
  RETURN rest + extra; END $$
SELECT slack(5) AS a, slack(2, '1 week') AS b
fails P0001: SELECT slack(7)
CREATE FUNCTION half(whole INTERVAL) RETURNS INTERVAL LANGUAGE sql IMMUTABLE AS $$ SELECT whole / 2 $$
SELECT id, half(allowed) AS a FROM job WHERE half(allowed) > '5 days' ORDER BY id
