CREATE TABLE event (t TIMESTAMP, z TIMESTAMPTZ, made TIMESTAMP DEFAULT (now() AT TIME ZONE 'utc'),
  also TIMESTAMPTZ DEFAULT timezone('utc'::text, now()))
INSERT INTO event (t) VALUES ('1975-07-11 12:00'), ('2021-01-03 00:05:09.012345'), ('2024-02-29'),
  ('2026-03-29 00:59:59'), ('2026-03-29 01:00'), ('2026-03-29 02:30'), ('2026-10-25 02:30'),
  ('2026-11-01 01:30'), ('2090-12-31 23:00:00.5'), (NULL)
> 10 changed
UPDATE event SET z = t AT TIME ZONE 'UTC'
> 10 changed
SELECT count(*) FROM event WHERE made = also AND made <= transaction_timestamp()
> count int8
> 10

-- Zones
SELECT t AT TIME ZONE 'Europe/Vienna', z AT TIME ZONE 'europe/vienna', timezone('America/New_York', t),
  t AT TIME ZONE 'UTC' AT TIME ZONE 'Australia/Sydney', z AT TIME ZONE 'CET', z AT TIME ZONE '+05:30',
  z AT TIME ZONE INTERVAL '-8 hours', t::date AT TIME ZONE 'Asia/Kolkata',
  date_trunc('month', t::date) AT TIME ZONE 'EST' FROM event ORDER BY t
> timezone timestamptz | timezone timestamp | timezone timestamptz | timezone timestamp | timezone timestamp | timezone timestamp | timezone timestamp | timezone timestamp | timezone timestamp
> 1975-07-11 11:00:00 | 1975-07-11 13:00:00 | 1975-07-11 16:00:00 | 1975-07-11 22:00:00 | 1975-07-11 13:00:00 | 1975-07-11 06:30:00 | 1975-07-11 04:00:00 | 1975-07-11 05:30:00 | 1975-06-30 19:00:00
> 2021-01-02 23:05:09.012345 | 2021-01-03 01:05:09.012345 | 2021-01-03 05:05:09.012345 | 2021-01-03 11:05:09.012345 | 2021-01-03 01:05:09.012345 | 2021-01-02 18:35:09.012345 | 2021-01-02 16:05:09.012345 | 2021-01-03 05:30:00 | 2020-12-31 19:00:00
> 2024-02-28 23:00:00 | 2024-02-29 01:00:00 | 2024-02-29 05:00:00 | 2024-02-29 11:00:00 | 2024-02-29 01:00:00 | 2024-02-28 18:30:00 | 2024-02-28 16:00:00 | 2024-02-29 05:30:00 | 2024-01-31 19:00:00
> 2026-03-28 23:59:59 | 2026-03-29 01:59:59 | 2026-03-29 04:59:59 | 2026-03-29 11:59:59 | 2026-03-29 01:59:59 | 2026-03-28 19:29:59 | 2026-03-28 16:59:59 | 2026-03-29 05:30:00 | 2026-02-28 19:00:00
> 2026-03-29 00:00:00 | 2026-03-29 03:00:00 | 2026-03-29 05:00:00 | 2026-03-29 12:00:00 | 2026-03-29 02:00:00 | 2026-03-28 19:30:00 | 2026-03-28 17:00:00 | 2026-03-29 05:30:00 | 2026-02-28 19:00:00
> 2026-03-29 01:30:00 | 2026-03-29 04:30:00 | 2026-03-29 06:30:00 | 2026-03-29 13:30:00 | 2026-03-29 03:30:00 | 2026-03-28 21:00:00 | 2026-03-28 18:30:00 | 2026-03-29 05:30:00 | 2026-02-28 19:00:00
> 2026-10-25 01:30:00 | 2026-10-25 03:30:00 | 2026-10-25 06:30:00 | 2026-10-25 13:30:00 | 2026-10-25 03:30:00 | 2026-10-24 21:00:00 | 2026-10-24 18:30:00 | 2026-10-25 05:30:00 | 2026-09-30 19:00:00
> 2026-11-01 00:30:00 | 2026-11-01 02:30:00 | 2026-11-01 06:30:00 | 2026-11-01 12:30:00 | 2026-11-01 02:30:00 | 2026-10-31 20:00:00 | 2026-10-31 17:30:00 | 2026-11-01 05:30:00 | 2026-10-31 19:00:00
> 2090-12-31 22:00:00.5 | 2091-01-01 00:00:00.5 | 2091-01-01 04:00:00.5 | 2091-01-01 10:00:00.5 | 2091-01-01 00:00:00.5 | 2090-12-31 17:30:00.5 | 2090-12-31 15:00:00.5 | 2090-12-31 05:30:00 | 2090-11-30 19:00:00
> NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
CREATE VIEW later AS SELECT t + INTERVAL '1 hour' AS t, z + INTERVAL '1 hour' AS z,
  (z + INTERVAL '1 hour') AT TIME ZONE 'UTC' AS u FROM event
SELECT t AT TIME ZONE 'EST', z AT TIME ZONE 'EST', u AT TIME ZONE 'EST' FROM later ORDER BY t
> timezone timestamptz | timezone timestamp | timezone timestamptz
> 1975-07-11 18:00:00 | 1975-07-11 08:00:00 | 1975-07-11 18:00:00
> 2021-01-03 06:05:09.012345 | 2021-01-02 20:05:09.012345 | 2021-01-03 06:05:09.012345
> 2024-02-29 06:00:00 | 2024-02-28 20:00:00 | 2024-02-29 06:00:00
> 2026-03-29 06:59:59 | 2026-03-28 20:59:59 | 2026-03-29 06:59:59
> 2026-03-29 07:00:00 | 2026-03-28 21:00:00 | 2026-03-29 07:00:00
> 2026-03-29 08:30:00 | 2026-03-28 22:30:00 | 2026-03-29 08:30:00
> 2026-10-25 08:30:00 | 2026-10-24 22:30:00 | 2026-10-25 08:30:00
> 2026-11-01 07:30:00 | 2026-10-31 21:30:00 | 2026-11-01 07:30:00
> 2091-01-01 05:00:00.5 | 2090-12-31 19:00:00.5 | 2091-01-01 05:00:00.5
> NULL | NULL | NULL
SELECT (z AT TIME ZONE 'Europe/Vienna')::date, count(*) FROM event
  GROUP BY (z AT TIME ZONE 'Europe/Vienna')::date ORDER BY 1
> timezone date | count int8
> 1975-07-11 | 1
> 2021-01-03 | 1
> 2024-02-29 | 1
> 2026-03-29 | 3
> 2026-10-25 | 1
> 2026-11-01 | 1
> 2091-01-01 | 1
> NULL | 1
fails 22023: SELECT now() AT TIME ZONE 'Europe/Nowhere'
refused 0AL01: SELECT z AT TIME ZONE t::text FROM event

-- Templates
SELECT to_char(t, 'YYYY-MM-DD"T"HH24:MI:SS.MS US FF2 TZ'), to_char(z, 'FMDay, FMDDth Month yy TZ OF'),
  to_char(t, 'IYYY-IW-ID IDDD DDD D W WW Q CC J RM Y,YYY SSSS'), to_char(t::date, 'dy MON TMMonth'),
  to_char(t::time, 'FMHH12:MI am P.M.'), to_char(t, ''), to_char(t, 'yyyyMMdd') FROM event ORDER BY t
> to_char text | to_char text | to_char text | to_char text | to_char text | to_char text | to_char text
> '1975-07-11T12:00:00.000 000000 00 ' | Friday, 11th July      75 UTC +00 | 1975-28-5 194 192 6 2 28 3 20 2442605 VII  1,975 43200 | fri JUL July | 12:00 pm P.M. | NULL | 19750711
> '2021-01-03T00:05:09.012 012345 01 ' | Sunday, 3rd January   21 UTC +00 | 2020-53-7 371 003 1 1 01 1 21 2459218 I    2,021 309 | sun JAN January | 12:05 am A.M. | NULL | 20210103
> '2024-02-29T00:00:00.000 000000 00 ' | Thursday, 29th February  24 UTC +00 | 2024-09-4 060 060 5 5 09 1 21 2460370 II   2,024 0 | thu FEB February | 12:00 am A.M. | NULL | 20240229
> '2026-03-29T00:59:59.000 000000 00 ' | Sunday, 29th March     26 UTC +00 | 2026-13-7 091 088 1 5 13 1 21 2461129 III  2,026 3599 | sun MAR March | 12:59 am A.M. | NULL | 20260329
> '2026-03-29T01:00:00.000 000000 00 ' | Sunday, 29th March     26 UTC +00 | 2026-13-7 091 088 1 5 13 1 21 2461129 III  2,026 3600 | sun MAR March | 1:00 am A.M. | NULL | 20260329
> '2026-03-29T02:30:00.000 000000 00 ' | Sunday, 29th March     26 UTC +00 | 2026-13-7 091 088 1 5 13 1 21 2461129 III  2,026 9000 | sun MAR March | 2:30 am A.M. | NULL | 20260329
> '2026-10-25T02:30:00.000 000000 00 ' | Sunday, 25th October   26 UTC +00 | 2026-43-7 301 298 1 4 43 4 21 2461339 X    2,026 9000 | sun OCT October | 2:30 am A.M. | NULL | 20261025
> '2026-11-01T01:30:00.000 000000 00 ' | Sunday, 1st November  26 UTC +00 | 2026-44-7 308 305 1 1 44 4 21 2461346 XI   2,026 5400 | sun NOV November | 1:30 am A.M. | NULL | 20261101
> '2090-12-31T23:00:00.500 500000 50 ' | Sunday, 31st December  90 UTC +00 | 2090-52-7 364 365 1 5 53 4 21 2484782 XII  2,090 82800 | sun DEC December | 11:00 pm P.M. | NULL | 20901231
> NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT to_date('5 dec 99', 'DD Mon YY'), to_date('20260131', 'YYYYMMDD'), to_date('2024 60', 'YYYY DDD'),
  to_date('2026/1', 'YYYY-MM-DD'), to_date('March  3rd, 2020 x', 'Month DDth, YYYY')
> to_date date | to_date date | to_date date | to_date date | to_date date
> 1999-12-05 | 2026-01-31 | 2024-02-29 | 2026-01-01 | 2020-03-03
SELECT to_timestamp('2026-01-31T12:03:04.5-05:30', 'YYYY-MM-DD"T"HH24:MI:SS.MSTZH:TZM'),
  to_timestamp('1.2.2026 12:30 am', 'DD.MM.YYYY HH:MI PM'), to_timestamp(1770000000.25), to_timestamp(-1)
> to_timestamp timestamptz | to_timestamp timestamptz | to_timestamp timestamptz | to_timestamp timestamptz
> 2026-01-31 17:33:04.5 | 2026-02-01 00:30:00 | 2026-02-02 02:40:00.25 | 1969-12-31 23:59:59
fails 22008: SELECT to_date('2026-02-30', 'YYYY-MM-DD')
fails 22007: SELECT to_timestamp('2026 13', 'YYYY HH')

-- Constructors and ages
SELECT make_date(2024, 2, 29), make_time(1, 2, 3), make_timestamp(2026, 1, 2, 3, 4, 5.5)
> make_date date | make_time time | make_timestamp timestamp
> 2024-02-29 | 01:02:03 | 2026-01-02 03:04:05.5
fails 22008: SELECT make_date(2026, 2, 29)
SELECT t + make_interval(days => 2, secs => 1.5), t - make_interval(1, 2), t + make_interval(),
  t - '2026-01-01' > make_interval(0, 0, 1) FROM event ORDER BY t
> ?column? timestamp | ?column? timestamp | ?column? timestamp | ?column? bool
> 1975-07-13 12:00:01.5 | 1974-05-11 12:00:00 | 1975-07-11 12:00:00 | false
> 2021-01-05 00:05:10.512345 | 2019-11-03 00:05:09.012345 | 2021-01-03 00:05:09.012345 | false
> 2024-03-02 00:00:01.5 | 2022-12-29 00:00:00 | 2024-02-29 00:00:00 | false
> 2026-03-31 01:00:00.5 | 2025-01-29 00:59:59 | 2026-03-29 00:59:59 | true
> 2026-03-31 01:00:01.5 | 2025-01-29 01:00:00 | 2026-03-29 01:00:00 | true
> 2026-03-31 02:30:01.5 | 2025-01-29 02:30:00 | 2026-03-29 02:30:00 | true
> 2026-10-27 02:30:01.5 | 2025-08-25 02:30:00 | 2026-10-25 02:30:00 | true
> 2026-11-03 01:30:01.5 | 2025-09-01 01:30:00 | 2026-11-01 01:30:00 | true
> 2091-01-02 23:00:02 | 2089-10-31 23:00:00.5 | 2090-12-31 23:00:00.5 | true
> NULL | NULL | NULL | NULL
SELECT date_part('year', age(DATE '2026-03-01', t)), extract(MONTH FROM age('2026-03-01', t)),
  extract(DAY FROM age('2026-03-01', t)), extract(HOUR FROM age(t, '2026-03-01')),
  extract(EPOCH FROM age(t::date, '2026-03-01')), extract(YEAR FROM age(t)) > 40 FROM event ORDER BY t
> date_part float8 | extract numeric | extract numeric | extract numeric | extract numeric | ?column? bool
> 50 | 7 | 20 | -12 | -1597838400.000000 | true
> 5 | 1 | 28 | -23 | -162885600.000000 | false
> 2 | 0 | 1 | 0 | -63201600.000000 | false
> 0 | 0 | -28 | 0 | 2419200.000000 | false
> 0 | 0 | -28 | 1 | 2419200.000000 | false
> 0 | 0 | -28 | 2 | 2419200.000000 | false
> 0 | -7 | -24 | 2 | 20217600.000000 | false
> 0 | -8 | 0 | 1 | 20736000.000000 | false
> -64 | -9 | -30 | 23 | 2045606400.000000 | false
> NULL | NULL | NULL | NULL | NULL | NULL
