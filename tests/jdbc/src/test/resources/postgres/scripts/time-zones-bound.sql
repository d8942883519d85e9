-- Dates and times of each Java class, bound for each type of column.
CREATE TABLE t (id SERIAL PRIMARY KEY, at TIMESTAMPTZ, noted TIMESTAMP, day DATE)
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Timestamp 2026-01-31T23:30:00.120Z
? Timestamp 2026-01-31T23:30:00.120Z
? Timestamp 2026-01-31T23:30:00.120Z
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Timestamp 2026-10-25T00:30:00Z
? Timestamp 2026-10-25T00:30:00Z
? Timestamp 2026-10-25T00:30:00Z
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Timestamp 1960-07-01T03:00:00Z
? Timestamp 1960-07-01T03:00:00Z
? Timestamp 1960-07-01T03:00:00Z
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? java.util.Date 2026-01-31T23:30:00Z
? java.util.Date 2026-01-31T23:30:00Z
? java.util.Date 2026-01-31T23:30:00Z
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? Date 2026-01-31T23:30:00Z Asia/Tokyo
? Date 2026-01-31T23:30:00Z Asia/Tokyo
? Date 2026-01-31T23:30:00Z Asia/Tokyo
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? date 2026-02-01
? date 2026-02-01
? date 2026-02-01
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? other 2026-02-01 00:30
? other 2026-02-01 00:30
? other 2026-02-01 00:30
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? other 2026-02-01 08:30+09
? other 2026-02-01 08:30+09
? other 2026-02-01 08:30+09
> 1 changed
INSERT INTO t (at, noted, day) VALUES (?, ?, ?)
? timestamp-text 2026-02-01 08:30:00+09
? timestamp-text 2026-02-01 08:30:00+09
? timestamp-text 2026-02-01 08:30:00+09
> 1 changed
SELECT * FROM t ORDER BY id
> id serial | at timestamptz | noted timestamp | day date
> 1 | 2026-01-31 23:30:00.12+00 | 2026-01-31 23:30:00.12 | 2026-01-31
> 2 | 2026-01-31 23:30:00+00 | 2026-02-01 05:00:00 | 2026-02-01
> 3 | 2026-10-25 00:30:00+00 | 2026-10-25 00:30:00 | 2026-10-25
> 4 | 1960-07-01 03:00:00+00 | 1960-07-01 03:00:00 | 1960-07-01
> 5 | 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31
> 6 | 2026-01-31 00:00:00+00 | 2026-01-31 00:00:00 | 2026-01-31
> 7 | 2026-01-31 15:00:00+00 | 2026-02-01 00:00:00 | 2026-02-01
> 8 | 2026-02-01 00:00:00+00 | 2026-02-01 00:00:00 | 2026-02-01
> 9 | 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00 | 2026-02-01
> 10 | 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31
> 11 | 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00 | 2026-02-01
> 12 | 2026-01-31 23:30:00+00 | 2026-02-01 08:30:00 | 2026-02-01
> 13 | 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31
Berlin> id serial | at timestamptz | noted timestamp | day date
Berlin> 1 | 2026-02-01 00:30:00.12+01 | 2026-02-01 00:30:00.12 | 2026-02-01
Berlin> 2 | 2026-02-01 00:30:00+01 | 2026-02-01 05:00:00 | 2026-02-01
Berlin> 3 | 2026-10-25 02:30:00+02 | 2026-10-25 02:30:00 | 2026-10-25
Berlin> 4 | 1960-07-01 04:00:00+01 | 1960-07-01 04:00:00 | 1960-07-01
Berlin> 5 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> 6 | 2026-02-01 00:00:00+01 | 2026-02-01 00:00:00 | 2026-02-01
Berlin> 7 | 2026-01-31 16:00:00+01 | 2026-02-01 00:00:00 | 2026-02-01
Berlin> 8 | 2026-02-01 00:00:00+01 | 2026-02-01 00:00:00 | 2026-02-01
Berlin> 9 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> 10 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> 11 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> 12 | 2026-02-01 00:30:00+01 | 2026-02-01 08:30:00 | 2026-02-01
Berlin> 13 | 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> id serial | at timestamptz | noted timestamp | day date
Los Angeles> 1 | 2026-01-31 15:30:00.12-08 | 2026-01-31 15:30:00.12 | 2026-01-31
Los Angeles> 2 | 2026-01-31 15:30:00-08 | 2026-02-01 05:00:00 | 2026-02-01
Los Angeles> 3 | 2026-10-24 17:30:00-07 | 2026-10-24 17:30:00 | 2026-10-24
Los Angeles> 4 | 1960-06-30 20:00:00-07 | 1960-06-30 20:00:00 | 1960-06-30
Los Angeles> 5 | 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31
Los Angeles> 6 | 2026-01-31 00:00:00-08 | 2026-01-31 00:00:00 | 2026-01-31
Los Angeles> 7 | 2026-01-31 07:00:00-08 | 2026-02-01 00:00:00 | 2026-02-01
Los Angeles> 8 | 2026-02-01 00:00:00-08 | 2026-02-01 00:00:00 | 2026-02-01
Los Angeles> 9 | 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> 10 | 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31
Los Angeles> 11 | 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> 12 | 2026-01-31 15:30:00-08 | 2026-02-01 08:30:00 | 2026-02-01
Los Angeles> 13 | 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
> at int8 | noted int8 | day int8
> 5 | 3 | 6
Berlin> at int8 | noted int8 | day int8
Berlin> 7 | 3 | 1
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? java.util.Date 2026-01-31T23:30:00Z
? java.util.Date 2026-01-31T23:30:00Z
? java.util.Date 2026-01-31T23:30:00Z
> at int8 | noted int8 | day int8
> 5 | 11 | 1
Berlin> at int8 | noted int8 | day int8
Berlin> 7 | 9 | 1
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
> at int8 | noted int8 | day int8
> 1 | 12 | 1
Berlin> at int8 | noted int8 | day int8
Berlin> 2 | 12 | 1
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? date 2026-02-01
? date 2026-02-01
? date 2026-02-01
> at int8 | noted int8 | day int8
> 1 | 7 | 6
Berlin> at int8 | noted int8 | day int8
Berlin> 2 | 12 | 1
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
> at int8 | noted int8 | day int8
> 2 | 5 | 12
Berlin> at int8 | noted int8 | day int8
Berlin> 7 | 9 | 12
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
> at int8 | noted int8 | day int8
> 5 | 11 | 6
Berlin> at int8 | noted int8 | day int8
Berlin> 7 | 9 | 12
SELECT count(*) FILTER (WHERE at = ?) AS at, count(*) FILTER (WHERE noted >= ?) AS noted, count(*) FILTER (WHERE day < ?) AS day FROM t
? other 2026-02-01 00:30
? other 2026-02-01 00:30
? other 2026-02-01
> at int8 | noted int8 | day int8
> 2 | 5 | 6
Berlin> at int8 | noted int8 | day int8
Berlin> 7 | 9 | 1
SELECT ?::timestamptz AS a, ?::timestamp AS b, ?::date AS c, ?::timestamptz::date AS d
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
? Timestamp 2026-01-31T23:30:00Z Asia/Kolkata
> a timestamptz | b timestamp | c date | d date
> 2026-01-31 23:30:00+00 | 2026-02-01 05:00:00 | 2026-02-01 | 2026-01-31
Berlin> a timestamptz | b timestamp | c date | d date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 05:00:00 | 2026-02-01 | 2026-02-01
Los Angeles> a timestamptz | b timestamp | c date | d date
Los Angeles> 2026-01-31 15:30:00-08 | 2026-02-01 05:00:00 | 2026-02-01 | 2026-01-31
SELECT ?::timestamptz AS a, ?::timestamp AS b, ?::date AS c, ?::timestamptz::date AS d
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
? Date 2026-01-31T23:30:00Z
> a timestamptz | b timestamp | c date | d date
> 2026-01-31 00:00:00+00 | 2026-01-31 00:00:00 | 2026-01-31 | 2026-01-31
Berlin> a timestamptz | b timestamp | c date | d date
Berlin> 2026-02-01 00:00:00+01 | 2026-02-01 00:00:00 | 2026-02-01 | 2026-02-01
Los Angeles> a timestamptz | b timestamp | c date | d date
Los Angeles> 2026-01-31 00:00:00-08 | 2026-01-31 00:00:00 | 2026-01-31 | 2026-01-31
SELECT ?::timestamptz AS a, ?::timestamp AS b, ?::date AS c, ?::timestamptz::date AS d
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
? timestamp 2026-02-01T00:30
> a timestamptz | b timestamp | c date | d date
> 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00 | 2026-02-01 | 2026-02-01
Berlin> a timestamptz | b timestamp | c date | d date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01 | 2026-02-01
Los Angeles> a timestamptz | b timestamp | c date | d date
Los Angeles> 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00 | 2026-02-01 | 2026-02-01
SELECT ?::timestamptz AS a, ?::timestamp AS b, ?::date AS c, ?::timestamptz::date AS d
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
> a timestamptz | b timestamp | c date | d date
> 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31 | 2026-01-31
Berlin> a timestamptz | b timestamp | c date | d date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01 | 2026-02-01
Los Angeles> a timestamptz | b timestamp | c date | d date
Los Angeles> 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31 | 2026-01-31
SELECT ?::time AS a, ?::time AS b, ?::text AS c, ?::text AS d
? Time 2026-01-31T23:30:00Z Asia/Tokyo
? timestamptz 2026-02-01T08:30+09:00
? Timestamp 2026-01-31T23:30:00.120Z
? timestamptz 2026-02-01T08:30+09:00
> a time | b time | c text | d text
> 08:30:00 | 23:30:00 | 2026-01-31 23:30:00.12+00 | 2026-01-31 23:30:00+00
Berlin> a time | b time | c text | d text
Berlin> 08:30:00 | 00:30:00 | 2026-02-01 00:30:00.12+01 | 2026-02-01 00:30:00+01
Los Angeles> a time | b time | c text | d text
Los Angeles> 08:30:00 | 15:30:00 | 2026-01-31 15:30:00.12-08 | 2026-01-31 15:30:00-08
SELECT coalesce(?, at) AS a, coalesce(?, noted) AS b, at - ? AS c, noted - ? AS d, (day - ?)::int AS e FROM t WHERE id = 1
? timestamp 2026-02-01T00:30
? Timestamp 2026-01-31T23:30:00Z
? Timestamp 2026-01-31T20:00:00Z
? Timestamp 2026-01-31T20:00:00Z
? Date 2026-01-20T12:00:00Z
> a timestamptz | b timestamp | c interval | d interval | e int4
> 2026-02-01 00:30:00+00 | 2026-01-31 23:30:00 | 03:30:00.12 | 03:30:00.12 | 11
Berlin> a timestamptz | b timestamp | c interval | d interval | e int4
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 03:30:00.12 | 03:30:00.12 | 12
Los Angeles> a timestamptz | b timestamp | c interval | d interval | e int4
Los Angeles> 2026-02-01 00:30:00-08 | 2026-01-31 15:30:00 | 03:30:00.12 | 03:30:00.12 | 11
SELECT ? + INTERVAL '6 months' AS a, extract(hour FROM ?) AS b, date_trunc('day', ?)::date AS c, to_char(?, 'DD HH24') AS d, date(?) AS e
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
? timestamptz 2026-02-01T08:30+09:00
> a timestamptz | b numeric | c date | d text | e date
> 2026-07-31 23:30:00+00 | 23 | 2026-01-31 | 31 23 | 2026-01-31
Berlin> a timestamptz | b numeric | c date | d text | e date
Berlin> 2026-08-01 00:30:00+02 | 0 | 2026-02-01 | 01 00 | 2026-02-01
Los Angeles> a timestamptz | b numeric | c date | d text | e date
Los Angeles> 2026-07-31 15:30:00-07 | 15 | 2026-01-31 | 31 15 | 2026-01-31
SELECT count(*) AS n FROM t WHERE at < ? + INTERVAL '1 hour' AND noted > ? - INTERVAL '1 hour'
? timestamp 2026-02-01T00:00
? timestamp 2026-02-01T01:00
> n int8
> 4
Berlin> n int8
Berlin> 8
SELECT count(*) FILTER (WHERE at = ANY (?)) AS a, count(*) FILTER (WHERE noted = ANY (?)) AS b FROM t
? timestamptzs 2026-01-31T23:30:00Z
? timestamps 2026-01-31T23:30:00Z
> a int8 | b int8
> 5 | 3
Berlin> a int8 | b int8
Berlin> 7 | 5
INSERT INTO t (at, noted, day) SELECT x, x, x FROM (VALUES (?)) AS v (x) RETURNING at, noted, day
? timestamptz 2026-02-01T08:30+09:00
> at timestamptz | noted timestamp | day date
> 2026-01-31 23:30:00+00 | 2026-01-31 23:30:00 | 2026-01-31
Berlin> at timestamptz | noted timestamp | day date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> at timestamptz | noted timestamp | day date
Los Angeles> 2026-01-31 15:30:00-08 | 2026-01-31 15:30:00 | 2026-01-31
INSERT INTO t (at, noted, day) SELECT x, x, x FROM (VALUES (?)) AS v (x) RETURNING at, noted, day
? timestamp 2026-02-01T00:30
> at timestamptz | noted timestamp | day date
> 2026-02-01 00:30:00+00 | 2026-02-01 00:30:00 | 2026-02-01
Berlin> at timestamptz | noted timestamp | day date
Berlin> 2026-02-01 00:30:00+01 | 2026-02-01 00:30:00 | 2026-02-01
Los Angeles> at timestamptz | noted timestamp | day date
Los Angeles> 2026-02-01 00:30:00-08 | 2026-02-01 00:30:00 | 2026-02-01
SELECT g::date AS day FROM generate_series(?, ?, INTERVAL '1 day') AS g
? timestamptz 2026-03-27T23:00Z
? timestamptz 2026-03-29T22:00Z
> day date
> 2026-03-27
> 2026-03-28
Berlin> day date
Berlin> 2026-03-28
Berlin> 2026-03-29
Berlin> 2026-03-30
