CREATE TABLE e (id INT PRIMARY KEY, n INT, p DECIMAL(6,2), w FLOAT, h CHAR(4), s TEXT)
INSERT INTO e VALUES (1, 1, 1.00, 1e308, 'ab', ''), (2, 1, 10.00, 1e308, '', 'Ölb')
> 2 changed
INSERT INTO e VALUES (3, 2, 0.50, 2, 'abcd', 'x '), (4, NULL, NULL, NULL, NULL, NULL)
> 2 changed

-- Grouping and subqueries
fails 42803: SELECT (SELECT e.p) FROM e GROUP BY n
fails 42803: SELECT n FROM e GROUP BY n HAVING EXISTS (SELECT 1 FROM e o WHERE o.id = e.id)
fails 42803: SELECT n FROM e GROUP BY n ORDER BY (SELECT max(o.p + e.p) FROM e o)
fails 42803: SELECT count(*), 1 IN (SELECT x FROM (SELECT e.n AS x) d) FROM e
fails 42803: SELECT id, (SELECT max(e.p)) FROM e
fails 42803: SELECT (SELECT e.p) FROM e GROUP BY (SELECT e.n)
unordered: SELECT (SELECT e.p) FROM e GROUP BY id
> p numeric
> 0.50
> 1.00
> 10.00
> NULL
unordered: SELECT (SELECT e.p) FROM e GROUP BY 1
> p numeric
> 0.50
> 1.00
> 10.00
> NULL
unordered: SELECT (SELECT max(p) FROM e o WHERE o.n = e.n), (SELECT sum(e.p)) FROM e GROUP BY n
> max numeric | sum numeric
> 0.50 | 0.50
> 10.00 | 11.00
> NULL | NULL
unordered: SELECT (SELECT o.p + max(e.p) FROM e o WHERE o.id = 1) FROM e GROUP BY n
> ?column? numeric
> 1.50
> 11.00
> NULL
fails 42803: SELECT * FROM e a, e b GROUP BY a.id
fails 42803: SELECT * FROM (SELECT n, id AS n FROM e) d GROUP BY 1
unordered: SELECT * FROM (SELECT n FROM e) a, (SELECT n FROM e) b GROUP BY a.n, 2
> n int4 | n int4
> 1 | 1
> 1 | 2
> 1 | NULL
> 2 | 1
> 2 | 2
> 2 | NULL
> NULL | 1
> NULL | 2
> NULL | NULL
unordered: SELECT n, p, count(*) FROM e GROUP BY (n, p), s, (id::text, h) ORDER BY 1
> n int4 | p numeric | count int8
> 1 | 1.00 | 1
> 1 | 10.00 | 1
> 2 | 0.50 | 1
> NULL | NULL | 1
unordered: SELECT id, b.p FROM e a RIGHT JOIN e b USING (id) GROUP BY b.id
> id int4 | p numeric
> 1 | 1.00
> 2 | 10.00
> 3 | 0.50
> 4 | NULL
fails 42803: SELECT n FROM e a RIGHT JOIN e b USING (n) GROUP BY a.n
fails 42803: SELECT n FROM e a FULL JOIN e b USING (n) GROUP BY a.n
unordered: SELECT n, count(*) FROM e a FULL JOIN e b USING (n) GROUP BY n
> n int4 | count int8
> 1 | 4
> 2 | 1
> NULL | 2
refused 21000: SELECT (SELECT id AS k FROM e WHERE id = k)
refused 21000: SELECT (SELECT id FROM e WHERE id = rowid)

-- Texts
refused 0AL01: SELECT substr(s, -2) FROM e
refused 22023: SELECT substr(s, 1, -n) FROM e
refused 22023: SELECT substring(s FROM 2 FOR -1) FROM e
unordered: SELECT substring(s FROM -1 FOR n::int + 3)::text, substring(s FROM 1 FOR n) FROM e
> substring text | substring text
> '' | ''
> 'x ' | 'x '
> NULL | NULL
> Öl | Ö
CREATE SEQUENCE ticket
CREATE TABLE label (s TEXT)
INSERT INTO label VALUES (right('000' || nextval('ticket'), 3)) RETURNING s
> s text
> 001
INSERT INTO label VALUES (right('000' || nextval('ticket'), 3)) RETURNING s
> s text
> 002
SELECT substring('a2c', '2')
> substring text
> 2
unordered: SELECT substr(s, 0, 2), right(s, n), right(s, 9), right(s, -1), {fn right(s, 2)} FROM e
> substr text | right text | right text | right text | substring text
> '' | '' | '' | '' | ''
> NULL | NULL | NULL | NULL | NULL
> x | 'x ' | 'x ' | ' ' | 'x '
> Ö | b | Ölb | lb | lb
unordered: SELECT ascii(s), repeat('a', n), lpad(s, 2), rpad(s, 5, ''), strpos(s, '') FROM e
> ascii int4 | repeat text | lpad text | rpad text | strpos int4
> 0 | a | '  ' | '' | 1
> 120 | aa | 'x ' | 'x ' | 1
> 214 | a | Öl | Ölb | 1
> NULL | NULL | NULL | NULL | NULL
unordered: SELECT reverse(s), replace(s, '', 'x'), ltrim(s, 'lÖ'), rtrim(s), unistr('\00d6') FROM e
> reverse text | replace text | ltrim text | rtrim text | unistr text
> ' x' | 'x ' | 'x ' | x | Ö
> '' | '' | '' | '' | Ö
> NULL | NULL | NULL | NULL | Ö
> blÖ | Ölb | b | Ölb | Ö
unordered: SELECT concat_ws(',', s, s, p), concat(s), concat_ws(h, 'a', h) FROM e
> concat_ws text | concat text | concat_ws text
> '' | '' | NULL
> ,,1.00 | '' | 'aabab  '
> x ,x ,0.50 | 'x ' | aabcdabcd
> Ölb,Ölb,10.00 | Ölb | 'a    '
SELECT string_agg(s, ',' ORDER BY id), string_agg(h, NULL ORDER BY id) FROM e
> string_agg text | string_agg text
> ',Ölb,x ' | ababcd
unordered: SELECT string_agg(s, ',') OVER (ORDER BY id ROWS 1 PRECEDING) FROM e
> string_agg text
> ''
> 'x '
> 'Ölb,x '
> ,Ölb
unordered: SELECT format('%s%%|%s|%s', p, h, n = 1), format('%s', s) FROM e
> format text | format text
> %\|\| | ''
> 0.50%\|abcd\|f | 'x '
> 1.00%\|ab  \|t | ''
> 10.00%\|    \|t | Ölb
unordered: SELECT format('%L', s) FROM e
> format text
> ''''
> ''x ''
> ''Ölb''
> 'NULL'
fails 22023: SELECT format('%s %s', s) FROM e
refused 0AL01: SELECT like(s, '%') FROM e
refused 42804: SELECT length(p) FROM e
unordered: SELECT h LIKE 'ab', h LIKE 'ab__', h LIKE 'a%', h ILIKE '%B', 'ab' LIKE h FROM e
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | ?column? bool
> NULL | NULL | NULL | NULL | NULL
> f | f | f | f | f
> f | t | t | f | f
> f | t | t | f | t
unordered: SELECT concat(h, '.'), h || '.', octet_length(h), length(h), reverse(' '::char(1)) FROM e
> concat text | ?column? text | octet_length int4 | length int4 | reverse text
> '    .' | . | 4 | 0 | ''
> . | NULL | NULL | NULL | ''
> ab  . | ab. | 4 | 2 | ''
> abcd. | abcd. | 4 | 4 | ''
unordered: SELECT h, s::char(5), coalesce(h, 'none'), nullif(h, 'x'), upper(h), (SELECT h) FROM e
> h bpchar | s bpchar | coalesce bpchar | nullif bpchar | upper text | h bpchar
> '    ' | 'Ölb  ' | '    ' | '    ' | '' | '    '
> 'ab  ' | '     ' | 'ab  ' | 'ab  ' | AB | 'ab  '
> NULL | NULL | none | NULL | NULL | NULL
> abcd | 'x    ' | abcd | abcd | ABCD | abcd
unordered: SELECT * FROM (SELECT s FROM e UNION SELECT h FROM e) d
> s text
> ''
> 'x '
> NULL
> ab
> abcd
> Ölb
unordered: SELECT h FROM e WHERE id = 3 UNION SELECT 'x'
> h bpchar
> abcd
> x
refused 0AL01: SELECT concat(coalesce(h, 'x'), '.') FROM e

-- Decimals
unordered: SELECT (p / 4)::text FROM e
> text text
> 0.12500000000000000000
> 0.25000000000000000000
> 2.5000000000000000
> NULL
refused 0AL01: SELECT sum(coalesce(p, 0) * 2) || '' FROM e
unordered: SELECT round(p / 4, 3)::text, coalesce(p, 0.00)::text, round(coalesce(p, 0), 2) || '' FROM e
> round text | coalesce text | ?column? text
> 0.125 | 0.50 | 0.50
> 0.250 | 1.00 | 1.00
> 2.500 | 10.00 | 10.00
> NULL | 0.00 | 0.00
unordered: SELECT CASE WHEN n = 1 THEN p / 3 ELSE 0 END * 3 - p, coalesce(p / 7, 0) - 0.142857 FROM e
> ?column? numeric | ?column? numeric
> -0.00000000000000000001 | 0.00000014285714285714
> -0.0000000000000001 | 1.2857144285714286
> -0.50 | -0.07142842857142857143
> NULL | -0.142857
unordered: SELECT round(x * 7, 2) FROM (SELECT p / 7 AS x FROM e) d
> round numeric
> 0.50
> 1.00
> 10.00
> NULL
unordered: SELECT abs(-p), ceil(-p), floor(-p), round(-p), trunc(-p), sign(p), mod(-p, 3) FROM e
> abs numeric | ceil numeric | floor numeric | round numeric | trunc numeric | sign numeric | mod numeric
> 0.50 | 0 | -1 | -1 | 0 | 1 | -0.50
> 1.00 | -1 | -1 | -1 | -1 | 1 | -1.00
> 10.00 | -10 | -10 | -10 | -10 | 1 | -1.00
> NULL | NULL | NULL | NULL | NULL | NULL | NULL

-- Floating point
fails 22003: SELECT w * 10 FROM e
fails 22003: SELECT w / 0.1 FROM e
fails 22003: SELECT w * w - w * w FROM e
fails 22003: SELECT w + (SELECT w) FROM e
fails 22003: SELECT sum(w) FROM e
fails 22003: SELECT avg(w) FROM e
fails 22003: SELECT degrees(w) FROM e
unordered: SELECT (w - 1) * (w - -n) / 4, w - (w - 1), w * (SELECT 2) FROM e WHERE id > 2
> ?column? float8 | ?column? float8 | ?column? float8
> 1 | 1 | 4
> NULL | NULL | NULL
SELECT sin(1), cos(1), tan(1), cot(1), asin(1), acos(0), atan(1), atan2(1, 2), radians(1)
> sin float8 | cos float8 | tan float8 | cot float8 | asin float8 | acos float8 | atan float8 | atan2 float8 | radians float8
> 0.8414709848078965 | 0.5403023058681398 | 1.5574077246549023 | 0.6420926159343306 | 1.5707963267948966 | 1.5707963267948966 | 0.7853981633974483 | 0.4636476090008061 | 0.017453292519943295
SELECT sinh(1), cosh(1), tanh(1), asinh(1), acosh(2), atanh(0.5), pi(), degrees(1)
> sinh float8 | cosh float8 | tanh float8 | asinh float8 | acosh float8 | atanh float8 | pi float8 | degrees float8
> 1.1752011936438014 | 1.5430806348152437 | 0.7615941559557649 | 0.881373587019543 | 1.3169578969248166 | 0.5493061443340548 | 3.141592653589793 | 57.29577951308232
SELECT exp(1), ln(2), log(100), log10(2), log(2, 8), power(0, 0), pow(2, -1), sqrt(2)
> exp float8 | ln float8 | log float8 | log10 float8 | log numeric | power float8 | pow float8 | sqrt float8
> 2.718281828459045 | 0.6931471805599453 | 2 | 0.3010299956639812 | 3.0000000000000000 | 1 | 0.5 | 1.4142135623730951
SELECT floor(random()), count(DISTINCT random()) FROM e
> floor float8 | count int8
> 0 | 4
refused 0AL01: SELECT abs(random())
refused 0AL01: SELECT random() % 10
refused 0AL01: SELECT random()::bigint

-- Aggregates and windows
unordered: SELECT variance(id), var_pop(id), stddev(id), corr(id, p), regr_slope(p, id) FROM e GROUP BY n
> variance numeric | var_pop numeric | stddev numeric | corr float8 | regr_slope float8
> 0.50000000000000000000 | 0.25000000000000000000 | 0.70710678118654752440 | 1 | 9
> NULL | 0 | NULL | NULL | NULL
> NULL | 0 | NULL | NULL | NULL
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY id) / 4 FROM e
> ?column? int4
> 0
refused 0AL01: SELECT percentile_disc(0.1 + 0.2) WITHIN GROUP (ORDER BY id) FROM e
SELECT percentile_cont(0.25) WITHIN GROUP (ORDER BY id) FROM e
> percentile_cont float8
> 1.75
unordered: SELECT lag(p, n) OVER o, lead(p, 2, 0) OVER o, ntile(3) OVER o FROM e WINDOW o AS (ORDER BY id)
> lag numeric | lead numeric | ntile int4
> 1.00 | 0 | 2
> 1.00 | NULL | 1
> NULL | 0 | 3
> NULL | 0.50 | 1
unordered: SELECT percent_rank() OVER o, cume_dist() OVER o FROM e WINDOW o AS (ORDER BY n)
> percent_rank float8 | cume_dist float8
> 0 | 0.5
> 0 | 0.5
> 0.6666666666666666 | 0.75
> 1 | 1
refused 22003: SELECT lag(p, -2) OVER (ORDER BY id) FROM e

-- Operators
unordered: SELECT n << 3, -8 >> n, n::bigint << 63, n & 3 | 4, ~n FROM e
> ?column? int4 | ?column? int4 | ?column? int8 | ?column? int4 | ?column? int4
> 16 | -2 | 0 | 6 | -3
> 8 | -4 | -9223372036854775808 | 5 | -2
> 8 | -4 | -9223372036854775808 | 5 | -2
> NULL | NULL | NULL | NULL | NULL
refused 22003: SELECT n << 31 FROM e
refused 22003: SELECT n >> 32 FROM e
refused 22003: SELECT 1::bigint << (SELECT -1)
fails 42883: SELECT w & 1 FROM e
unordered: SELECT ~n + 1 FROM e
> ?column? int4
> -3
> -3
> -4
> NULL
SELECT false = true IN (true, false)
> ?column? bool
> f

-- Dates and JSON
SELECT date('2026-02-28 10:00'), date(TIMESTAMP '2026-02-28 23:59:59.9999')
> date date | date date
> 2026-02-28 | 2026-02-28
refused 22007: SELECT date('2026-02-30')
fails 22007: SELECT date((SELECT 'soon'))
SELECT json_array_length('[]'), json_array_length('[1,[2]]'), json_array_length(NULL)
> json_array_length int4 | json_array_length int4 | json_array_length int4
> 0 | 2 | NULL
refused 22003: SELECT json_array_length('{}')
refused 0AL01: SELECT json_object('{a}', '{b}')

-- Views keep these rules.
CREATE VIEW ev AS SELECT (SELECT sum(e.p)) AS x, coalesce(max(p), 0) * 2 AS y FROM e GROUP BY n
unordered: SELECT x, y FROM ev
> x numeric | y numeric
> 0.50 | 1.00
> 11.00 | 20.00
> NULL | 0
refused 0AL01: SELECT y::text FROM ev

-- Other names of CHAR(n)
CREATE TABLE padded (a bpchar(3), b NATIONAL CHAR(3), c NATIONAL CHARACTER(3))
INSERT INTO padded VALUES ('a', 'b ', 'c')
> 1 changed
SELECT a, b, c, length(b) FROM padded WHERE a = 'a ' AND b = 'b'
> a bpchar | b bpchar | c bpchar | length int4
> 'a  ' | 'b  ' | 'c  ' | 1

-- An UPDATE does not see its own changes
CREATE TABLE tally (id INT PRIMARY KEY, n INT, p DECIMAL(8,2))
INSERT INTO tally VALUES (1, 30, 1), (2, 20, 2), (3, 5, 3)
> 3 changed
CREATE VIEW tallies AS SELECT * FROM tally
unordered: UPDATE tally SET n = n + (SELECT sum(n) FROM tally x WHERE x.id <= tally.id) RETURNING *
> id int4 | n int4 | p numeric
> 1 | 60 | 1.00
> 2 | 70 | 2.00
> 3 | 60 | 3.00
unordered: UPDATE tally SET p = (SELECT sum(p) FROM tallies x WHERE x.id <= tally.id), n = n + 1 WHERE id > 0 RETURNING *
> id int4 | n int4 | p numeric
> 1 | 61 | 1.00
> 2 | 71 | 3.00
> 3 | 61 | 6.00
unordered: UPDATE tally SET (n, p) = (SELECT sum(n), sum(p) FROM tally x WHERE x.id <= tally.id) RETURNING *
> id int4 | n int4 | p numeric
> 1 | 61 | 1.00
> 2 | 132 | 4.00
> 3 | 193 | 10.00
unordered: WITH w AS (SELECT * FROM tally) UPDATE tally SET n = (SELECT sum(n) FROM w WHERE w.id <= tally.id) RETURNING *
> id int4 | n int4 | p numeric
> 1 | 61 | 1.00
> 2 | 193 | 4.00
> 3 | 386 | 10.00
UPDATE tally SET n = (SELECT max(n) FROM tally) WHERE id IN (SELECT id FROM tally ORDER BY id LIMIT 1 FOR UPDATE) RETURNING *
> id int4 | n int4 | p numeric
> 1 | 386 | 1.00
unordered: UPDATE tally SET n = CASE WHEN n >= ALL (SELECT n FROM tally) THEN 0 ELSE n END RETURNING *
> id int4 | n int4 | p numeric
> 1 | 0 | 1.00
> 2 | 193 | 4.00
> 3 | 0 | 10.00

-- Keywords in grouping keys
unordered: SELECT extract(year FROM d) FROM (SELECT DATE '2024-01-31' AS d) x GROUP BY ROLLUP (EXTRACT(YEAR FROM d))
> extract numeric
> 2024
> NULL

-- Window frames that begin empty
unordered: SELECT id, sum(id / 4.0) OVER (ORDER BY id ROWS BETWEEN 2 PRECEDING AND 1 PRECEDING) FROM e
> id int4 | sum numeric
> 1 | NULL
> 2 | 0.25000000000000000000
> 3 | 0.75000000000000000000
> 4 | 1.25000000000000000000
CREATE VIEW later AS SELECT id, sum(id / 4.0) FILTER (WHERE id > 2) OVER (ORDER BY id) AS s FROM e
unordered: SELECT id, s + 1 FROM later
> id int4 | ?column? numeric
> 1 | NULL
> 2 | NULL
> 3 | 1.75000000000000000000
> 4 | 2.75000000000000000000
unordered: SELECT id, sum(id / 4.0) OVER (ORDER BY id ROWS BETWEEN 1 PRECEDING AND 7 PRECEDING) FROM e
> id int4 | sum numeric
> 1 | NULL
> 2 | NULL
> 3 | NULL
> 4 | NULL

-- The order of a RANGE may come from a named window.
CREATE TABLE framed (n int, sold timestamp, price numeric(10,2))
INSERT INTO framed (n) VALUES (1), (2), (4)
> 3 changed
SELECT count(*) OVER (w RANGE 1 PRECEDING) AS c FROM framed WINDOW w AS (ORDER BY n) ORDER BY n
> c int8
> 1
> 2
> 1
refused 0AL01: SELECT count(*) OVER (ORDER BY price RANGE 1 PRECEDING) FROM framed
refused 0AL01: SELECT count(*) OVER (w RANGE 1 PRECEDING) FROM framed WINDOW w AS (ORDER BY sold)
refused 0AL01: SELECT count(*) OVER x FROM framed
  WINDOW w AS (ORDER BY price * price), v AS (w), x AS (v RANGE 1 PRECEDING)
