CREATE TABLE reading (id INT PRIMARY KEY, doc JSONB, amount NUMERIC(14,2), parts INT, seen TIMESTAMPTZ)
INSERT INTO reading VALUES (1, '{"n": 32768}', 999999999999.99, 7, '2026-01-31 23:30:00+00'), (2, '{"n": 2.5}', 0.05, 2, '2026-03-29 01:00:00+00'), (3, '{"n": [1]}', 1.00, 0, NULL), (4, '{"n": 99999999999999999999}', -0.05, 2, '2026-07-01 02:00:00+00')
> 4 changed
SELECT (doc ->> 'n')::int AS n FROM reading WHERE id = 1
> n int4
> 32768
SELECT (doc ->> 'n')::numeric = 2.5 AS is_equal FROM reading WHERE id = 2
> is_equal bool
> t
fails 22003: SELECT (doc ->> 'n')::smallint FROM reading WHERE id = 1
fails 22P02: SELECT (doc ->> 'n')::int FROM reading WHERE id = 3
fails 22003: SELECT (doc ->> 'n')::bigint FROM reading WHERE id = 4
fails 22P02: SELECT (doc ->> 'n')::boolean FROM reading WHERE id = 1
SELECT id, round(amount / parts, 2) AS part, round(amount / 7.001, 3) AS other FROM reading WHERE id <> 3 ORDER BY id
> id int4 | part numeric | other numeric
> 1 | 142857142857.14 | 142836737608.912
> 2 | 0.03 | 0.007
> 4 | -0.03 | -0.007
fails 22012: SELECT round(amount / parts, 2) FROM reading WHERE id = 3
fails 22012: SELECT sum(round(amount / parts, 2)) FROM reading
SELECT sum(round(amount / 1.19, 2)) AS net FROM reading
> net numeric
> 840336134454.61
SELECT id, to_char(seen, 'DD.MM.YYYY HH24:MI') AS shown, extract(HOUR FROM seen) AS h, date(seen) AS d FROM reading ORDER BY id
> id int4 | shown text | h numeric | d date
> 1 | 31.01.2026 23:30 | 23 | 2026-01-31
> 2 | 29.03.2026 01:00 | 1 | 2026-03-29
> 3 | NULL | NULL | NULL
> 4 | 01.07.2026 02:00 | 2 | 2026-07-01
Berlin> id int4 | shown text | h numeric | d date
Berlin> 1 | 01.02.2026 00:30 | 0 | 2026-02-01
Berlin> 2 | 29.03.2026 03:00 | 3 | 2026-03-29
Berlin> 3 | NULL | NULL | NULL
Berlin> 4 | 01.07.2026 04:00 | 4 | 2026-07-01
Los Angeles> id int4 | shown text | h numeric | d date
Los Angeles> 1 | 31.01.2026 15:30 | 15 | 2026-01-31
Los Angeles> 2 | 28.03.2026 18:00 | 18 | 2026-03-28
Los Angeles> 3 | NULL | NULL | NULL
Los Angeles> 4 | 30.06.2026 19:00 | 19 | 2026-06-30
CREATE TABLE member (mail TEXT, doc JSONB, visits INT)
CREATE UNIQUE INDEX ON member (lower(mail))
CREATE UNIQUE INDEX ON member ((doc -> 'a' ->> 'b'))
INSERT INTO member VALUES ('Ann', '{"a": {"b": "x"}}', 1)
> 1 changed
INSERT INTO member VALUES ('ANN', NULL, 2) ON CONFLICT (lower(mail)) DO UPDATE SET visits = 2, mail = upper(member.mail)
> 1 changed
INSERT INTO member VALUES ('Bob', '{"a": {"b": "x"}}', 3) ON CONFLICT ((doc -> 'a' ->> 'b')) DO NOTHING
> 0 changed
CREATE TABLE summary AS SELECT upper(mail) AS mail, doc #>> '{a,b}' AS b, doc @> '{"a": {}}' AS has_a, round(visits / 3.0, 2) AS third FROM member
SELECT * FROM summary
> mail text | b text | has_a bool | third numeric
> ANN | x | t | 0.67
