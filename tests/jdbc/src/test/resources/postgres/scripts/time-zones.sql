-- What the session's time zone means in expressions. In 2026, clocks change on 29 March and
-- 25 October in Berlin, and on 8 March and 1 November in Los Angeles.
CREATE TABLE sale (id INT PRIMARY KEY, sold TIMESTAMPTZ, noted TIMESTAMP, due DATE, memo TEXT)
CREATE INDEX sale_sold ON sale (sold)
INSERT INTO sale VALUES
  (1, '2026-01-31 23:30:00+00', '2026-02-01 00:30:00', '2026-02-01', '2026-02-01 00:30'),
  (2, '2026-03-28 01:30:00.25+00', '2026-03-29 02:30:00', '2026-03-29', '2026-03-29 02:30+05'),
  (3, '2026-10-25 00:45:00+00', '2026-10-25 02:30:00', '2026-10-25', '2026-10-25'),
  (4, '2026-03-07 10:30:00+00', '2026-11-01 01:30:00', '2026-03-08', NULL),
  (5, '2026-11-01 08:45:00+00', '2026-03-08 02:30:00', '2026-11-01', NULL),
  (6, NULL, NULL, NULL, NULL)
> 6 changed

-- Casts
SELECT sold::date AS d, sold::timestamp AS ts, sold::time AS t, sold::text AS s, date(sold) AS f FROM sale ORDER BY id
> d date | ts timestamp | t time | s text | f date
> 2026-01-31 | 2026-01-31 23:30:00 | 23:30:00 | 2026-01-31 23:30:00+00 | 2026-01-31
> 2026-03-28 | 2026-03-28 01:30:00.25 | 01:30:00.25 | 2026-03-28 01:30:00.25+00 | 2026-03-28
> 2026-10-25 | 2026-10-25 00:45:00 | 00:45:00 | 2026-10-25 00:45:00+00 | 2026-10-25
> 2026-03-07 | 2026-03-07 10:30:00 | 10:30:00 | 2026-03-07 10:30:00+00 | 2026-03-07
> 2026-11-01 | 2026-11-01 08:45:00 | 08:45:00 | 2026-11-01 08:45:00+00 | 2026-11-01
> NULL | NULL | NULL | NULL | NULL
Berlin> d date | ts timestamp | t time | s text | f date
Berlin> 2026-02-01 | 2026-02-01 00:30:00 | 00:30:00 | 2026-02-01 00:30:00+01 | 2026-02-01
Berlin> 2026-03-28 | 2026-03-28 02:30:00.25 | 02:30:00.25 | 2026-03-28 02:30:00.25+01 | 2026-03-28
Berlin> 2026-10-25 | 2026-10-25 02:45:00 | 02:45:00 | 2026-10-25 02:45:00+02 | 2026-10-25
Berlin> 2026-03-07 | 2026-03-07 11:30:00 | 11:30:00 | 2026-03-07 11:30:00+01 | 2026-03-07
Berlin> 2026-11-01 | 2026-11-01 09:45:00 | 09:45:00 | 2026-11-01 09:45:00+01 | 2026-11-01
Berlin> NULL | NULL | NULL | NULL | NULL
Los Angeles> d date | ts timestamp | t time | s text | f date
Los Angeles> 2026-01-31 | 2026-01-31 15:30:00 | 15:30:00 | 2026-01-31 15:30:00-08 | 2026-01-31
Los Angeles> 2026-03-27 | 2026-03-27 18:30:00.25 | 18:30:00.25 | 2026-03-27 18:30:00.25-07 | 2026-03-27
Los Angeles> 2026-10-24 | 2026-10-24 17:45:00 | 17:45:00 | 2026-10-24 17:45:00-07 | 2026-10-24
Los Angeles> 2026-03-07 | 2026-03-07 02:30:00 | 02:30:00 | 2026-03-07 02:30:00-08 | 2026-03-07
Los Angeles> 2026-11-01 | 2026-11-01 01:45:00 | 01:45:00 | 2026-11-01 01:45:00-07 | 2026-11-01
Los Angeles> NULL | NULL | NULL | NULL | NULL
SELECT noted::timestamptz AS a, due::timestamptz AS b, memo::timestamptz AS c, memo::timestamp AS d, memo::date AS e FROM sale ORDER BY id
> a timestamptz | b timestamptz | c timestamptz | d timestamp | e date
> 2026-02-01 00:30:00+00 | 2026-02-01 00:00:00+00 | 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00 | 2026-02-01
> 2026-03-29 02:30:00+00 | 2026-03-29 00:00:00+00 | 2026-03-28 21:30:00+00 | 2026-03-29 02:30:00 | 2026-03-29
> 2026-10-25 02:30:00+00 | 2026-10-25 00:00:00+00 | 2026-10-25 00:00:00+00 | 2026-10-25 00:00:00 | 2026-10-25
> 2026-11-01 01:30:00+00 | 2026-03-08 00:00:00+00 | NULL | NULL | NULL
> 2026-03-08 02:30:00+00 | 2026-11-01 00:00:00+00 | NULL | NULL | NULL
> NULL | NULL | NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamp | e date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:00:00+01 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> 2026-03-29 03:30:00+02 | 2026-03-29 00:00:00+01 | 2026-03-28 22:30:00+01 | 2026-03-29 02:30:00 => Timestamp 2026-03-29 03:30:00 | 2026-03-29
Berlin> 2026-10-25 02:30:00+01 | 2026-10-25 00:00:00+02 | 2026-10-25 00:00:00+02 | 2026-10-25 00:00:00 | 2026-10-25
Berlin> 2026-11-01 01:30:00+01 | 2026-03-08 00:00:00+01 | NULL | NULL | NULL
Berlin> 2026-03-08 02:30:00+01 | 2026-11-01 00:00:00+01 | NULL | NULL | NULL
Berlin> NULL | NULL | NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamp | e date
Los Angeles> 2026-02-01 00:30:00-08 | 2026-02-01 00:00:00-08 | 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> 2026-03-29 02:30:00-07 | 2026-03-29 00:00:00-07 | 2026-03-28 14:30:00-07 | 2026-03-29 02:30:00 | 2026-03-29
Los Angeles> 2026-10-25 02:30:00-07 | 2026-10-25 00:00:00-07 | 2026-10-25 00:00:00-07 | 2026-10-25 00:00:00 | 2026-10-25
Los Angeles> 2026-11-01 01:30:00-08 | 2026-03-08 00:00:00-08 | NULL | NULL | NULL
Los Angeles> 2026-03-08 03:30:00-07 | 2026-11-01 00:00:00-07 | NULL | NULL | NULL
Los Angeles> NULL | NULL | NULL | NULL | NULL
SELECT sold::timestamp(0) AS a, sold::timestamptz(0) AS b, sold::varchar(13) AS c FROM sale WHERE id = 2
> a timestamp | b timestamptz | c varchar
> 2026-03-28 01:30:00 | 2026-03-28 01:30:00+00 | 2026-03-28 01
Berlin> a timestamp | b timestamptz | c varchar
Berlin> 2026-03-28 02:30:00 | 2026-03-28 02:30:00+01 | 2026-03-28 02
Los Angeles> a timestamp | b timestamptz | c varchar
Los Angeles> 2026-03-27 18:30:00 | 2026-03-27 18:30:00-07 | 2026-03-27 18
SELECT TIMESTAMPTZ '2026-07-01 12:00' AS a, '2026-07-01'::timestamptz AS b, '2026-07-01 12:00Z'::timestamptz AS c, '2026-07-01 12:00+05:30'::timestamp AS d
> a timestamptz | b timestamptz | c timestamptz | d timestamp
> 2026-07-01 12:00:00+00 | 2026-07-01 00:00:00+00 | 2026-07-01 12:00:00+00 | 2026-07-01 12:00:00
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamp
Berlin> 2026-07-01 12:00:00+02 | 2026-07-01 00:00:00+02 | 2026-07-01 14:00:00+02 | 2026-07-01 12:00:00
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamp
Los Angeles> 2026-07-01 12:00:00-07 | 2026-07-01 00:00:00-07 | 2026-07-01 05:00:00-07 | 2026-07-01 12:00:00
SELECT TIMESTAMP '2026-07-01 12:00'::timestamptz AS a, DATE '2026-07-01'::timestamptz AS b, TIMESTAMPTZ '2026-07-01 23:00+00'::date AS c
> a timestamptz | b timestamptz | c date
> 2026-07-01 12:00:00+00 | 2026-07-01 00:00:00+00 | 2026-07-01
Berlin> a timestamptz | b timestamptz | c date
Berlin> 2026-07-01 12:00:00+02 | 2026-07-01 00:00:00+02 | 2026-07-02
Los Angeles> a timestamptz | b timestamptz | c date
Los Angeles> 2026-07-01 12:00:00-07 | 2026-07-01 00:00:00-07 | 2026-07-01
SELECT 'epoch'::timestamptz AS a, 'epoch'::timestamp AS b
> a timestamptz | b timestamp
> 1970-01-01 00:00:00+00 | 1970-01-01 00:00:00
Berlin> a timestamptz | b timestamp
Berlin> 1970-01-01 01:00:00+01 | 1970-01-01 00:00:00
Los Angeles> a timestamptz | b timestamp
Los Angeles> 1969-12-31 16:00:00-08 | 1970-01-01 00:00:00
fails 22007: SELECT 'soon'::timestamptz
fails 22007: SELECT ('x' || memo)::timestamptz FROM sale
fails 22008: SELECT '2026-02-30'::timestamptz

-- Years before 1970 and after 2037
SELECT x::timestamptz::text AS local, (x::timestamptz AT TIME ZONE 'UTC')::text AS utc FROM (VALUES
  ('0100-06-01 12:00'), ('1880-06-01 12:00'), ('1945-07-01 12:00'), ('1965-07-01 12:00'), ('2040-03-25 02:30'),
  ('2066-03-28 03:00'), ('2100-03-14 03:00'), ('2400-10-29 02:30'), ('9999-12-31 00:00')) AS v (x) ORDER BY 1
> local text | utc text
> 0100-06-01 12:00:00+00 | 0100-06-01 12:00:00
> 1880-06-01 12:00:00+00 | 1880-06-01 12:00:00
> 1945-07-01 12:00:00+00 | 1945-07-01 12:00:00
> 1965-07-01 12:00:00+00 | 1965-07-01 12:00:00
> 2040-03-25 02:30:00+00 | 2040-03-25 02:30:00
> 2066-03-28 03:00:00+00 | 2066-03-28 03:00:00
> 2100-03-14 03:00:00+00 | 2100-03-14 03:00:00
> 2400-10-29 02:30:00+00 | 2400-10-29 02:30:00
> 9999-12-31 00:00:00+00 | 9999-12-31 00:00:00
Berlin> local text | utc text
Berlin> 0100-06-01 12:00:00+00:53:28 | 0100-06-01 11:06:32
Berlin> 1880-06-01 12:00:00+00:53:28 | 1880-06-01 11:06:32
Berlin> 1945-07-01 12:00:00+03 | 1945-07-01 09:00:00
Berlin> 1965-07-01 12:00:00+01 | 1965-07-01 11:00:00
Berlin> 2040-03-25 03:30:00+02 | 2040-03-25 01:30:00
Berlin> 2066-03-28 03:00:00+02 | 2066-03-28 01:00:00
Berlin> 2100-03-14 03:00:00+01 | 2100-03-14 02:00:00
Berlin> 2400-10-29 02:30:00+01 | 2400-10-29 01:30:00
Berlin> 9999-12-31 00:00:00+01 | 9999-12-30 23:00:00
Los Angeles> local text | utc text
Los Angeles> 0100-06-01 12:00:00-07:52:58 | 0100-06-01 19:52:58
Los Angeles> 1880-06-01 12:00:00-07:52:58 | 1880-06-01 19:52:58
Los Angeles> 1945-07-01 12:00:00-07 | 1945-07-01 19:00:00
Los Angeles> 1965-07-01 12:00:00-07 | 1965-07-01 19:00:00
Los Angeles> 2040-03-25 02:30:00-07 | 2040-03-25 09:30:00
Los Angeles> 2066-03-28 03:00:00-07 | 2066-03-28 10:00:00
Los Angeles> 2100-03-14 03:00:00-07 | 2100-03-14 10:00:00
Los Angeles> 2400-10-29 02:30:00-07 | 2400-10-29 09:30:00
Los Angeles> 9999-12-31 00:00:00-08 | 9999-12-31 08:00:00

-- Comparisons and choices
SELECT id FROM sale WHERE sold >= '2026-02-01' AND sold < '2026-03-01'
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE sold BETWEEN DATE '2026-02-01' AND TIMESTAMP '2026-02-01 00:30'
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE sold IN ('2026-02-01 00:30', '2026-03-07 02:30') ORDER BY id
> id int4
Berlin> id int4
Berlin> 1
Los Angeles> id int4
Los Angeles> 4
SELECT sold = noted AS a, sold < noted AS b, sold >= due AS c, due > sold AS d FROM sale ORDER BY id
> a bool | b bool | c bool | d bool
> f | t | f | t
> f | t | f | t
> f | t | t | f
> f | t | f | t
> f | f | t | f
> NULL | NULL | NULL | NULL
Berlin> a bool | b bool | c bool | d bool
Berlin> t | f | t | f
Berlin> f | t | f | t
Berlin> f | t | t | f
Berlin> f | t | f | t
Berlin> f | f | t | f
Berlin> NULL | NULL | NULL | NULL
Los Angeles> a bool | b bool | c bool | d bool
Los Angeles> f | t | f | t
Los Angeles> f | t | f | t
Los Angeles> f | t | f | t
Los Angeles> f | t | f | t
Los Angeles> f | f | t | f
Los Angeles> NULL | NULL | NULL | NULL
SELECT id FROM sale WHERE sold IN (SELECT noted FROM sale) ORDER BY id
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE noted IN (SELECT sold FROM sale) ORDER BY id
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE (id, sold) >= (1, '2026-02-01') AND id = 1
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE noted > TIMESTAMPTZ '2026-10-25 00:45+00' ORDER BY id
> id int4
> 3
> 4
SELECT id FROM sale WHERE noted <= TIMESTAMPTZ '2026-11-01 08:45+00' ORDER BY id
> id int4
> 1
> 2
> 3
> 4
> 5
Los Angeles> id int4
Los Angeles> 1
Los Angeles> 2
Los Angeles> 3
Los Angeles> 5
SELECT id FROM sale WHERE noted = TIMESTAMPTZ '2026-10-25 00:30+00'
> id int4
SELECT id FROM sale WHERE noted = TIMESTAMPTZ '2026-10-25 01:30+00'
> id int4
Berlin> id int4
Berlin> 3
SELECT id FROM sale WHERE due = TIMESTAMPTZ '2026-01-31 23:00+00'
> id int4
Berlin> id int4
Berlin> 1
SELECT id FROM sale WHERE due < TIMESTAMPTZ '2026-02-01 04:00+00'
> id int4
> 1
Los Angeles> id int4
SELECT id FROM sale WHERE noted = '2026-02-01 00:30+09'
> id int4
> 1
SELECT coalesce(noted, sold) AS a, greatest(sold, noted) AS b, least(sold, due) AS c, nullif(sold, noted) AS d,
  CASE WHEN id = 1 THEN '2026-01-01' ELSE sold END AS e FROM sale ORDER BY id
> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
> 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00+00 | 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00+00 | 2026-01-01 00:00:00+00
> 2026-03-29 02:30:00+00 | 2026-03-29 02:30:00+00 | 2026-03-28 01:30:00.25+00 | 2026-03-28 01:30:00.25+00 | 2026-03-28 01:30:00.25+00
> 2026-10-25 02:30:00+00 | 2026-10-25 02:30:00+00 | 2026-10-25 00:00:00+00 | 2026-10-25 00:45:00+00 | 2026-10-25 00:45:00+00
> 2026-11-01 01:30:00+00 | 2026-11-01 01:30:00+00 | 2026-03-07 10:30:00+00 | 2026-03-07 10:30:00+00 | 2026-03-07 10:30:00+00
> 2026-03-08 02:30:00+00 | 2026-11-01 08:45:00+00 | 2026-11-01 00:00:00+00 | 2026-11-01 08:45:00+00 | 2026-11-01 08:45:00+00
> NULL | NULL | NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00+01 | 2026-02-01 00:00:00+01 | NULL | 2026-01-01 00:00:00+01
Berlin> 2026-03-29 03:30:00+02 | 2026-03-29 03:30:00+02 | 2026-03-28 02:30:00.25+01 | 2026-03-28 02:30:00.25+01 | 2026-03-28 02:30:00.25+01
Berlin> 2026-10-25 02:30:00+01 | 2026-10-25 02:30:00+01 | 2026-10-25 00:00:00+02 | 2026-10-25 02:45:00+02 | 2026-10-25 02:45:00+02
Berlin> 2026-11-01 01:30:00+01 | 2026-11-01 01:30:00+01 | 2026-03-07 11:30:00+01 | 2026-03-07 11:30:00+01 | 2026-03-07 11:30:00+01
Berlin> 2026-03-08 02:30:00+01 | 2026-11-01 09:45:00+01 | 2026-11-01 00:00:00+01 | 2026-11-01 09:45:00+01 | 2026-11-01 09:45:00+01
Berlin> NULL | NULL | NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamptz | e timestamptz
Los Angeles> 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00-08 | 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00-08 | 2026-01-01 00:00:00-08
Los Angeles> 2026-03-29 02:30:00-07 | 2026-03-29 02:30:00-07 | 2026-03-27 18:30:00.25-07 | 2026-03-27 18:30:00.25-07 | 2026-03-27 18:30:00.25-07
Los Angeles> 2026-10-25 02:30:00-07 | 2026-10-25 02:30:00-07 | 2026-10-24 17:45:00-07 | 2026-10-24 17:45:00-07 | 2026-10-24 17:45:00-07
Los Angeles> 2026-11-01 01:30:00-08 | 2026-11-01 01:30:00-08 | 2026-03-07 02:30:00-08 | 2026-03-07 02:30:00-08 | 2026-03-07 02:30:00-08
Los Angeles> 2026-03-08 03:30:00-07 | 2026-11-01 01:45:00-07 | 2026-11-01 00:00:00-07 | 2026-11-01 01:45:00-07 | 2026-11-01 01:45:00-07
Los Angeles> NULL | NULL | NULL | NULL | NULL
SELECT sold FROM sale WHERE id = 1 UNION SELECT noted FROM sale WHERE id = 1 UNION SELECT due FROM sale WHERE id = 1 ORDER BY 1
> sold timestamptz
> 2026-01-31 23:30:00+00
> 2026-02-01 00:00:00+00
> 2026-02-01 00:30:00+00
Berlin> sold timestamptz
Berlin> 2026-02-01 00:00:00+01
Berlin> 2026-02-01 00:30:00+01
Los Angeles> sold timestamptz
Los Angeles> 2026-01-31 15:30:00-08
Los Angeles> 2026-02-01 00:00:00-08
Los Angeles> 2026-02-01 00:30:00-08
SELECT max(sold)::date AS a, (SELECT min(sold) FROM sale)::timestamp AS b FROM sale
> a date | b timestamp
> 2026-11-01 | 2026-01-31 23:30:00
Berlin> a date | b timestamp
Berlin> 2026-11-01 | 2026-02-01 00:30:00
Los Angeles> a date | b timestamp
Los Angeles> 2026-11-01 | 2026-01-31 15:30:00
SELECT (lag(sold) OVER (ORDER BY id))::date AS a FROM sale ORDER BY id
> a date
> NULL
> 2026-01-31
> 2026-03-28
> 2026-10-25
> 2026-03-07
> 2026-11-01
Berlin> a date
Berlin> NULL
Berlin> 2026-02-01
Berlin> 2026-03-28
Berlin> 2026-10-25
Berlin> 2026-03-07
Berlin> 2026-11-01
Los Angeles> a date
Los Angeles> NULL
Los Angeles> 2026-01-31
Los Angeles> 2026-03-27
Los Angeles> 2026-10-24
Los Angeles> 2026-03-07
Los Angeles> 2026-11-01

-- Fields and formats
SELECT date_trunc('day', sold) AS d, date_trunc('month', sold) AS m, date_trunc('week', sold) AS w, date_trunc('hour', sold) AS h FROM sale ORDER BY id
> d timestamptz | m timestamptz | w timestamptz | h timestamptz
> 2026-01-31 00:00:00+00 | 2026-01-01 00:00:00+00 | 2026-01-26 00:00:00+00 | 2026-01-31 23:00:00+00
> 2026-03-28 00:00:00+00 | 2026-03-01 00:00:00+00 | 2026-03-23 00:00:00+00 | 2026-03-28 01:00:00+00
> 2026-10-25 00:00:00+00 | 2026-10-01 00:00:00+00 | 2026-10-19 00:00:00+00 | 2026-10-25 00:00:00+00
> 2026-03-07 00:00:00+00 | 2026-03-01 00:00:00+00 | 2026-03-02 00:00:00+00 | 2026-03-07 10:00:00+00
> 2026-11-01 00:00:00+00 | 2026-11-01 00:00:00+00 | 2026-10-26 00:00:00+00 | 2026-11-01 08:00:00+00
> NULL | NULL | NULL | NULL
Berlin> d timestamptz | m timestamptz | w timestamptz | h timestamptz
Berlin> 2026-02-01 00:00:00+01 | 2026-02-01 00:00:00+01 | 2026-01-26 00:00:00+01 | 2026-02-01 00:00:00+01
Berlin> 2026-03-28 00:00:00+01 | 2026-03-01 00:00:00+01 | 2026-03-23 00:00:00+01 | 2026-03-28 02:00:00+01
Berlin> 2026-10-25 00:00:00+02 | 2026-10-01 00:00:00+02 | 2026-10-19 00:00:00+02 | 2026-10-25 02:00:00+02
Berlin> 2026-03-07 00:00:00+01 | 2026-03-01 00:00:00+01 | 2026-03-02 00:00:00+01 | 2026-03-07 11:00:00+01
Berlin> 2026-11-01 00:00:00+01 | 2026-11-01 00:00:00+01 | 2026-10-26 00:00:00+01 | 2026-11-01 09:00:00+01
Berlin> NULL | NULL | NULL | NULL
Los Angeles> d timestamptz | m timestamptz | w timestamptz | h timestamptz
Los Angeles> 2026-01-31 00:00:00-08 | 2026-01-01 00:00:00-08 | 2026-01-26 00:00:00-08 | 2026-01-31 15:00:00-08
Los Angeles> 2026-03-27 00:00:00-07 | 2026-03-01 00:00:00-08 | 2026-03-23 00:00:00-07 | 2026-03-27 18:00:00-07
Los Angeles> 2026-10-24 00:00:00-07 | 2026-10-01 00:00:00-07 | 2026-10-19 00:00:00-07 | 2026-10-24 17:00:00-07
Los Angeles> 2026-03-07 00:00:00-08 | 2026-03-01 00:00:00-08 | 2026-03-02 00:00:00-08 | 2026-03-07 02:00:00-08
Los Angeles> 2026-11-01 00:00:00-07 | 2026-11-01 00:00:00-07 | 2026-10-26 00:00:00-07 | 2026-11-01 01:00:00-07
Los Angeles> NULL | NULL | NULL | NULL
SELECT date_trunc('month', due) AS a, date_trunc('month', due)::date AS b, date_trunc('day', noted) AS c FROM sale ORDER BY id
> a timestamptz | b date | c timestamp
> 2026-02-01 00:00:00+00 | 2026-02-01 | 2026-02-01 00:00:00
> 2026-03-01 00:00:00+00 | 2026-03-01 | 2026-03-29 00:00:00
> 2026-10-01 00:00:00+00 | 2026-10-01 | 2026-10-25 00:00:00
> 2026-03-01 00:00:00+00 | 2026-03-01 | 2026-11-01 00:00:00
> 2026-11-01 00:00:00+00 | 2026-11-01 | 2026-03-08 00:00:00
> NULL | NULL | NULL
Berlin> a timestamptz | b date | c timestamp
Berlin> 2026-02-01 00:00:00+01 | 2026-02-01 | 2026-02-01 00:00:00
Berlin> 2026-03-01 00:00:00+01 | 2026-03-01 | 2026-03-29 00:00:00
Berlin> 2026-10-01 00:00:00+02 | 2026-10-01 | 2026-10-25 00:00:00
Berlin> 2026-03-01 00:00:00+01 | 2026-03-01 | 2026-11-01 00:00:00
Berlin> 2026-11-01 00:00:00+01 | 2026-11-01 | 2026-03-08 00:00:00
Berlin> NULL | NULL | NULL
Los Angeles> a timestamptz | b date | c timestamp
Los Angeles> 2026-02-01 00:00:00-08 | 2026-02-01 | 2026-02-01 00:00:00
Los Angeles> 2026-03-01 00:00:00-08 | 2026-03-01 | 2026-03-29 00:00:00
Los Angeles> 2026-10-01 00:00:00-07 | 2026-10-01 | 2026-10-25 00:00:00
Los Angeles> 2026-03-01 00:00:00-08 | 2026-03-01 | 2026-11-01 00:00:00
Los Angeles> 2026-11-01 00:00:00-07 | 2026-11-01 | 2026-03-08 00:00:00
Los Angeles> NULL | NULL | NULL
SELECT date_trunc('month', sold)::date AS month, count(*) AS n FROM sale GROUP BY date_trunc('month', sold) ORDER BY 1
> month date | n int8
> 2026-01-01 | 1
> 2026-03-01 | 2
> 2026-10-01 | 1
> 2026-11-01 | 1
> NULL | 1
Berlin> month date | n int8
Berlin> 2026-02-01 | 1
Berlin> 2026-03-01 | 2
Berlin> 2026-10-01 | 1
Berlin> 2026-11-01 | 1
Berlin> NULL | 1
SELECT sold::date AS day, count(*) AS n FROM sale WHERE id < 3 GROUP BY ROLLUP (sold::date) ORDER BY 1
> day date | n int8
> 2026-01-31 | 1
> 2026-03-28 | 1
> NULL | 2
Berlin> day date | n int8
Berlin> 2026-02-01 | 1
Berlin> 2026-03-28 | 1
Berlin> NULL | 2
Los Angeles> day date | n int8
Los Angeles> 2026-01-31 | 1
Los Angeles> 2026-03-27 | 1
Los Angeles> NULL | 2
SELECT extract(month FROM sold) AS m, extract(day FROM sold) AS d, extract(hour FROM sold) AS h, extract(dow FROM sold) AS w,
  date_part('doy', sold) AS y, extract(epoch FROM sold)::bigint AS e, extract(epoch FROM noted)::bigint AS n FROM sale ORDER BY id
> m numeric | d numeric | h numeric | w numeric | y float8 | e int8 | n int8
> 1 | 31 | 23 | 6 | 31 | 1769902200 | 1769905800
> 3 | 28 | 1 | 6 | 87 | 1774661400 | 1774751400
> 10 | 25 | 0 | 0 | 298 | 1792889100 | 1792895400
> 3 | 7 | 10 | 6 | 66 | 1772879400 | 1793496600
> 11 | 1 | 8 | 0 | 305 | 1793522700 | 1772937000
> NULL | NULL | NULL | NULL | NULL | NULL | NULL
Berlin> m numeric | d numeric | h numeric | w numeric | y float8 | e int8 | n int8
Berlin> 2 | 1 | 0 | 0 | 32 | 1769902200 | 1769905800
Berlin> 3 | 28 | 2 | 6 | 87 | 1774661400 | 1774751400
Berlin> 10 | 25 | 2 | 0 | 298 | 1792889100 | 1792895400
Berlin> 3 | 7 | 11 | 6 | 66 | 1772879400 | 1793496600
Berlin> 11 | 1 | 9 | 0 | 305 | 1793522700 | 1772937000
Berlin> NULL | NULL | NULL | NULL | NULL | NULL | NULL
Los Angeles> m numeric | d numeric | h numeric | w numeric | y float8 | e int8 | n int8
Los Angeles> 1 | 31 | 15 | 6 | 31 | 1769902200 | 1769905800
Los Angeles> 3 | 27 | 18 | 5 | 86 | 1774661400 | 1774751400
Los Angeles> 10 | 24 | 17 | 6 | 297 | 1792889100 | 1792895400
Los Angeles> 3 | 7 | 2 | 6 | 66 | 1772879400 | 1793496600
Los Angeles> 11 | 1 | 1 | 0 | 305 | 1793522700 | 1772937000
Los Angeles> NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT extract(timezone FROM sold) AS a, extract(timezone_hour FROM sold) AS b, extract(timezone_minute FROM sold) AS c FROM sale ORDER BY id
> a numeric | b numeric | c numeric
> 0 | 0 | 0
> 0 | 0 | 0
> 0 | 0 | 0
> 0 | 0 | 0
> 0 | 0 | 0
> NULL | NULL | NULL
Berlin> a numeric | b numeric | c numeric
Berlin> 3600 | 1 | 0
Berlin> 3600 | 1 | 0
Berlin> 7200 | 2 | 0
Berlin> 3600 | 1 | 0
Berlin> 3600 | 1 | 0
Berlin> NULL | NULL | NULL
Los Angeles> a numeric | b numeric | c numeric
Los Angeles> -28800 | -8 | 0
Los Angeles> -25200 | -7 | 0
Los Angeles> -25200 | -7 | 0
Los Angeles> -28800 | -8 | 0
Los Angeles> -25200 | -7 | 0
Los Angeles> NULL | NULL | NULL
SELECT to_char(sold, 'YYYY-MM-DD HH24:MI OF TZH:TZM') AS a, to_char(due, 'DD HH24 FMOF') AS b, to_char(noted, 'HH24:MI') AS c FROM sale ORDER BY id
> a text | b text | c text
> 2026-01-31 23:30 +00 +00:00 | 01 00 +0 | 00:30
> 2026-03-28 01:30 +00 +00:00 | 29 00 +0 | 02:30
> 2026-10-25 00:45 +00 +00:00 | 25 00 +0 | 02:30
> 2026-03-07 10:30 +00 +00:00 | 08 00 +0 | 01:30
> 2026-11-01 08:45 +00 +00:00 | 01 00 +0 | 02:30
> NULL | NULL | NULL
Berlin> a text | b text | c text
Berlin> 2026-02-01 00:30 +01 +01:00 | 01 00 +1 | 00:30
Berlin> 2026-03-28 02:30 +01 +01:00 | 29 00 +1 | 02:30
Berlin> 2026-10-25 02:45 +02 +02:00 | 25 00 +2 | 02:30
Berlin> 2026-03-07 11:30 +01 +01:00 | 08 00 +1 | 01:30
Berlin> 2026-11-01 09:45 +01 +01:00 | 01 00 +1 | 02:30
Berlin> NULL | NULL | NULL
Los Angeles> a text | b text | c text
Los Angeles> 2026-01-31 15:30 -08 -08:00 | 01 00 -8 | 00:30
Los Angeles> 2026-03-27 18:30 -07 -07:00 | 29 00 -7 | 02:30
Los Angeles> 2026-10-24 17:45 -07 -07:00 | 25 00 -7 | 02:30
Los Angeles> 2026-03-07 02:30 -08 -08:00 | 08 00 -8 | 01:30
Los Angeles> 2026-11-01 01:45 -07 -07:00 | 01 00 -7 | 02:30
Los Angeles> NULL | NULL | NULL
SELECT to_timestamp('2026-07-01 12', 'YYYY-MM-DD HH24') AS a, to_timestamp('2026-07-01 12 +03', 'YYYY-MM-DD HH24 TZH') AS b, to_timestamp(0)::date AS c
> a timestamptz | b timestamptz | c date
> 2026-07-01 12:00:00+00 | 2026-07-01 09:00:00+00 | 1970-01-01
Berlin> a timestamptz | b timestamptz | c date
Berlin> 2026-07-01 12:00:00+02 | 2026-07-01 11:00:00+02 | 1970-01-01
Los Angeles> a timestamptz | b timestamptz | c date
Los Angeles> 2026-07-01 12:00:00-07 | 2026-07-01 02:00:00-07 | 1969-12-31
SELECT 'at ' || sold AS a, concat(sold, '/', noted) AS b, format('%s %L', sold, sold) AS c FROM sale WHERE id < 3 ORDER BY id
> a text | b text | c text
> at 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00+00/2026-02-01 00:30:00 | 2026-01-31 23:30:00+00 '2026-01-31 23:30:00+00'
> at 2026-03-28 01:30:00.25+00 | 2026-03-28 01:30:00.25+00/2026-03-29 02:30:00 | 2026-03-28 01:30:00.25+00 '2026-03-28 01:30:00.25+00'
Berlin> a text | b text | c text
Berlin> at 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00+01/2026-02-01 00:30:00 | 2026-02-01 00:30:00+01 '2026-02-01 00:30:00+01'
Berlin> at 2026-03-28 02:30:00.25+01 | 2026-03-28 02:30:00.25+01/2026-03-29 02:30:00 | 2026-03-28 02:30:00.25+01 '2026-03-28 02:30:00.25+01'
Los Angeles> a text | b text | c text
Los Angeles> at 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00-08/2026-02-01 00:30:00 | 2026-01-31 15:30:00-08 '2026-01-31 15:30:00-08'
Los Angeles> at 2026-03-27 18:30:00.25-07 | 2026-03-27 18:30:00.25-07/2026-03-29 02:30:00 | 2026-03-27 18:30:00.25-07 '2026-03-27 18:30:00.25-07'
SELECT to_json(sold)::text AS a, jsonb_build_object('at', sold, 'n', noted)::text AS b, to_jsonb(sale) ->> 'sold' AS c FROM sale ORDER BY id
> a text | b text | c text
> "2026-01-31T23:30:00+00:00" | {"n": "2026-02-01T00:30:00", "at": "2026-01-31T23:30:00+00:00"} | 2026-01-31T23:30:00+00:00
> "2026-03-28T01:30:00.25+00:00" | {"n": "2026-03-29T02:30:00", "at": "2026-03-28T01:30:00.25+00:00"} | 2026-03-28T01:30:00.25+00:00
> "2026-10-25T00:45:00+00:00" | {"n": "2026-10-25T02:30:00", "at": "2026-10-25T00:45:00+00:00"} | 2026-10-25T00:45:00+00:00
> "2026-03-07T10:30:00+00:00" | {"n": "2026-11-01T01:30:00", "at": "2026-03-07T10:30:00+00:00"} | 2026-03-07T10:30:00+00:00
> "2026-11-01T08:45:00+00:00" | {"n": "2026-03-08T02:30:00", "at": "2026-11-01T08:45:00+00:00"} | 2026-11-01T08:45:00+00:00
> NULL | {"n": null, "at": null} | NULL
Berlin> a text | b text | c text
Berlin> "2026-02-01T00:30:00+01:00" | {"n": "2026-02-01T00:30:00", "at": "2026-02-01T00:30:00+01:00"} | 2026-02-01T00:30:00+01:00
Berlin> "2026-03-28T02:30:00.25+01:00" | {"n": "2026-03-29T02:30:00", "at": "2026-03-28T02:30:00.25+01:00"} | 2026-03-28T02:30:00.25+01:00
Berlin> "2026-10-25T02:45:00+02:00" | {"n": "2026-10-25T02:30:00", "at": "2026-10-25T02:45:00+02:00"} | 2026-10-25T02:45:00+02:00
Berlin> "2026-03-07T11:30:00+01:00" | {"n": "2026-11-01T01:30:00", "at": "2026-03-07T11:30:00+01:00"} | 2026-03-07T11:30:00+01:00
Berlin> "2026-11-01T09:45:00+01:00" | {"n": "2026-03-08T02:30:00", "at": "2026-11-01T09:45:00+01:00"} | 2026-11-01T09:45:00+01:00
Berlin> NULL | {"n": null, "at": null} | NULL
Los Angeles> a text | b text | c text
Los Angeles> "2026-01-31T15:30:00-08:00" | {"n": "2026-02-01T00:30:00", "at": "2026-01-31T15:30:00-08:00"} | 2026-01-31T15:30:00-08:00
Los Angeles> "2026-03-27T18:30:00.25-07:00" | {"n": "2026-03-29T02:30:00", "at": "2026-03-27T18:30:00.25-07:00"} | 2026-03-27T18:30:00.25-07:00
Los Angeles> "2026-10-24T17:45:00-07:00" | {"n": "2026-10-25T02:30:00", "at": "2026-10-24T17:45:00-07:00"} | 2026-10-24T17:45:00-07:00
Los Angeles> "2026-03-07T02:30:00-08:00" | {"n": "2026-11-01T01:30:00", "at": "2026-03-07T02:30:00-08:00"} | 2026-03-07T02:30:00-08:00
Los Angeles> "2026-11-01T01:45:00-07:00" | {"n": "2026-03-08T02:30:00", "at": "2026-11-01T01:45:00-07:00"} | 2026-11-01T01:45:00-07:00
Los Angeles> NULL | {"n": null, "at": null} | NULL
SELECT jsonb_agg(sold ORDER BY id)::text AS a FROM sale
> a text
> ["2026-01-31T23:30:00+00:00", "2026-03-28T01:30:00.25+00:00", "2026-10-25T00:45:00+00:00", "2026-03-07T10:30:00+00:00", "2026-11-01T08:45:00+00:00", null]
Berlin> a text
Berlin> ["2026-02-01T00:30:00+01:00", "2026-03-28T02:30:00.25+01:00", "2026-10-25T02:45:00+02:00", "2026-03-07T11:30:00+01:00", "2026-11-01T09:45:00+01:00", null]
Los Angeles> a text
Los Angeles> ["2026-01-31T15:30:00-08:00", "2026-03-27T18:30:00.25-07:00", "2026-10-24T17:45:00-07:00", "2026-03-07T02:30:00-08:00", "2026-11-01T01:45:00-07:00", null]
SELECT ('{"at": "2026-07-01T12:00:00"}'::jsonb ->> 'at')::timestamptz AS a
> a timestamptz
> 2026-07-01 12:00:00+00
Berlin> a timestamptz
Berlin> 2026-07-01 12:00:00+02
Los Angeles> a timestamptz
Los Angeles> 2026-07-01 12:00:00-07
SELECT sold AT TIME ZONE 'Asia/Tokyo' AS a, (noted AT TIME ZONE 'UTC')::date AS b, due AT TIME ZONE 'UTC' AS c FROM sale ORDER BY id
> a timestamp | b date | c timestamp
> 2026-02-01 08:30:00 | 2026-02-01 | 2026-02-01 00:00:00
> 2026-03-28 10:30:00.25 | 2026-03-29 | 2026-03-29 00:00:00
> 2026-10-25 09:45:00 | 2026-10-25 | 2026-10-25 00:00:00
> 2026-03-07 19:30:00 | 2026-11-01 | 2026-03-08 00:00:00
> 2026-11-01 17:45:00 | 2026-03-08 | 2026-11-01 00:00:00
> NULL | NULL | NULL
Berlin> a timestamp | b date | c timestamp
Berlin> 2026-02-01 08:30:00 | 2026-02-01 | 2026-01-31 23:00:00
Berlin> 2026-03-28 10:30:00.25 | 2026-03-29 | 2026-03-28 23:00:00
Berlin> 2026-10-25 09:45:00 | 2026-10-25 | 2026-10-24 22:00:00
Berlin> 2026-03-07 19:30:00 | 2026-11-01 | 2026-03-07 23:00:00
Berlin> 2026-11-01 17:45:00 | 2026-03-08 | 2026-10-31 23:00:00
Berlin> NULL | NULL | NULL
Los Angeles> a timestamp | b date | c timestamp
Los Angeles> 2026-02-01 08:30:00 | 2026-01-31 | 2026-02-01 08:00:00
Los Angeles> 2026-03-28 10:30:00.25 | 2026-03-28 | 2026-03-29 07:00:00
Los Angeles> 2026-10-25 09:45:00 | 2026-10-24 | 2026-10-25 07:00:00
Los Angeles> 2026-03-07 19:30:00 | 2026-10-31 | 2026-03-08 08:00:00
Los Angeles> 2026-11-01 17:45:00 | 2026-03-07 | 2026-11-01 07:00:00
Los Angeles> NULL | NULL | NULL
SELECT id FROM sale WHERE sold = ANY ('{2026-02-01 00:30, 2026-03-07 10:30+00}'::timestamptz[]) ORDER BY id
> id int4
> 4
Berlin> id int4
Berlin> 1
Berlin> 4
SELECT (ARRAY['2026-07-01 12:00']::timestamptz[])[1] AS a, (ARRAY['2026-07-01 12:00+05']::timestamp[])[1] AS b, (ARRAY[noted]::timestamptz[])[1] AS c FROM sale WHERE id = 1
> a timestamptz | b timestamp | c timestamptz
> 2026-07-01 12:00:00+00 | 2026-07-01 12:00:00 | 2026-02-01 00:30:00+00
Berlin> a timestamptz | b timestamp | c timestamptz
Berlin> 2026-07-01 12:00:00+02 | 2026-07-01 12:00:00 | 2026-02-01 00:30:00+01
Los Angeles> a timestamptz | b timestamp | c timestamptz
Los Angeles> 2026-07-01 12:00:00-07 | 2026-07-01 12:00:00 | 2026-02-01 00:30:00-08
SELECT id FROM sale WHERE sold = ANY (ARRAY[TIMESTAMPTZ '2026-03-07 10:30+00', '2026-02-01 00:30']) ORDER BY id
> id int4
> 4
Berlin> id int4
Berlin> 1
Berlin> 4
SELECT (ARRAY[sold, noted])[2] AS a FROM sale WHERE id = 1
> a timestamptz
> 2026-02-01 00:30:00+00
Berlin> a timestamptz
Berlin> 2026-02-01 00:30:00+01
Los Angeles> a timestamptz
Los Angeles> 2026-02-01 00:30:00-08

-- Arithmetic
SELECT sold + INTERVAL '1 day' AS a, sold + INTERVAL '24 hours' AS b, sold - INTERVAL '6 months' AS c, INTERVAL '1 mon 1 day 1 hour' + sold AS d FROM sale ORDER BY id
> a timestamptz | b timestamptz | c timestamptz | d timestamptz
> 2026-02-01 23:30:00+00 | 2026-02-01 23:30:00+00 | 2025-07-31 23:30:00+00 | 2026-03-02 00:30:00+00
> 2026-03-29 01:30:00.25+00 | 2026-03-29 01:30:00.25+00 | 2025-09-28 01:30:00.25+00 | 2026-04-29 02:30:00.25+00
> 2026-10-26 00:45:00+00 | 2026-10-26 00:45:00+00 | 2026-04-25 00:45:00+00 | 2026-11-26 01:45:00+00
> 2026-03-08 10:30:00+00 | 2026-03-08 10:30:00+00 | 2025-09-07 10:30:00+00 | 2026-04-08 11:30:00+00
> 2026-11-02 08:45:00+00 | 2026-11-02 08:45:00+00 | 2026-05-01 08:45:00+00 | 2026-12-02 09:45:00+00
> NULL | NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamptz
Berlin> 2026-02-02 00:30:00+01 | 2026-02-02 00:30:00+01 | 2025-08-01 00:30:00+02 | 2026-03-02 01:30:00+01
Berlin> 2026-03-29 03:30:00.25+02 | 2026-03-29 03:30:00.25+02 | 2025-09-28 02:30:00.25+02 | 2026-04-29 03:30:00.25+02
Berlin> 2026-10-26 02:45:00+01 | 2026-10-26 01:45:00+01 | 2026-04-25 02:45:00+02 | 2026-11-26 03:45:00+01
Berlin> 2026-03-08 11:30:00+01 | 2026-03-08 11:30:00+01 | 2025-09-07 11:30:00+02 | 2026-04-08 12:30:00+02
Berlin> 2026-11-02 09:45:00+01 | 2026-11-02 09:45:00+01 | 2026-05-01 09:45:00+02 | 2026-12-02 10:45:00+01
Berlin> NULL | NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamptz
Los Angeles> 2026-02-01 15:30:00-08 | 2026-02-01 15:30:00-08 | 2025-07-31 15:30:00-07 | 2026-03-01 16:30:00-08
Los Angeles> 2026-03-28 18:30:00.25-07 | 2026-03-28 18:30:00.25-07 | 2025-09-27 18:30:00.25-07 | 2026-04-28 19:30:00.25-07
Los Angeles> 2026-10-25 17:45:00-07 | 2026-10-25 17:45:00-07 | 2026-04-24 17:45:00-07 | 2026-11-25 18:45:00-08
Los Angeles> 2026-03-08 03:30:00-07 | 2026-03-08 03:30:00-07 | 2025-09-07 02:30:00-07 | 2026-04-08 03:30:00-07
Los Angeles> 2026-11-02 01:45:00-08 | 2026-11-02 00:45:00-08 | 2026-05-01 01:45:00-07 | 2026-12-02 02:45:00-08
Los Angeles> NULL | NULL | NULL | NULL
SELECT sold + id * INTERVAL '1 day' AS a, sold + make_interval(days => 7) AS b, sold + '2 days' AS c, noted + INTERVAL '1 day' AS d, due + INTERVAL '1 day' AS e FROM sale ORDER BY id
> a timestamptz | b timestamptz | c timestamptz | d timestamp | e timestamp
> 2026-02-01 23:30:00+00 | 2026-02-07 23:30:00+00 | 2026-02-02 23:30:00+00 | 2026-02-02 00:30:00 | 2026-02-02 00:00:00
> 2026-03-30 01:30:00.25+00 | 2026-04-04 01:30:00.25+00 | 2026-03-30 01:30:00.25+00 | 2026-03-30 02:30:00 | 2026-03-30 00:00:00
> 2026-10-28 00:45:00+00 | 2026-11-01 00:45:00+00 | 2026-10-27 00:45:00+00 | 2026-10-26 02:30:00 | 2026-10-26 00:00:00
> 2026-03-11 10:30:00+00 | 2026-03-14 10:30:00+00 | 2026-03-09 10:30:00+00 | 2026-11-02 01:30:00 | 2026-03-09 00:00:00
> 2026-11-06 08:45:00+00 | 2026-11-08 08:45:00+00 | 2026-11-03 08:45:00+00 | 2026-03-09 02:30:00 | 2026-11-02 00:00:00
> NULL | NULL | NULL | NULL | NULL
Berlin> a timestamptz | b timestamptz | c timestamptz | d timestamp | e timestamp
Berlin> 2026-02-02 00:30:00+01 | 2026-02-08 00:30:00+01 | 2026-02-03 00:30:00+01 | 2026-02-02 00:30:00 | 2026-02-02 00:00:00
Berlin> 2026-03-30 02:30:00.25+02 | 2026-04-04 02:30:00.25+02 | 2026-03-30 02:30:00.25+02 | 2026-03-30 02:30:00 | 2026-03-30 00:00:00
Berlin> 2026-10-28 02:45:00+01 | 2026-11-01 02:45:00+01 | 2026-10-27 02:45:00+01 | 2026-10-26 02:30:00 | 2026-10-26 00:00:00
Berlin> 2026-03-11 11:30:00+01 | 2026-03-14 11:30:00+01 | 2026-03-09 11:30:00+01 | 2026-11-02 01:30:00 | 2026-03-09 00:00:00
Berlin> 2026-11-06 09:45:00+01 | 2026-11-08 09:45:00+01 | 2026-11-03 09:45:00+01 | 2026-03-09 02:30:00 | 2026-11-02 00:00:00
Berlin> NULL | NULL | NULL | NULL | NULL
Los Angeles> a timestamptz | b timestamptz | c timestamptz | d timestamp | e timestamp
Los Angeles> 2026-02-01 15:30:00-08 | 2026-02-07 15:30:00-08 | 2026-02-02 15:30:00-08 | 2026-02-02 00:30:00 | 2026-02-02 00:00:00
Los Angeles> 2026-03-29 18:30:00.25-07 | 2026-04-03 18:30:00.25-07 | 2026-03-29 18:30:00.25-07 | 2026-03-30 02:30:00 | 2026-03-30 00:00:00
Los Angeles> 2026-10-27 17:45:00-07 | 2026-10-31 17:45:00-07 | 2026-10-26 17:45:00-07 | 2026-10-26 02:30:00 | 2026-10-26 00:00:00
Los Angeles> 2026-03-11 02:30:00-07 | 2026-03-14 02:30:00-07 | 2026-03-09 02:30:00-07 | 2026-11-02 01:30:00 | 2026-03-09 00:00:00
Los Angeles> 2026-11-06 01:45:00-08 | 2026-11-08 01:45:00-08 | 2026-11-03 01:45:00-08 | 2026-03-09 02:30:00 | 2026-11-02 00:00:00
Los Angeles> NULL | NULL | NULL | NULL | NULL
SELECT sold - noted AS a, due - sold AS b, sold - '2026-01-01' AS c, sold + (sold - noted) AS d FROM sale ORDER BY id
> a interval | b interval | c interval | d timestamptz
> -01:00:00 | 00:30:00 | 30 days 23:30:00 | 2026-01-31 22:30:00+00
> -1 days -00:59:59.75 | 22:29:59.75 | 86 days 01:30:00.25 | 2026-03-27 00:30:00.5+00
> -01:45:00 | -00:45:00 | 297 days 00:45:00 | 2026-10-24 23:00:00+00
> -238 days -15:00:00 | 13:30:00 | 65 days 10:30:00 | 2025-07-11 19:30:00+00
> 238 days 06:15:00 | -08:45:00 | 304 days 08:45:00 | 2027-06-27 15:00:00+00
> NULL | NULL | NULL | NULL
Berlin> a interval | b interval | c interval | d timestamptz
Berlin> 00:00:00 | -00:30:00 | 31 days 00:30:00 | 2026-02-01 00:30:00+01
Berlin> -23:59:59.75 | 21:29:59.75 | 86 days 02:30:00.25 | 2026-03-27 02:30:00.5+01
Berlin> -00:45:00 | -02:45:00 | 297 days 01:45:00 | 2026-10-25 02:00:00+02
Berlin> -238 days -14:00:00 | 12:30:00 | 65 days 11:30:00 | 2025-07-11 21:30:00+02
Berlin> 238 days 07:15:00 | -09:45:00 | 304 days 09:45:00 | 2027-06-27 17:00:00+02
Berlin> NULL | NULL | NULL | NULL
Los Angeles> a interval | b interval | c interval | d timestamptz
Los Angeles> -09:00:00 | 08:30:00 | 30 days 15:30:00 | 2026-01-31 06:30:00-08
Los Angeles> -1 days -07:59:59.75 | 1 day 05:29:59.75 | 85 days 17:30:00.25 | 2026-03-26 10:30:00.5-07
Los Angeles> -08:45:00 | 06:15:00 | 296 days 16:45:00 | 2026-10-24 09:00:00-07
Los Angeles> -238 days -23:00:00 | 21:30:00 | 65 days 02:30:00 | 2025-07-11 03:30:00-07
Los Angeles> 237 days 22:15:00 | -01:45:00 | 304 days 00:45:00 | 2027-06-27 00:00:00-07
Los Angeles> NULL | NULL | NULL | NULL
SELECT age(sold, '2025-12-31') AS a, age(sold, noted - INTERVAL '3 hours') AS b, age(sold, TIMESTAMPTZ '2025-07-01 00:00+00') AS c FROM sale WHERE id IN (1, 3) ORDER BY id
> a interval | b interval | c interval
> 1 mon 23:30:00 | 02:00:00 | 6 mons 30 days 23:30:00
> 9 mons 25 days 00:45:00 | 01:15:00 | 1 year 3 mons 24 days 00:45:00
Berlin> a interval | b interval | c interval
Berlin> 1 mon 1 day 00:30:00 | 03:00:00 | 6 mons 30 days 22:30:00
Berlin> 9 mons 25 days 02:45:00 | 03:15:00 | 1 year 3 mons 24 days 00:45:00
Los Angeles> a interval | b interval | c interval
Los Angeles> 1 mon 15:30:00 | -06:00:00 | 7 mons 22:30:00
Los Angeles> 9 mons 24 days 17:45:00 | -05:45:00 | 1 year 3 mons 24 days 00:45:00
SELECT g FROM generate_series(TIMESTAMPTZ '2026-03-28', '2026-03-30', '1 day') AS g
> g timestamptz
> 2026-03-28 00:00:00+00
> 2026-03-29 00:00:00+00
> 2026-03-30 00:00:00+00
Berlin> g timestamptz
Berlin> 2026-03-28 00:00:00+01
Berlin> 2026-03-29 00:00:00+01
Berlin> 2026-03-30 00:00:00+02
Los Angeles> g timestamptz
Los Angeles> 2026-03-28 00:00:00-07
Los Angeles> 2026-03-29 00:00:00-07
Los Angeles> 2026-03-30 00:00:00-07
SELECT g FROM generate_series(TIMESTAMPTZ '2026-03-07', '2026-03-09 12:00', INTERVAL '24 hours') AS g
> g timestamptz
> 2026-03-07 00:00:00+00
> 2026-03-08 00:00:00+00
> 2026-03-09 00:00:00+00
Berlin> g timestamptz
Berlin> 2026-03-07 00:00:00+01
Berlin> 2026-03-08 00:00:00+01
Berlin> 2026-03-09 00:00:00+01
Los Angeles> g timestamptz
Los Angeles> 2026-03-07 00:00:00-08
Los Angeles> 2026-03-08 00:00:00-08
Los Angeles> 2026-03-09 01:00:00-07
SELECT g::date AS day FROM generate_series(DATE '2026-10-24', DATE '2026-11-02', INTERVAL '3 days') AS g
> day date
> 2026-10-24
> 2026-10-27
> 2026-10-30
> 2026-11-02
SELECT g FROM generate_series(TIMESTAMP '2026-03-28 02:30', '2026-03-30', '1 day') AS g
> g timestamp
> 2026-03-28 02:30:00
> 2026-03-29 02:30:00
Berlin> g timestamp
Berlin> 2026-03-28 02:30:00
Berlin> 2026-03-29 02:30:00 => Timestamp 2026-03-29 03:30:00
SELECT g::date AS day, count(id) AS n FROM generate_series(DATE '2026-01-31', DATE '2026-02-01', '1 day') AS g
  LEFT JOIN sale ON date_trunc('day', sold) = g GROUP BY g ORDER BY g
> day date | n int8
> 2026-01-31 | 1
> 2026-02-01 | 0
Berlin> day date | n int8
Berlin> 2026-01-31 | 0
Berlin> 2026-02-01 | 1

-- The clock
SELECT round(extract(epoch FROM localtimestamp - (now() AT TIME ZONE 'UTC'))) = extract(timezone FROM now()) AS a, current_date = now()::date AS b,
  localtime = now()::time AS c, now() >= current_date AS d, now() < current_date + 1 AS e, age(now()) <= INTERVAL '0' AS f
> a bool | b bool | c bool | d bool | e bool | f bool
> t | t | t | t | t | t
SELECT now() AS a, sold + INTERVAL '1 hour' AS b, localtimestamp AS c FROM sale WHERE id = 0
> a timestamptz | b timestamptz | c timestamp

-- Assignments
UPDATE sale SET sold = noted, noted = sold, due = sold, memo = sold WHERE id < 3
> 2 changed
INSERT INTO sale SELECT id + 10, due, sold, sold, NULL FROM sale WHERE id = 3
> 1 changed
INSERT INTO sale VALUES (4, '2026-07-01 12:00', '2026-07-01 12:00+09', '2026-07-01 23:00-09', NULL)
  ON CONFLICT (id) DO UPDATE SET sold = excluded.noted, noted = excluded.sold, due = excluded.due
> 1 changed
MERGE INTO sale USING (SELECT 5 AS id, TIMESTAMP '2026-07-01 12:00' AS at) AS s ON sale.id = s.id WHEN MATCHED THEN UPDATE SET sold = s.at
> 1 changed
SELECT * FROM sale ORDER BY id
> id int4 | sold timestamptz | noted timestamp | due date | memo text
> 1 | 2026-02-01 00:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31 | 2026-01-31 23:30:00+00
> 2 | 2026-03-29 02:30:00+00 | 2026-03-28 01:30:00.25 | 2026-03-28 | 2026-03-28 01:30:00.25+00
> 3 | 2026-10-25 00:45:00+00 | 2026-10-25 02:30:00 | 2026-10-25 | 2026-10-25
> 4 | 2026-07-01 12:00:00+00 | 2026-07-01 12:00:00 | 2026-07-01 | NULL
> 5 | 2026-07-01 12:00:00+00 | 2026-03-08 02:30:00 | 2026-11-01 | NULL
> 6 | NULL | NULL | NULL | NULL
> 13 | 2026-10-25 00:00:00+00 | 2026-10-25 00:45:00 | 2026-10-25 | NULL
Berlin> id int4 | sold timestamptz | noted timestamp | due date | memo text
Berlin> 1 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01 | 2026-02-01 00:30:00+01
Berlin> 2 | 2026-03-29 03:30:00+02 | 2026-03-28 02:30:00.25 | 2026-03-28 | 2026-03-28 02:30:00.25+01
Berlin> 3 | 2026-10-25 02:45:00+02 | 2026-10-25 02:30:00 | 2026-10-25 | 2026-10-25
Berlin> 4 | 2026-07-01 12:00:00+02 | 2026-07-01 12:00:00 | 2026-07-01 | NULL
Berlin> 5 | 2026-07-01 12:00:00+02 | 2026-03-08 02:30:00 | 2026-11-01 | NULL
Berlin> 6 | NULL | NULL | NULL | NULL
Berlin> 13 | 2026-10-25 00:00:00+02 | 2026-10-25 02:45:00 | 2026-10-25 | NULL
Los Angeles> id int4 | sold timestamptz | noted timestamp | due date | memo text
Los Angeles> 1 | 2026-02-01 00:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31 | 2026-01-31 15:30:00-08
Los Angeles> 2 | 2026-03-29 02:30:00-07 | 2026-03-27 18:30:00.25 | 2026-03-27 | 2026-03-27 18:30:00.25-07
Los Angeles> 3 | 2026-10-24 17:45:00-07 | 2026-10-25 02:30:00 | 2026-10-25 | 2026-10-25
Los Angeles> 4 | 2026-07-01 12:00:00-07 | 2026-07-01 12:00:00 | 2026-07-01 | NULL
Los Angeles> 5 | 2026-07-01 12:00:00-07 | 2026-03-08 02:30:00 => Timestamp 2026-03-08 03:30:00 | 2026-11-01 | NULL
Los Angeles> 6 | NULL | NULL | NULL | NULL
Los Angeles> 13 | 2026-10-25 00:00:00-07 | 2026-10-24 17:45:00 | 2026-10-24 | NULL
