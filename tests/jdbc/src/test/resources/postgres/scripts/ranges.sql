-- Input and output
SELECT '[1,5]'::int4range, '(1,5)'::int4range, ' (,5] '::int8range, '[-3,]'::int4range, '(1,2)'::int4range, ' EMPTY '::int4range, int4range '(,)', '[ 1 ,"2"]'::int4range
> int4range int4range/OTHER | int4range int4range/OTHER | int8range int8range/OTHER | int4range int4range/OTHER | int4range int4range/OTHER | int4range int4range/OTHER | int4range int4range/OTHER | int4range int4range/OTHER
> [1,6) => PGobject [1,6) | [2,5) => PGobject [2,5) | (,6) => PGobject (,6) | [-3,) => PGobject [-3,) | empty => PGobject empty | empty => PGobject empty | (,) => PGobject (,) | [1,3) => PGobject [1,3)
SELECT '[1.50,2.5)'::numrange, '(1e2,1000]'::numrange, '[1,1]'::numrange, '[1,1.0)'::numrange, '[-0.5,123456789012345678901234567890.5]'::numrange
> numrange numrange/OTHER | numrange numrange/OTHER | numrange numrange/OTHER | numrange numrange/OTHER | numrange numrange/OTHER
> [1.50,2.5) => PGobject [1.50,2.5) | (100,1000] => PGobject (100,1000] | [1,1] => PGobject [1,1] | empty => PGobject empty | [-0.5,123456789012345678901234567890.5] => PGobject [-0.5,123456789012345678901234567890.5]
SELECT '[2026-01-01,2026-01-31]'::daterange, '(2026-02-28,)'::daterange, '[2026-01-01,infinity]'::daterange, '(-Infinity,2026-1-5)'::daterange
> daterange daterange/OTHER | daterange daterange/OTHER | daterange daterange/OTHER | daterange daterange/OTHER
> [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | [2026-03-01,) => PGobject [2026-03-01,) | [2026-01-01,infinity] => PGobject [2026-01-01,infinity] | (-infinity,2026-01-05) => PGobject (-infinity,2026-01-05)
SELECT '[2026-01-01,2026-01-02 10:00:00.120]'::tsrange, '["2026-01-01 10:00+02",infinity)'::tsrange
> tsrange tsrange/OTHER | tsrange tsrange/OTHER
> ["2026-01-01 00:00:00","2026-01-02 10:00:00.12"] => PGobject ["2026-01-01 00:00:00","2026-01-02 10:00:00.12"] | ["2026-01-01 10:00:00",infinity) => PGobject ["2026-01-01 10:00:00",infinity)
SELECT '[2026-01-01 10:00,2026-07-01 10:00:00.5+05:30)'::tstzrange AS a, '[2026-01-01 10:00Z,infinity)'::tstzrange::text AS b, to_json('(,2026-07-01]'::tstzrange) AS c
> a tstzrange/OTHER | b text | c json
> ["2026-01-01 10:00:00+00","2026-07-01 04:30:00.5+00") => PGobject ["2026-01-01 10:00:00+00","2026-07-01 04:30:00.5+00") | ["2026-01-01 10:00:00+00",infinity) | "(,\\"2026-07-01 00:00:00+00\\"]"
Berlin> a tstzrange/OTHER | b text | c json
Berlin> ["2026-01-01 10:00:00+01","2026-07-01 06:30:00.5+02") => PGobject ["2026-01-01 10:00:00+01","2026-07-01 06:30:00.5+02") | ["2026-01-01 11:00:00+01",infinity) | "(,\\"2026-07-01 00:00:00+02\\"]"
Los Angeles> a tstzrange/OTHER | b text | c json
Los Angeles> ["2026-01-01 10:00:00-08","2026-06-30 21:30:00.5-07") => PGobject ["2026-01-01 10:00:00-08","2026-06-30 21:30:00.5-07") | ["2026-01-01 02:00:00-08",infinity) | "(,\\"2026-07-01 00:00:00-07\\"]"
SELECT ARRAY['[1,2]'::int4range, 'empty'] AS a, '{"[2026-01-01,2026-01-02)",NULL}'::tstzrange[] AS b
> a _int4range | b _tstzrange
> {"[1,3)",empty} | {"[\\"2026-01-01 00:00:00+00\\",\\"2026-01-02 00:00:00+00\\")",NULL}
Berlin> a _int4range | b _tstzrange
Berlin> {"[1,3)",empty} | {"[\\"2026-01-01 00:00:00+01\\",\\"2026-01-02 00:00:00+01\\")",NULL}
Los Angeles> a _int4range | b _tstzrange
Los Angeles> {"[1,3)",empty} | {"[\\"2026-01-01 00:00:00-08\\",\\"2026-01-02 00:00:00-08\\")",NULL}
fails 22P02: SELECT ''::int4range
fails 22P02: SELECT '1,5'::int4range
fails 22P02: SELECT '[1,5'::int4range
fails 22P02: SELECT '[1]'::int4range
fails 22P02: SELECT '[1,2,3]'::int4range
fails 22P02: SELECT '[1,5) x'::int4range
fails 22P02: SELECT '[a,5)'::int4range
fails 22P02: SELECT '[1.5,5)'::int4range
fails 22P02: SELECT '["",5)'::numrange
fails 22000: SELECT '[5,1)'::int4range
fails 22003: SELECT '[1,2147483647]'::int4range
fails 22003: SELECT '[1,9223372036854775807]'::int8range
fails 22007: SELECT '[soon,)'::daterange
fails 22008: SELECT '[2026-02-30,)'::tstzrange
-- Constructors and bounds
SELECT int4range(1, 5), int4range(1, 5, '(]'), int8range(NULL, 5000000000, '[]'), int4range(NULL, NULL), int4range(3, 3), numrange(1.10, 2), numrange('1.0', NULL, '()')
> int4range int4range/OTHER | int4range int4range/OTHER | int8range int8range/OTHER | int4range int4range/OTHER | int4range int4range/OTHER | numrange numrange/OTHER | numrange numrange/OTHER
> [1,5) => PGobject [1,5) | [2,6) => PGobject [2,6) | (,5000000001) => PGobject (,5000000001) | (,) => PGobject (,) | empty => PGobject empty | [1.10,2) => PGobject [1.10,2) | (1.0,) => PGobject (1.0,)
SELECT daterange('2026-01-01', '2026-01-31', '[]'), tsrange(DATE '2026-01-01', 'infinity'), tstzrange('2026-01-01 10:00', TIMESTAMP '2026-06-01 10:00'), tstzrange(DATE '2026-03-01', NULL)
> daterange daterange/OTHER | tsrange tsrange/OTHER | tstzrange tstzrange/OTHER | tstzrange tstzrange/OTHER
> [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2026-01-01 00:00:00",infinity) => PGobject ["2026-01-01 00:00:00",infinity) | ["2026-01-01 10:00:00+00","2026-06-01 10:00:00+00") => PGobject ["2026-01-01 10:00:00+00","2026-06-01 10:00:00+00") | ["2026-03-01 00:00:00+00",) => PGobject ["2026-03-01 00:00:00+00",)
Berlin> daterange daterange/OTHER | tsrange tsrange/OTHER | tstzrange tstzrange/OTHER | tstzrange tstzrange/OTHER
Berlin> [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2026-01-01 00:00:00",infinity) => PGobject ["2026-01-01 00:00:00",infinity) | ["2026-01-01 10:00:00+01","2026-06-01 10:00:00+02") => PGobject ["2026-01-01 10:00:00+01","2026-06-01 10:00:00+02") | ["2026-03-01 00:00:00+01",) => PGobject ["2026-03-01 00:00:00+01",)
Los Angeles> daterange daterange/OTHER | tsrange tsrange/OTHER | tstzrange tstzrange/OTHER | tstzrange tstzrange/OTHER
Los Angeles> [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2026-01-01 00:00:00",infinity) => PGobject ["2026-01-01 00:00:00",infinity) | ["2026-01-01 10:00:00-08","2026-06-01 10:00:00-07") => PGobject ["2026-01-01 10:00:00-08","2026-06-01 10:00:00-07") | ["2026-03-01 00:00:00-08",) => PGobject ["2026-03-01 00:00:00-08",)
fails 22000: SELECT int4range(5, 1)
fails 22000: SELECT int4range(1, 5, NULL)
fails 42601: SELECT int4range(1, 5, '[[')
fails 42883: SELECT int4range(1.5, 5)
fails 42883: SELECT daterange(1, 5)
SELECT lower(r), upper(r), isempty(r), lower_inc(r), upper_inc(r), lower_inf(r), upper_inf(r) FROM (VALUES (1, '(1.5,2]'::numrange), (2, 'empty'), (3, '(,)'), (4, '[-7,)'), (5, NULL)) v (n, r) ORDER BY n
> lower numeric | upper numeric | isempty bool | lower_inc bool | upper_inc bool | lower_inf bool | upper_inf bool
> 1.5 | 2 | f | f | t | f | f
> NULL | NULL | t | f | f | f | f
> NULL | NULL | f | f | f | t | t
> -7 | NULL | f | t | f | f | t
> NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT upper(daterange('2026-01-01', '2026-01-31', '[]')) - 1 AS a, lower('[2026-01-01 10:00:00.5,)'::tsrange) AS b, upper('(,2026-07-01 10:00)'::tstzrange) AS c, upper_inf('[2026-01-01,infinity)'::daterange) AS d, lower('ABC') AS e
> a date | b timestamp | c timestamptz | d bool | e text
> 2026-01-31 | 2026-01-01 10:00:00.5 | 2026-07-01 10:00:00+00 | f | abc
Berlin> a date | b timestamp | c timestamptz | d bool | e text
Berlin> 2026-01-31 | 2026-01-01 10:00:00.5 | 2026-07-01 10:00:00+02 | f | abc
Los Angeles> a date | b timestamp | c timestamptz | d bool | e text
Los Angeles> 2026-01-31 | 2026-01-01 10:00:00.5 | 2026-07-01 10:00:00-07 | f | abc
-- Operators, on all pairs
CREATE TABLE span (id INT PRIMARY KEY, r NUMRANGE)
INSERT INTO span VALUES (1, 'empty'), (2, '(,)'), (3, '(,2)'), (4, '[2,3]'), (5, '(3,10)'), (6, '[-10.5,-1]'), (7, '[-10,2.5)'), (8, '[3,)'), (9, '[2.0,3.00]'), (10, '[0,0]'), (11, NULL)
> 11 changed
SELECT a.id, string_agg(concat((a.r @> b.r)::int, (a.r <@ b.r)::int, (a.r && b.r)::int, (a.r << b.r)::int, (a.r >> b.r)::int, (a.r &< b.r)::int, (a.r &> b.r)::int, (a.r -|- b.r)::int, (a.r < b.r)::int, (a.r = b.r)::int), ' ' ORDER BY b.id) AS tests FROM span a, span b GROUP BY a.id ORDER BY a.id
> id int4 | tests text
> 1 | '1100000001 0100000010 0100000010 0100000010 0100000010 0100000010 0100000010 0100000010 0100000010 0100000010 '
> 2 | '1000000000 1110011001 1010001000 1010000010 1010000010 1010000010 1010000010 1010010010 1010000010 1010000010 '
> 3 | '1000000000 0110011010 1110011001 0001010110 0001010010 1010000010 0010010010 0001010010 0001010110 1010000010 '
> 4 | '1000000000 0110011000 0000101100 1110011001 0001010110 0000101000 0010001000 0010010010 1110011001 0000101000 '
> 5 | '1000000000 0110011000 0000101000 0000101100 1110011001 0000101000 0000101000 0110011000 0000101100 0000101000 '
> 6 | '1000000000 0110011000 0110011000 0001010010 0001010010 1110011001 0010010010 0001010010 0001010010 0001010010 '
> 7 | '1000000000 0110011000 0010001000 0010010010 0001010010 0010001000 1110011001 0001010010 0010010010 1010000010 '
> 8 | '1000000000 0110011000 0000101000 0010001000 1010000010 0000101000 0000101000 1110011001 0010001000 0000101000 '
> 9 | '1000000000 0110011000 0000101100 1110011001 0001010110 0000101000 0010001000 0010010010 1110011001 0000101000 '
> 10 | '1000000000 0110011000 0110011000 0001010010 0001010010 0000101000 0110011000 0001010010 0001010010 1110011001 '
> 11 | '          '
SELECT a.id, string_agg((a.r * b.r)::text || range_merge(a.r, b.r)::text, ' ' ORDER BY b.id) AS results FROM span a, span b WHERE a.id <> 9 AND b.id <> 9 GROUP BY a.id ORDER BY a.id
> id int4 | results text
> 1 | emptyempty empty(,) empty(,2) empty[2,3] empty(3,10) empty[-10.5,-1] empty[-10,2.5) empty[3,) empty[0,0]
> 2 | empty(,) (,)(,) (,2)(,) [2,3](,) (3,10)(,) [-10.5,-1](,) [-10,2.5)(,) [3,)(,) [0,0](,)
> 3 | empty(,2) (,2)(,) (,2)(,2) empty(,3] empty(,10) [-10.5,-1](,2) [-10,2)(,2.5) empty(,) [0,0](,2)
> 4 | empty[2,3] [2,3](,) empty(,3] [2,3][2,3] empty[2,10) empty[-10.5,3] [2,2.5)[-10,3] [3,3][2,) empty[0,3]
> 5 | empty(3,10) (3,10)(,) empty(,10) empty[2,10) (3,10)(3,10) empty[-10.5,10) empty[-10,10) (3,10)[3,) empty[0,10)
> 6 | empty[-10.5,-1] [-10.5,-1](,) [-10.5,-1](,2) empty[-10.5,3] empty[-10.5,10) [-10.5,-1][-10.5,-1] [-10,-1][-10.5,2.5) empty[-10.5,) empty[-10.5,0]
> 7 | empty[-10,2.5) [-10,2.5)(,) [-10,2)(,2.5) [2,2.5)[-10,3] empty[-10,10) [-10,-1][-10.5,2.5) [-10,2.5)[-10,2.5) empty[-10,) [0,0][-10,2.5)
> 8 | empty[3,) [3,)(,) empty(,) [3,3][2,) (3,10)[3,) empty[-10.5,) empty[-10,) [3,)[3,) empty[0,)
> 10 | empty[0,0] [0,0](,) [0,0](,2) empty[0,3] empty[0,10) empty[-10.5,0] [0,0][-10,2.5) empty[0,) [0,0][0,0]
> 11 | NULL
SELECT id FROM span ORDER BY r, id
> id int4
> 1
> 3
> 2
> 6
> 7
> 10
> 4
> 9
> 8
> 5
> 11
SELECT count(DISTINCT r) FROM span
> count int8
> 9
SELECT id FROM span WHERE r @> 2.5 AND 3.0 <@ r ORDER BY id
> id int4
> 2
> 4
> 9
SELECT int4range(1, 5) + '[5,9)' AS a, int4range(1, 5) + 'empty' AS b, int4range(1, 9) - int4range(5, 20) AS c, numrange(1, 9) - '[0,2]' AS d, int4range(1, 3) - '[7,8)' AS e, int4range(2, 3) - '(,)' AS f
> a int4range/OTHER | b int4range/OTHER | c int4range/OTHER | d numrange/OTHER | e int4range/OTHER | f int4range/OTHER
> [1,9) => PGobject [1,9) | [1,5) => PGobject [1,5) | [1,5) => PGobject [1,5) | (2,9) => PGobject (2,9) | [1,3) => PGobject [1,3) | empty => PGobject empty
SELECT least(int4range(10, 20), int4range(9, 30), NULL), greatest(int4range(10, 20), '[9,30)')
> least int4range/OTHER | greatest int4range/OTHER
> [9,30) => PGobject [9,30) | [10,20) => PGobject [10,20)
fails 22000: SELECT int4range(1, 3) + int4range(4, 5)
fails 22000: SELECT int4range(1, 9) - int4range(4, 5)
fails 42883: SELECT min(r) FROM span
fails 42883: SELECT int4range(1, 2) = int8range(1, 2)
fails 42883: SELECT int4range(1, 2) + 1
-- Columns
CREATE TABLE price (id INT PRIMARY KEY, amount NUMERIC(6,2), sizes INT4RANGE UNIQUE, band NUMRANGE UNIQUE, days DATERANGE CHECK (NOT isempty(days)), valid TSTZRANGE NOT NULL DEFAULT tstzrange(now(), NULL))
INSERT INTO price VALUES (1, 1.5, '[1,9]', '[1,2)', '[2026-01-01,2026-01-31]', '[2020-01-01,2021-01-01)')
> 1 changed
INSERT INTO price (id, sizes, days) VALUES (2, int4range(10, 20), daterange('2026-03-01', NULL))
> 1 changed
INSERT INTO price (id, sizes, valid) VALUES (3, ?::int4range, ?::tstzrange)
? text [9,9]
? text [2019-06-01 12:00,2019-06-02 12:00Z]
> 1 changed
fails 23505: INSERT INTO price (id, sizes) VALUES (4, '(0,10)')
fails 23505: INSERT INTO price (id, band) VALUES (4, '[1.0,2.0)')
fails 23514: INSERT INTO price (id, days) VALUES (4, 'empty')
fails 22P02: INSERT INTO price (id, days) VALUES (4, 'soon')
fails 42804: INSERT INTO price (id, sizes) VALUES (4, 5)
SELECT id, sizes, days, valid, numrange(amount, NULL) FROM price WHERE id <> 2 ORDER BY sizes DESC
> id int4 | sizes int4range/OTHER | days daterange/OTHER | valid tstzrange/OTHER | numrange numrange/OTHER
> 3 | [9,10) => PGobject [9,10) | NULL | ["2019-06-01 12:00:00+00","2019-06-02 12:00:00+00"] => PGobject ["2019-06-01 12:00:00+00","2019-06-02 12:00:00+00"] | (,) => PGobject (,)
> 1 | [1,10) => PGobject [1,10) | [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2020-01-01 00:00:00+00","2021-01-01 00:00:00+00") => PGobject ["2020-01-01 00:00:00+00","2021-01-01 00:00:00+00") | [1.50,) => PGobject [1.50,)
Berlin> id int4 | sizes int4range/OTHER | days daterange/OTHER | valid tstzrange/OTHER | numrange numrange/OTHER
Berlin> 3 | [9,10) => PGobject [9,10) | NULL | ["2019-06-01 12:00:00+02","2019-06-02 14:00:00+02"] => PGobject ["2019-06-01 12:00:00+02","2019-06-02 14:00:00+02"] | (,) => PGobject (,)
Berlin> 1 | [1,10) => PGobject [1,10) | [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2020-01-01 00:00:00+01","2021-01-01 00:00:00+01") => PGobject ["2020-01-01 00:00:00+01","2021-01-01 00:00:00+01") | [1.50,) => PGobject [1.50,)
Los Angeles> id int4 | sizes int4range/OTHER | days daterange/OTHER | valid tstzrange/OTHER | numrange numrange/OTHER
Los Angeles> 3 | [9,10) => PGobject [9,10) | NULL | ["2019-06-01 12:00:00-07","2019-06-02 05:00:00-07"] => PGobject ["2019-06-01 12:00:00-07","2019-06-02 05:00:00-07"] | (,) => PGobject (,)
Los Angeles> 1 | [1,10) => PGobject [1,10) | [2026-01-01,2026-02-01) => PGobject [2026-01-01,2026-02-01) | ["2020-01-01 00:00:00-08","2021-01-01 00:00:00-08") => PGobject ["2020-01-01 00:00:00-08","2021-01-01 00:00:00-08") | [1.50,) => PGobject [1.50,)
SELECT id FROM price WHERE valid @> now()
> id int4
> 2
SELECT id FROM price WHERE valid @> TIMESTAMPTZ '2020-12-31 23:30Z'
> id int4
> 1
Berlin> id int4
SELECT id FROM price WHERE days @> ? AND sizes @> ?
? date 2026-01-31
? integer 9
> id int4
> 1
SELECT id FROM price WHERE days && daterange(?, ?, '[]') ORDER BY id
? date 2026-01-31
? date 2026-03-01
> id int4
> 1
> 2
SELECT id FROM price WHERE sizes IN ('[1,9]', '(8,10)') ORDER BY id
> id int4
> 1
> 3
UPDATE price SET valid = tstzrange(lower(valid), '2020-06-01') WHERE id = 1 RETURNING valid, upper(valid) - lower(valid) AS length
> valid tstzrange/OTHER | length interval
> ["2020-01-01 00:00:00+00","2020-06-01 00:00:00+00") => PGobject ["2020-01-01 00:00:00+00","2020-06-01 00:00:00+00") | 152 days
Berlin> valid tstzrange/OTHER | length interval
Berlin> ["2020-01-01 00:00:00+01","2020-06-01 00:00:00+02") => PGobject ["2020-01-01 00:00:00+01","2020-06-01 00:00:00+02") | 151 days 23:00:00
Los Angeles> valid tstzrange/OTHER | length interval
Los Angeles> ["2020-01-01 00:00:00-08","2020-06-01 00:00:00-07") => PGobject ["2020-01-01 00:00:00-08","2020-06-01 00:00:00-07") | 151 days 23:00:00
CREATE VIEW season AS SELECT id, days * '[2026-01-15,2026-04-01)' AS days, valid && '[2020-05-31 23:30,2020-06-02)' AS late FROM price
SELECT id, upper(days), late FROM season ORDER BY days, id
> id int4 | upper date | late bool
> 1 | 2026-02-01 | t
> 2 | 2026-04-01 | f
> 3 | NULL | f
CREATE TABLE imported (id INT PRIMARY KEY, r TEXT)
INSERT INTO imported VALUES (1, '[1,2]')
> 1 changed
ALTER TABLE imported ALTER r TYPE INT4RANGE USING r::int4range
SELECT r FROM imported
> r int4range/OTHER
> [1,3) => PGobject [1,3)
SELECT data_type::text, udt_name::text FROM information_schema.columns WHERE table_name = 'price' AND column_name = 'valid'
> data_type text | udt_name text
> tstzrange | tstzrange
CREATE TABLE wide (low NUMERIC, high NUMERIC(40,10))
INSERT INTO wide VALUES (0.12345678901234567890123, 123456789012345678901234.0123456789)
> 1 changed
SELECT numrange(low, high), numrange(low, high) @> low AS has_low, numrange(low, high) @> high AS has_high, numrange(0, 1 / 3.0) AS third FROM wide
> numrange numrange/OTHER | has_low bool | has_high bool | third numrange/OTHER
> [0.12345678901234567890123,123456789012345678901234.0123456789) => PGobject [0.12345678901234567890123,123456789012345678901234.0123456789) | t | f | [0,0.33333333333333333333) => PGobject [0,0.33333333333333333333)

-- The bounds of a range keep all their digits.
CREATE TABLE tier (id INT PRIMARY KEY, band NUMRANGE CHECK (lower(band) < 2))

CREATE INDEX ON tier (lower(band))

INSERT INTO tier VALUES (1, '[1.00000000000000000001,100000000000000000000.5)'), (2, '[1,2)'), (3, '[-1.00000000000000000001,)')
> 3 changed

SELECT id, lower(band), upper(band), lower(band) < 1 AS low FROM tier ORDER BY lower(band)
> id int4 | lower numeric | upper numeric | low bool
> 3 | -1.00000000000000000001 | NULL | t
> 2 | 1 | 2 | f
> 1 | 1.00000000000000000001 | 100000000000000000000.5 | f

SELECT min(lower(band)), sum(upper(band) - lower(band)) FROM tier WHERE lower(band) <> 1
> min numeric | sum numeric
> -1.00000000000000000001 | 99999999999999999999.49999999999999999999
