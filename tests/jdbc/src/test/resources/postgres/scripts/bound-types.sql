-- A bound value keeps its type where no column gives it one.
CREATE TABLE trip (id int PRIMARY KEY, seats int, day date, left_at timestamp, stops bigint[])
INSERT INTO trip VALUES (1, 3, '2026-02-10', '2026-03-29 12:00', '{1}')
> 1 changed

-- Dates and times.
SELECT ? + interval '8 hours' AS ends
? timestamp 2026-10-24T22:00
> ends timestamp
> 2026-10-25 06:00:00
SELECT id FROM trip WHERE left_at = ? + interval '12 hours'
? date 2026-03-29
> id int4
> 1
SELECT ? - left_at AS since FROM trip
? timestamptz 2026-04-01T10:00Z
> since interval
> 2 days 22:00:00
Berlin> since interval
Berlin> 3 days
Los Angeles> since interval
Los Angeles> 2 days 15:00:00
SELECT ? <= ?
? timestamptz 2026-07-01T10:00Z
? timestamp 2026-07-01T12:00
> ?column? bool
> t
SELECT ? < ?
? timestamptz 2026-10-25T00:30Z
? timestamptz 2026-10-25T01:10Z
> ?column? bool
> t
SELECT extract(epoch FROM date_trunc('day', ?))::bigint AS seconds
? timestamptz 2026-07-15T10:00Z
> seconds int8
> 1784073600
Berlin> seconds int8
Berlin> 1784066400
Los Angeles> seconds int8
Los Angeles> 1784098800
SELECT id FROM trip WHERE day >= ? - 30
? date 2026-03-01
> id int4
> 1
SELECT id FROM trip WHERE day <= coalesce(?, day)
? timestamp 2026-03-01T10:00
> id int4
> 1
SELECT ? AT TIME ZONE 'UTC'
? timestamptz 2026-01-31T23:30Z
> timezone timestamp
> 2026-01-31 23:30:00
SELECT nullif(day, ?) FROM trip
? timestamptz 2026-01-31T23:30Z
> nullif date
> 2026-02-10
SELECT left_at - ?, ? + left_at FROM trip
? time 10:30
? time 13:00
> ?column? timestamp | ?column? timestamp
> 2026-03-29 01:30:00 | 2026-03-30 01:00:00

-- Numbers.
SELECT round(seats / coalesce(?, ?), 1) FROM trip
? integer 2
? decimal 2.5
> round numeric
> 1.5
SELECT round(seats / nullif(?, 0), 2) FROM trip
? decimal 4
> round numeric
> 0.75
SELECT round(?)
? double 2.5
> round float8
> 2
SELECT floor(x * 100) FROM (SELECT ? AS x) AS v
? double 1.15
> floor float8
> 114
SELECT 'total ' || x FROM (SELECT ? AS x) AS v
? decimal 1.50
> ?column? text
> total 1.50
UPDATE trip SET seats = seats * ? RETURNING seats
? double 1.5
> seats int4
> 4

-- Arrays and JSON.
SELECT max(n) FROM unnest(ARRAY[?, ?]) AS n
? bigint 10
? bigint 9
> max int8
> 10
SELECT max(n) FROM unnest(?) AS n
? integers 10,9
> max int4
> 10
UPDATE trip SET stops = stops || ? RETURNING stops
? bigint 5
> stops _int8
> {1,5}
SELECT to_jsonb(ARRAY[?, ?])
? bigint 10
? bigint 9
> to_jsonb jsonb
> [10, 9]
SELECT jsonb_build_object('at', ?, 'paid', ?, 'rate', ?)
? timestamp 2026-01-31T23:30
? boolean true
? decimal 2.5
> jsonb_build_object jsonb
> {"at": "2026-01-31T23:30:00", "paid": true, "rate": 2.5}

-- Labels are those of the text as it is written.
SELECT ?, (?), (SELECT ?), ? AS four
? integer 1
? bigint 2
? boolean true
? date 2026-01-04
> ?column? int4 | ?column? int8 | ?column? bool | four date
> 1 | 2 | t | 2026-01-04

-- Statements that become programs.
CREATE PROCEDURE depart(at timestamp) LANGUAGE sql AS 'UPDATE trip SET left_at = at'
CALL depart(? + interval '8 hours')
? timestamp 2026-10-24T22:00
SELECT left_at FROM trip
> left_at timestamp
> 2026-10-25 06:00:00
WITH moved AS (UPDATE trip SET day = ? - 30 RETURNING day) SELECT day, to_jsonb(?) FROM moved
? date 2026-03-01
? boolean true
> day date | to_jsonb jsonb
> 2026-01-30 | true

-- Without the bound types, these are refused.
CREATE TABLE item (a DECIMAL(10,2), n NUMERIC, i INTEGER, s TEXT, f BOOLEAN)
INSERT INTO item VALUES (0.30, NULL, 5, '1', true)
> 1 changed
UPDATE item SET s = CASE WHEN f THEN ? END RETURNING s
? decimal 1.50
> s text
> 1.50
UPDATE item SET i = i * ? RETURNING i
? double 0.5
> i int4
> 2
UPDATE item SET a = a - ? RETURNING a
? double 0.285
> a numeric
> 0.02
SELECT x || '' FROM (SELECT ? AS x) AS v
? boolean true
> ?column? text
> true
SELECT floor(coalesce(n, ?) * 100) FROM item
? double 1.15
> floor float8
> 114
SELECT floor(coalesce(n / 2, ?) * 100) FROM item
? double 1.15
> floor float8
> 114
SELECT count(*) WHERE ? = '1.5'
? decimal 1.50
> count int8
> 1

-- Arrays, documents and decimals keep their form in JSON.
CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE TABLE diary (moods mood[], doc jsonb, rates real[])
INSERT INTO diary VALUES (?, jsonb_build_object('price', ?, 'moods', ?, 'by', ?), ?) RETURNING doc
? array mood sad;ok
? decimal 2.50
? array mood ok
? object jsonb {"b":1,"a":[2]}
? array float4 0.1;2.5
> doc jsonb
> {"by": {"a": [2], "b": 1}, "moods": ["ok"], "price": 2.50}
SELECT to_jsonb(?) AS a, to_jsonb(?) AS b, to_jsonb(?) AS c, to_jsonb(?) AS d, to_jsonb(?) AS e
? array mood sad;ok
? array float4 0.1;2.5
? array json {"a": 1};[2];"x"
? array bpchar a;b c
? array interval 1 day;02:00:00
> a jsonb | b jsonb | c jsonb | d jsonb | e jsonb
> ["sad", "ok"] | [0.1, 2.5] | [{"a": 1}, [2], "x"] | ["a", "b c"] | ["1 day", "02:00:00"]
SELECT json_build_array(?, ?, ?)::text AS a, array_to_json(?)::text AS b
? object json {"b":1, "a":2}
? object mood ok
? decimal 100
? array mood sad;ok
> a text | b text
> [{"b":1, "a":2}, "ok", 100] | ["sad","ok"]
SELECT to_jsonb(?) AS a, to_jsonb(?) AS b, to_jsonb(?) AS c, to_jsonb(?) AS d
? decimal 0.000
? decimal -1E+3
? decimal 12345678901234567890.10
? decimal 0.00000000000000000120
> a jsonb | b jsonb | c jsonb | d jsonb
> 0.000 | -1000 | 12345678901234567890.10 | 0.00000000000000000120
UPDATE diary SET doc = jsonb_set(doc, '{price}', to_jsonb(?)) WHERE doc @> ? RETURNING doc ->> 'price' AS price
? decimal 3.100
? object jsonb {"moods": ["ok"]}
> price text
> 3.100
SELECT moods || ? AS moods, rates @> ? AS has, ? + 1 AS day FROM diary WHERE moods && ?
? array mood sad
? array float4 0.1
? date 2026-01-31
? array mood ok
> moods _mood | has bool | day date
> {sad,ok,sad} | t | 2026-02-01

-- A string that is compared with a date is a date. A timestamp keeps its time of day.
CREATE TABLE visit (day date PRIMARY KEY, note text)
INSERT INTO visit VALUES ('2026-02-01', ?), ('2026-02-02', NULL)
? other 2026-02-01 10:00
> 2 changed
SELECT day = ? AS a, day < ? AS b, day IN (?, ?) AS c, day BETWEEN ? AND ? AS d, note = ? AS e
  FROM visit ORDER BY day
? other 2026-02-01 10:00
? other 2026-02-01T10:00:00+09:00
? other 2026-02-02 23:59:59
? other 2026-03-01
? other 2026-02-01 10:00
? other 2026-02-01 11:00
? other 2026-02-01 10:00
> a bool | b bool | c bool | d bool | e bool
> t | f | f | t | t
> f | f | t | f | NULL
SELECT day = ? AS a, day < ? AS b, day + interval '9 hours' < ? AS c, day::timestamp < ? AS d,
  date_trunc('day', day) < ? AS e FROM visit ORDER BY day
? timestamp 2026-02-01T10:00
? timestamp 2026-02-01T10:00
? other 2026-02-01 10:00
? other 2026-02-01 10:00
? other 2026-02-01 10:00
> a bool | b bool | c bool | d bool | e bool
> f | t | t | t | t
> f | f | f | f | f
SELECT count(*) FROM (VALUES (TIMESTAMP '2026-02-01 08:00')) v (at) WHERE at::date = ?
? other 2026-02-01 10:00
> count int8
> 1
DELETE FROM visit WHERE day = ?
? other 2026-02-01 10:00
> 1 changed
fails 22008: SELECT * FROM visit WHERE day = ?
? other 2026-02-31 10:00
