CREATE TABLE event (t TIMESTAMP, z TIMESTAMPTZ, made TIMESTAMP DEFAULT (now() AT TIME ZONE 'utc'),
  also TIMESTAMPTZ DEFAULT timezone('utc'::text, now()))
INSERT INTO event (t) VALUES ('1975-07-11 12:00'), ('2021-01-03 00:05:09.012345'), ('2024-02-29'),
  ('2026-03-29 00:59:59'), ('2026-03-29 01:00'), ('2026-03-29 02:30'), ('2026-10-25 02:30'),
  ('2026-11-01 01:30'), ('2090-12-31 23:00:00.5'), (NULL)
UPDATE event SET z = t AT TIME ZONE 'UTC'
SELECT count(*) FROM event WHERE made = also AND made <= transaction_timestamp()

-- Zones
SELECT t AT TIME ZONE 'Europe/Vienna', z AT TIME ZONE 'europe/vienna', timezone('America/New_York', t),
  t AT TIME ZONE 'UTC' AT TIME ZONE 'Australia/Sydney', z AT TIME ZONE 'CET', z AT TIME ZONE '+05:30',
  z AT TIME ZONE INTERVAL '-8 hours', t::date AT TIME ZONE 'Asia/Kolkata',
  date_trunc('month', t::date) AT TIME ZONE 'EST' FROM event ORDER BY t
CREATE VIEW later AS SELECT t + INTERVAL '1 hour' AS t, z + INTERVAL '1 hour' AS z,
  (z + INTERVAL '1 hour') AT TIME ZONE 'UTC' AS u FROM event
SELECT t AT TIME ZONE 'EST', z AT TIME ZONE 'EST', u AT TIME ZONE 'EST' FROM later ORDER BY t
SELECT (z AT TIME ZONE 'Europe/Vienna')::date, count(*) FROM event
  GROUP BY (z AT TIME ZONE 'Europe/Vienna')::date ORDER BY 1
fails 22023: SELECT now() AT TIME ZONE 'Europe/Nowhere'
refused 0AL01: SELECT z AT TIME ZONE t::text FROM event

-- Templates
SELECT to_char(t, 'YYYY-MM-DD"T"HH24:MI:SS.MS US FF2 TZ'), to_char(z, 'FMDay, FMDDth Month yy TZ OF'),
  to_char(t, 'IYYY-IW-ID IDDD DDD D W WW Q CC J RM Y,YYY SSSS'), to_char(t::date, 'dy MON TMMonth'),
  to_char(t::time, 'FMHH12:MI am P.M.'), to_char(t, ''), to_char(t, 'yyyyMMdd') FROM event ORDER BY t
SELECT to_date('5 dec 99', 'DD Mon YY'), to_date('20260131', 'YYYYMMDD'), to_date('2024 60', 'YYYY DDD'),
  to_date('2026/1', 'YYYY-MM-DD'), to_date('March  3rd, 2020 x', 'Month DDth, YYYY')
SELECT to_timestamp('2026-01-31T12:03:04.5-05:30', 'YYYY-MM-DD"T"HH24:MI:SS.MSTZH:TZM'),
  to_timestamp('1.2.2026 12:30 am', 'DD.MM.YYYY HH:MI PM'), to_timestamp(1770000000.25), to_timestamp(-1)
fails 22008: SELECT to_date('2026-02-30', 'YYYY-MM-DD')
fails 22007: SELECT to_timestamp('2026 13', 'YYYY HH')

-- Constructors and ages
SELECT make_date(2024, 2, 29), make_time(1, 2, 3), make_timestamp(2026, 1, 2, 3, 4, 5.5)
fails 22008: SELECT make_date(2026, 2, 29)
SELECT t + make_interval(days => 2, secs => 1.5), t - make_interval(1, 2), t + make_interval(),
  t - '2026-01-01' > make_interval(0, 0, 1) FROM event ORDER BY t
SELECT date_part('year', age(DATE '2026-03-01', t)), extract(MONTH FROM age('2026-03-01', t)),
  extract(DAY FROM age('2026-03-01', t)), extract(HOUR FROM age(t, '2026-03-01')),
  extract(EPOCH FROM age(t::date, '2026-03-01')), extract(YEAR FROM age(t)) > 40 FROM event ORDER BY t
