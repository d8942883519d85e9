-- How the type of a bound value decides a result.
CREATE TABLE item (id INTEGER PRIMARY KEY, a DECIMAL(10,2), n NUMERIC, i INTEGER,
  r DOUBLE PRECISION, s TEXT, c VARCHAR(1), f BOOLEAN, t TIMESTAMP, z TIMESTAMPTZ)
INSERT INTO item VALUES (1, 0.30, NULL, 5, 2, '1', '1', true, '2026-01-31 00:00', '2026-01-31 00:00Z')
> 1 changed
SELECT s || (?) FROM item
? decimal 1.50
> ?column? text
> 11.50
SELECT concat(?, s) FROM item
? boolean false
> concat text
> f1
SELECT format('%s', ?)
? boolean true
> format text
> t
SELECT CAST(? AS TEXT)
? double 0.00001
> text text
> 1e-05
SELECT CAST(? AS INTEGER)
? boolean true
> int4 int4
> 1
SELECT i / ? FROM item
? decimal 2
> ?column? numeric
> 2.5000000000000000
SELECT i / ? FROM item
? double 2
> ?column? float8
> 2.5
SELECT count(*) FROM item WHERE a - ? = 0.2
? decimal 0.1
> count int8
> 1
SELECT count(*) FROM item WHERE a - ? = 0.2
? double 0.1
> count int8
> 0
SELECT count(*) FROM item WHERE a + (- ?) = 0.2
? double 0.1
> count int8
> 0
SELECT count(*) FROM item WHERE a = ? AND f
? double 0.3
> count int8
> 1
SELECT floor(100 * ?)
? double 1.15
> floor float8
> 114
SELECT floor(100 * ?)
? decimal 1.15
> floor numeric
> 115
SELECT r * (1 - ?) FROM item
? double 0.25
> ?column? float8
> 1.5
SELECT sum(a * ?) FROM item
? double 0.5
> sum float8
> 0.15
SELECT round(i * CAST(? AS DOUBLE PRECISION)) FROM item
? double 0.5
> round float8
> 2
SELECT count(*) FROM item WHERE z = ?
? other 2026-01-31 02:00+02
> count int8
> 1
SELECT count(*) FROM item WHERE t = ?
? other 2026-01-31 00:00Z
> count int8
> 1
fails 22001: UPDATE item SET c = ? RETURNING c
? boolean true
fails 42804: UPDATE item SET i = ? RETURNING i
? boolean true
fails 42804: SELECT id FROM item WHERE i
fails 42883: SELECT id FROM item WHERE f = i
fails 42883: SELECT id FROM item WHERE f = 2
fails 42804: UPDATE item SET i = f RETURNING i
fails 42804: UPDATE item SET f = id RETURNING i

-- Lockstep refuses what it would answer otherwise than PostgreSQL.
refused 42804: UPDATE item SET s = ? RETURNING s
? float 0.1
refused 22003: UPDATE item SET r = ? RETURNING r || ''
? double NaN
refused 42804: SELECT id FROM item WHERE s = ?
? integer 1
refused 42804: SELECT id FROM item WHERE s = ?
? boolean true
refused 42804: SELECT i + ? FROM item
? boolean true
refused 42804: SELECT sum(f) FROM item

-- Assignments
UPDATE item SET s = ? RETURNING s
? decimal 1.50
> s text
> 1.50
UPDATE item SET s = ? RETURNING s
? decimal 2E+3
> s text
> 2000
UPDATE item SET s = ? RETURNING s
? boolean true
> s text
> true
UPDATE item SET s = ? RETURNING s
? double 1e20
> s text
> 1e+20
UPDATE item SET s = ? RETURNING s
? scaled 1.5
> s text
> 1.500
UPDATE item SET s = ? RETURNING s
? bit 1
> s text
> true
UPDATE item SET i = ? RETURNING i
? double 2.5
> i int4
> 2
UPDATE item SET i = ? RETURNING i
? decimal 2.5
> i int4
> 3
UPDATE item SET n = ? RETURNING n
? float 0.1
> n numeric
> 0.1
UPDATE item SET a = a * ? RETURNING a
? double 1.15
> a numeric
> 0.35
UPDATE item SET a = 0.30
> 1 changed
UPDATE item SET a = a - ? RETURNING a
? double 0.1
> a numeric
> 0.20
UPDATE item SET a = ? RETURNING a
? decimal 0.12499999999999999999
> a numeric
> 0.12

-- Each type of column takes, finds and returns a bound value.
CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy')
CREATE TABLE typed (id BIGINT PRIMARY KEY, name VARCHAR(9), price NUMERIC(8,2), paid BOOLEAN,
  due DATE, opens TIME, seen TIMESTAMP, sent TIMESTAMPTZ, token UUID, photo BYTEA, doc JSONB,
  tags TEXT[], sizes INTEGER[], m mood)
INSERT INTO typed VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
? bigint 5000000000
? text Äpfel
? decimal 19.9
? boolean true
? date 2024-02-29
? time 08:30
? timestamp 2024-02-29T10:00:00.12
? timestamptz 2024-03-01T00:30+01:00
? uuid a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
? bytes 00ff
? other {"b": [1, 2], "a": 1.5}
? texts a,b c
? integers 3,1
? other ok
> 1 changed
INSERT INTO typed (id, name, price, due, m) VALUES (?, ?, ?, ?, ?) RETURNING id, name, price, due, m
? integer 2
? null
? integer 7
? date 2024-01-31
? other happy
> id int8 | name varchar | price numeric | due date | m mood
> 2 | NULL | 7.00 | 2024-01-31 | happy
SELECT * FROM typed ORDER BY id
> id int8 | name varchar | price numeric | paid bool | due date | opens time | seen timestamp | sent timestamptz | token uuid | photo bytea | doc jsonb | tags _text | sizes _int4 | m mood
> 2 | NULL | 7.00 | NULL | 2024-01-31 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | happy
> 5000000000 | Äpfel | 19.90 | t | 2024-02-29 | 08:30:00 | 2024-02-29 10:00:00.12 | 2024-02-29 23:30:00+00 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | \\x00ff | {"a": 1.5, "b": [1, 2]} | {a,"b c"} | {3,1} | ok
Berlin> id int8 | name varchar | price numeric | paid bool | due date | opens time | seen timestamp | sent timestamptz | token uuid | photo bytea | doc jsonb | tags _text | sizes _int4 | m mood
Berlin> 2 | NULL | 7.00 | NULL | 2024-01-31 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | happy
Berlin> 5000000000 | Äpfel | 19.90 | t | 2024-02-29 | 08:30:00 | 2024-02-29 10:00:00.12 | 2024-03-01 00:30:00+01 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | \\x00ff | {"a": 1.5, "b": [1, 2]} | {a,"b c"} | {3,1} | ok
Los Angeles> id int8 | name varchar | price numeric | paid bool | due date | opens time | seen timestamp | sent timestamptz | token uuid | photo bytea | doc jsonb | tags _text | sizes _int4 | m mood
Los Angeles> 2 | NULL | 7.00 | NULL | 2024-01-31 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | happy
Los Angeles> 5000000000 | Äpfel | 19.90 | t | 2024-02-29 | 08:30:00 | 2024-02-29 10:00:00.12 | 2024-02-29 15:30:00-08 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11 | \\x00ff | {"a": 1.5, "b": [1, 2]} | {a,"b c"} | {3,1} | ok
SELECT id FROM typed WHERE token = ?
? uuid a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
> id int8
> 5000000000
SELECT id FROM typed WHERE photo = ? AND opens < ?
? bytes 00ff
? time 09:00
> id int8
> 5000000000
SELECT id FROM typed WHERE price IN (?, ?) ORDER BY id
? decimal 19.90
? integer 7
> id int8
> 2
> 5000000000
SELECT id FROM typed WHERE price BETWEEN ? AND ?
? decimal 19.895
? double 19.9
> id int8
> 5000000000
SELECT id FROM typed WHERE due = ?
? timestamp 2024-02-29T00:00
> id int8
> 5000000000
SELECT id FROM typed WHERE seen >= ? AND seen < ?
? date 2024-02-29
? date 2024-03-01
> id int8
> 5000000000
SELECT id FROM typed WHERE sent = ?
? timestamptz 2024-02-29T23:30Z
> id int8
> 5000000000
SELECT id FROM typed WHERE name LIKE ? OR name ILIKE ?
? text äp%
? text äP_el
> id int8
> 5000000000
SELECT id FROM typed WHERE name ~ ?
? text ^.p
> id int8
> 5000000000
SELECT id FROM typed WHERE name IS NOT DISTINCT FROM ?
? null
> id int8
> 2
SELECT id FROM typed WHERE m > ?
? other ok
> id int8
> 2
SELECT id FROM typed WHERE m = ?::mood
? text ok
> id int8
> 5000000000
fails 22P02: SELECT id FROM typed WHERE m = ?
? other none
SELECT id FROM typed WHERE id = ANY (?)
? integers 2,3
> id int8
> 2
SELECT id FROM typed WHERE ? = ANY (sizes) AND tags @> ?
? integer 3
? texts b c
> id int8
> 5000000000
SELECT id FROM typed WHERE doc @> ?::jsonb AND doc ?? ?
? text {"b": [2]}
? text a
> id int8
> 5000000000
SELECT id FROM typed ORDER BY id LIMIT ? OFFSET ?
? integer 1
? bigint 1
> id int8
> 5000000000
SELECT price * ? AS gross, price + ? AS more, round(price / ?, 2) AS share FROM typed ORDER BY id
? decimal 1.19
? integer 1
? integer 3
> gross numeric | more numeric | share numeric
> 8.3300 | 8.00 | 2.33
> 23.6810 | 20.90 | 6.63
SELECT coalesce(name, ?) AS name, nullif(price, ?) AS price FROM typed ORDER BY id
? text none
? integer 7
> name varchar | price numeric
> none | NULL
> Äpfel | 19.90
SELECT CASE WHEN paid THEN ? ELSE price END AS price FROM typed ORDER BY id
? decimal 0.50
> price numeric
> 7.00
> 0.50
SELECT due + ? AS later, seen + ? * INTERVAL '1 hour' AS moved FROM typed ORDER BY id
? integer 1
? integer 14
> later date | moved timestamp
> 2024-02-01 | NULL
> 2024-03-01 | 2024-03-01 00:00:00.12
SELECT upper(?) AS big, substr(name, ?, ?) AS part, name || ? AS joined FROM typed WHERE paid
? text ä
? integer 2
? integer 2
? text !
> big text | part text | joined text
> Ä | pf | Äpfel!
SELECT doc ->> ? AS a, doc -> 'b' -> ? AS b, tags[?] AS tag, array_append(sizes, ?) AS sizes FROM typed WHERE paid
? text a
? integer 1
? integer 2
? integer 9
> a text | b jsonb | tag text | sizes _int4
> 1.5 | 2 | b c | {3,1,9}
SELECT ?::int AS i, ?::numeric(5,2) AS n, ?::date AS d, ?::boolean AS b, ?::uuid AS u
? text 12
? text 1.005
? text 2024-02-29
? text yes
? text A0EEBC999C0B4EF8BB6D6BB9BD380A11
> i int4 | n numeric | d date | b bool | u uuid
> 12 | 1.01 | 2024-02-29 | t | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
SELECT ? AS i, ? AS n, ? AS s, ? AS x
? integer 1
? decimal 1.50
? text a
? double 0.5
> i int4 | n numeric | s varchar | x float8
> 1 | 1.50 | a | 0.5
SELECT n FROM generate_series(?, ?) AS n
? integer 2
? integer 4
> n int4
> 2
> 3
> 4
SELECT tag FROM unnest(?::text[]) AS tag ORDER BY tag
? texts b,a
> tag text
> a
> b
SELECT paid, sum(price * ?) AS total FROM typed GROUP BY ROLLUP (paid) ORDER BY total
? integer 2
> paid bool | total numeric
> NULL | 14.00
> t | 39.80
> NULL | 53.80
SELECT id, l.total FROM typed, LATERAL (SELECT price * ? AS total) AS l ORDER BY id
? decimal 0.5
> id int8 | total numeric
> 2 | 3.500
> 5000000000 | 9.950
INSERT INTO typed (id, price) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET price = typed.price + excluded.price * ? RETURNING price
? integer 2
? decimal 0.10
? integer 3
> price numeric
> 7.30
MERGE INTO typed USING (SELECT ? AS id, ? AS price) AS v ON typed.id = v.id WHEN MATCHED THEN UPDATE SET price = v.price
? integer 2
? decimal 1.005
> 1 changed
fails 22001: UPDATE typed SET name = ?
? text more than nine
fails 22003: UPDATE typed SET price = ?
? integer 1000000
CREATE FUNCTION gross(net numeric, rate numeric DEFAULT 0.19) RETURNS numeric RETURN round(net * (1 + rate), 2)
SELECT gross(?) AS gross
? decimal 10.5
> gross numeric
> 12.50
SELECT gross(price, ?) AS gross FROM typed ORDER BY id
? decimal 0.07
> gross numeric
> 1.08
> 21.29
CREATE PROCEDURE raise_price(key bigint, step numeric) LANGUAGE sql AS 'UPDATE typed SET price = price + step WHERE id = key'
CALL raise_price(?, ?)
? integer 2
? decimal 0.25
DELETE FROM typed WHERE due < ? RETURNING id, price
? date 2024-02-01
> id int8 | price numeric
> 2 | 1.26
