-- pg_typeof names the type of a value.
CREATE TYPE mood AS ENUM ('sad', 'ok')
CREATE DOMAIN amount AS numeric(6,2) CHECK (VALUE > 0)
CREATE TABLE item (id serial PRIMARY KEY, small smallint, qty int, big bigint, price numeric(6,2),
  ratio float8, stars real, name varchar(9), code char(2), note text, paid boolean, day date,
  opens time, noted timestamp(3), sold timestamptz, key uuid, doc jsonb, raw json, bytes bytea,
  span interval, ip inet, during daterange, m mood, cost amount, tags varchar[], rates float8[],
  moods mood[])
INSERT INTO item (qty) VALUES (1), (2)
> 2 changed
CREATE VIEW listed AS SELECT id, name, qty * price AS total, m FROM item

-- Columns.
SELECT DISTINCT pg_typeof(id)::text, pg_typeof(small)::text, pg_typeof(qty)::text,
  pg_typeof(big)::text, pg_typeof(price)::text, pg_typeof(ratio)::text,
  pg_typeof(stars)::text, pg_typeof(name)::text, pg_typeof(code)::text,
  pg_typeof(note)::text, pg_typeof(paid)::text, pg_typeof(day)::text,
  pg_typeof(opens)::text, pg_typeof(noted)::text, pg_typeof(sold)::text,
  pg_typeof(key)::text, pg_typeof(doc)::text, pg_typeof(raw)::text,
  pg_typeof(bytes)::text, pg_typeof(span)::text, pg_typeof(ip)::text,
  pg_typeof(during)::text, pg_typeof(m)::text, pg_typeof(cost)::text,
  pg_typeof(tags)::text, pg_typeof(rates)::text, pg_typeof(moods)::text FROM item
> pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text | pg_typeof text
> integer | smallint | integer | bigint | numeric | double precision | real | character varying | character | text | boolean | date | time without time zone | timestamp without time zone | timestamp with time zone | uuid | jsonb | json | bytea | interval | inet | daterange | mood | amount | character varying[] | double precision[] | mood[]
SELECT DISTINCT pg_typeof(id)::text AS c1,
  pg_typeof(name)::text AS c2,
  pg_typeof(total)::text AS c3,
  pg_typeof(m)::text AS c4 FROM listed
> c1 text | c2 text | c3 text | c4 text
> integer | character varying | numeric | mood
SELECT DISTINCT pg_typeof(c)::text FROM (SELECT cost AS c FROM item) s
> pg_typeof text
> amount

-- Computed values.
SELECT pg_typeof(1)::text AS c1,
  pg_typeof(3000000000)::text AS c2,
  pg_typeof(1.5)::text AS c3,
  pg_typeof('a')::text AS c4,
  pg_typeof(NULL)::text AS c5,
  pg_typeof(true)::text AS c6,
  pg_typeof('a' || 'b')::text AS c7,
  pg_typeof(now())::text AS c8,
  pg_typeof(current_date)::text AS c9,
  pg_typeof(1::amount)::text AS c10,
  pg_typeof('ok'::mood)::text AS c11,
  pg_typeof('a'::char(2))::text AS c12,
  pg_typeof('a'::varchar)::text AS c13,
  pg_typeof(1::real)::text AS c14,
  pg_typeof(1::float8)::text AS c15
> c1 text | c2 text | c3 text | c4 text | c5 text | c6 text | c7 text | c8 text | c9 text | c10 text | c11 text | c12 text | c13 text | c14 text | c15 text
> integer | bigint | numeric | unknown | unknown | boolean | text | timestamp with time zone | date | amount | mood | character | character varying | real | double precision
SELECT pg_typeof(id + 1)::text AS c1,
  pg_typeof(small + small)::text AS c2,
  pg_typeof(qty * price)::text AS c3,
  pg_typeof(qty / 2)::text AS c4,
  pg_typeof(stars * stars)::text AS c5,
  pg_typeof(stars * 2)::text AS c6,
  pg_typeof(day - day)::text AS c7,
  pg_typeof(day + 1)::text AS c8,
  pg_typeof(day + span)::text AS c9,
  pg_typeof(sold - sold)::text AS c10,
  pg_typeof(interval '1 day')::text AS c11,
  pg_typeof(extract(year FROM day))::text AS c12,
  pg_typeof(date_trunc('day', sold))::text AS c13,
  pg_typeof(length(name))::text AS c14,
  pg_typeof(upper(name))::text AS c15,
  pg_typeof(cost + 1)::text AS c16,
  pg_typeof((qty > 1))::text AS c17,
  pg_typeof(coalesce(name, 'a'))::text AS c18 FROM item WHERE id = 1
> c1 text | c2 text | c3 text | c4 text | c5 text | c6 text | c7 text | c8 text | c9 text | c10 text | c11 text | c12 text | c13 text | c14 text | c15 text | c16 text | c17 text | c18 text
> integer | smallint | numeric | integer | real | double precision | integer | date | timestamp without time zone | interval | interval | numeric | timestamp with time zone | integer | text | numeric | boolean | character varying
SELECT pg_typeof(doc -> 'a')::text AS c1,
  pg_typeof(doc ->> 'a')::text AS c2,
  pg_typeof(to_json(qty))::text AS c3,
  pg_typeof(ARRAY[qty])::text AS c4,
  pg_typeof(ARRAY[ratio])::text AS c5,
  pg_typeof(ARRAY[m])::text AS c6,
  pg_typeof(moods[1])::text AS c7,
  pg_typeof(bytes || bytes)::text AS c8,
  pg_typeof(gen_random_uuid())::text AS c9,
  pg_typeof(lower(during))::text AS c10,
  pg_typeof((SELECT max(m) FROM item))::text AS c11,
  pg_typeof(row_number() OVER ())::text AS c12 FROM item WHERE id = 1
> c1 text | c2 text | c3 text | c4 text | c5 text | c6 text | c7 text | c8 text | c9 text | c10 text | c11 text | c12 text
> jsonb | text | json | integer[] | double precision[] | mood[] | mood | bytea | uuid | date | mood | bigint
SELECT pg_typeof(count(*))::text AS c1,
  pg_typeof(sum(qty))::text AS c2,
  pg_typeof(sum(big))::text AS c3,
  pg_typeof(avg(qty))::text AS c4,
  pg_typeof(max(day))::text AS c5,
  pg_typeof(array_agg(note))::text AS c6 FROM item
> c1 text | c2 text | c3 text | c4 text | c5 text | c6 text
> bigint | bigint | numeric | numeric | date | text[]
SELECT pg_typeof(?)::text AS a, pg_typeof(?)::text AS b, pg_typeof(?)::text AS c
? bigint 1
? decimal 1.5
? timestamp 2026-01-31T10:00
> a text | b text | c text
> bigint | numeric | timestamp without time zone

-- The result is a type's OID.
SELECT pg_typeof(qty) = 'int4'::regtype AS a, pg_typeof(big) = pg_typeof(qty) AS b,
  pg_typeof(qty)::oid::int AS c, format_type(pg_typeof(name), NULL) AS d FROM item WHERE id = 1
> a bool | b bool | c int4 | d text
> t | f | 23 | character varying
SELECT typname::text FROM pg_type WHERE oid = pg_typeof(1.5)
> typname text
> numeric
fails 42883: SELECT pg_typeof(1, 2)
