-- Labels, the case of names, and the types that pgjdbc reports.
CREATE TABLE Visit (Id BIGSERIAL PRIMARY KEY, UserId INT, "NickName" VARCHAR(9), Price NUMERIC(10,2), Small SMALLINT, Single REAL, Ratio DOUBLE PRECISION, Paid BOOLEAN)
CREATE TABLE tag (id SERIAL PRIMARY KEY, n INTEGER)
CREATE TABLE plain (id INTEGER PRIMARY KEY)
INSERT INTO VISIT (USERID, "NickName", price, small, single, ratio, paid) VALUES (7, 'ann', 19.9, 2, 0.1, 1e15, TRUE) RETURNING *
> id bigserial | userid int4 | NickName varchar | price numeric | small int2 | single float4 | ratio float8 | paid bool
> 1 | 7 | ann | 19.90 | 2 | 0.1 | 1e+15 | t
INSERT INTO tag (n) VALUES (3) RETURNING id, id + 1, N AS Amount, n AS "Amount"
> id serial | ?column? int4 | amount int4 | Amount int4
> 1 | 2 | 3 | 3
INSERT INTO plain VALUES (1) RETURNING id
> id int4
> 1
ALTER TABLE tag ADD COLUMN NewName TEXT
SELECT * FROM tag
> id serial | n int4 | newname text
> 1 | 3 | NULL
SELECT count(*), sum(id), max(id), min(n), sum(n), count(*) + 1 FROM tag
> count int8 | sum int8 | max int4 | min int4 | sum int8 | ?column? int8
> 1 | 1 | 1 | 3 | 3 | 2
SELECT sum(id), max(id), sum(small), max(small), sum(price), sum(single), max(single), sum(ratio) FROM visit
> sum numeric | max int8 | sum int8 | max int2 | sum numeric | sum float4 | max float4 | sum float8
> 1 | 1 | 2 | 2 | 19.90 | 0.1 | 0.1 | 1e+15
SELECT small + small, small + 1, -small, single + single, 0.5::real, 1e-5::float8, 1234567::real FROM visit
> ?column? int2 | ?column? int4 | ?column? int2 | ?column? float4 | float4 float4 | float8 float8 | float4 float4
> 4 | 3 | -2 | 0.2 | 0.5 | 1e-05 | 1.234567e+06
SELECT 1, 'a', NULL, TRUE, 1::bigint, id::text, CAST(1 AS decimal(4,1)), DATE '2026-01-31', (id), id + 1 FROM tag
> ?column? int4 | ?column? text | ?column? text | ?column? bool | int8 int8 | id text | numeric numeric | date date | id serial | ?column? int4
> 1 | a | NULL | t | 1 | 1 | 1.0 | 2026-01-31 | 1 | 2
SELECT CASE WHEN n > 1 THEN 'a' END, CASE WHEN n > 5 THEN 0 ELSE n END, coalesce(n, 0), EXISTS (SELECT 1), (SELECT max(n) FROM tag), ARRAY[1], trim(' a '), trim(LEADING FROM ' a') FROM tag
> case text | n int4 | coalesce int4 | exists bool | max int4 | array _int4 | btrim text | ltrim text
> a | 3 | 3 | t | 3 | {1} | a | a
SELECT * FROM (SELECT count(*), max(n) + 1, min(id)::text FROM tag) t
> count int8 | ?column? int4 | min text
> 1 | 4 | 1
SELECT t.*, count(*), p.* FROM tag t, plain p GROUP BY t.id, p.id
> id serial | n int4 | newname text | count int8 | id int4
> 1 | 3 | NULL | 1 | 1
CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT n * 2'
SELECT twice(1) + 1, twice(2) + 1
> ?column? int4 | ?column? int4
> 3 | 5
SELECT * FROM (SELECT twice(id) + 1, twice(n) + 1 FROM tag) t
> ?column? int4 | ?column? int4
> 3 | 7
CREATE VIEW Summary AS SELECT id::text, count(*), max(N) AS Most, max(n) + 1 FROM tag GROUP BY id
SELECT * FROM summary
> id text | count int8 | most int4 | ?column? int4
> 1 | 1 | 3 | 4
SELECT id, count FROM summary
> id text | count int8
> 1 | 1
CREATE TABLE Copy AS SELECT count(*), max(Ratio) / 3 AS Third FROM visit
SELECT * FROM copy
> count int8 | third float8
> 1 | 333333333333333.3
SELECT to_jsonb(v) - 'single' - 'ratio' - 'price' FROM visit v
> ?column? jsonb
> {"id": 1, "paid": true, "small": 2, "userid": 7, "NickName": "ann"}
SELECT row_to_json(t) FROM (SELECT count(*), max(UserId) AS LastUser, 1 AS "One" FROM visit) t
> row_to_json json
> {"count":1,"lastuser":7,"One":1}
SELECT json_agg(t) FROM (SELECT UserId, "NickName" FROM visit) t
> json_agg json
> [{"userid":7,"NickName":"ann"}]
SELECT ?, n + ?, n + ? FROM tag
? bigint 1
? integer 1
? bigint 1
> ?column? int8 | ?column? int4 | ?column? int8
> 1 | 4 | 4
SELECT id FROM tag LIMIT ? OFFSET ?
? null
? null
> id serial
> 1
SELECT DATE '2026-02-01' - ? AS earlier, DATE '2026-02-01' - ? AS days
? integer 1
? date 2026-01-01
> earlier date | days int4
> 2026-01-31 | 31
