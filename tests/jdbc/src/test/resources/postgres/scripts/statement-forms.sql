CREATE TABLE customer (id INTEGER GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name TEXT UNIQUE)
CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id INTEGER, total NUMERIC(8,2), status TEXT)
INSERT INTO customer OVERRIDING SYSTEM VALUE VALUES (1, 'ann'), (2, 'bob')
> 2 changed
INSERT INTO orders VALUES (1, 1, 5, 'a,b'), (2, 1, NULL, '^c'), (3, 2, 7.5, 'a,b'), (4, 2, 9, ''), (5, NULL, 1, NULL)
> 5 changed
-- DISTINCT ON.
SELECT DISTINCT ON (customer_id) * FROM ONLY orders ORDER BY customer_id, total DESC
> id int4 | customer_id int4 | total numeric | status text
> 2 | 1 | NULL | ^c
> 4 | 2 | 9.00 | ''
> 5 | NULL | 1.00 | NULL
SELECT DISTINCT ON (1) customer_id AS c, total * 2 AS id FROM orders ORDER BY c DESC, id LIMIT 2
> c int4 | id numeric
> NULL | 2.00
> 2 | 15.00
SELECT DISTINCT ON (upper(name)) o.id FROM orders o JOIN customer c ON c.id = customer_id ORDER BY upper(name), id DESC
> id int4
> 2
> 4
SELECT DISTINCT ON (count(*)) count(*), customer_id FROM orders GROUP BY 2 ORDER BY count(*), 2
> count int8 | customer_id int4
> 1 | NULL
> 2 | 1
SELECT name, (SELECT DISTINCT ON (customer_id) total FROM orders WHERE customer_id = c.id
  ORDER BY customer_id, total DESC NULLS LAST) FROM customer c ORDER BY 1
> name text | total numeric
> ann | 5.00
> bob | 9.00
CREATE VIEW latest AS SELECT DISTINCT ON (o.customer_id) o.* FROM orders o ORDER BY o.customer_id, o.id DESC
SELECT id, total / 2 FROM latest WHERE total > 1 ORDER BY id
> id int4 | ?column? numeric
> 4 | 4.5000000000000000
-- Other forms of queries.
SELECT string_agg(DISTINCT status, ', ^c' ORDER BY status) FILTER (WHERE id <> 2), string_agg(DISTINCT status, '') FILTER (WHERE id = 2) FROM orders
> string_agg text | string_agg text
> , ^ca,b | ^c
VALUES (2, 'b'), (NULL, 'c'), (1, 'a') ORDER BY column1 LIMIT 2
> column1 int4 | column2 text
> 1 | a
> 2 | b
SELECT id, total INTO kept FROM orders WHERE total > 5
SELECT * FROM kept ORDER BY id
> id int4 | total numeric
> 3 | 7.50
> 4 | 9.00
SELECT ARRAY(SELECT id FROM orders WHERE customer_id = c.id + 1 ORDER BY id DESC) FROM customer c ORDER BY id
> array _int4
> {4,3}
> {}
-- Conflicts.
INSERT INTO orders SELECT id, id FROM customer ON CONFLICT ON CONSTRAINT orders_pkey DO NOTHING
> 0 changed
INSERT INTO customer AS c (id, name) OVERRIDING SYSTEM VALUE VALUES (9, 'ann')
  ON CONFLICT ON CONSTRAINT customer_name_key DO UPDATE SET name = c.name || '!' RETURNING c.*
> id serial | name text
> 1 | ann!
ALTER TABLE kept ADD CONSTRAINT one_id UNIQUE (id)
INSERT INTO kept SELECT id, total FROM orders ON CONFLICT ON CONSTRAINT one_id DO NOTHING
> 3 changed
fails 42704: INSERT INTO kept VALUES (1, 1) ON CONFLICT ON CONSTRAINT missing DO NOTHING
-- A volatile value is drawn once for each row.
CREATE SEQUENCE s
CREATE TABLE invoice (id BIGINT, code TEXT)
INSERT INTO invoice SELECT n, 'INV-' || n FROM (SELECT nextval('s') n FROM customer) x WHERE n > 0
> 2 changed
SELECT * FROM invoice ORDER BY id
> id int8 | code text
> 1 | INV-1
> 2 | INV-2
WITH n AS (SELECT id, gen_random_uuid() u FROM customer) SELECT count(DISTINCT u) FROM orders o JOIN n ON customer_id = n.id
> count int8
> 2
CREATE VIEW drawn AS SELECT random() r FROM orders LIMIT 4
SELECT r = r FROM drawn
> ?column? bool
> t
> t
> t
> t
SELECT count(*) FROM (VALUES (random()), (random())) v (r) WHERE r = r
> count int8
> 2
-- Changes with joins.
UPDATE ONLY orders o SET total = v.b FROM (VALUES (1, 1.255), (7, 2)) v (a, b) WHERE o.id = v.a RETURNING o.total + 1
> ?column? numeric
> 2.26
WITH job AS (SELECT id FROM orders ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
  UPDATE orders o SET status = 'BUSY' FROM job WHERE o.id = job.id RETURNING o.id
> id int4
> 1
DELETE FROM orders a USING orders b WHERE a.customer_id = b.customer_id AND a.id < b.id
> 2 changed
DELETE FROM orders USING customer c JOIN kept k ON k.id = c.id WHERE c.id = customer_id AND name = 'bob' RETURNING orders.*
> id int4 | customer_id int4 | total numeric | status text
> 4 | 2 | 9.00 | ''
fails 42702: DELETE FROM orders USING customer WHERE id = 1
WITH job AS (SELECT id FROM orders ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
  DELETE FROM orders o USING job WHERE o.id = job.id RETURNING o.id
> id int4
> 2
SELECT * FROM orders ORDER BY id
> id int4 | customer_id int4 | total numeric | status text
> 5 | NULL | 1.00 | NULL
refused 0AL01: DELETE FROM orders USING customer c RETURNING to_jsonb(c)
MERGE INTO kept k USING customer c ON c.id = k.id WHEN MATCHED AND name = 'bob' THEN DELETE
> 1 changed
refused 0AL01: MERGE INTO kept k USING customer c ON true WHEN MATCHED AND false THEN UPDATE SET total = 1
WITH kept AS (SELECT 3 AS n) DELETE FROM kept k USING kept c WHERE k.id = c.n
> 1 changed
SELECT id FROM kept ORDER BY id
> id int4
> 1
> 4
> 5
-- Duplicate rows.
INSERT INTO invoice SELECT * FROM invoice
> 2 changed
DELETE FROM invoice a USING invoice b WHERE a.id = 1 AND a.id = b.id AND a.ctid < b.ctid
> 1 changed
DELETE FROM invoice WHERE ctid IN (SELECT ctid FROM
  (SELECT ctid, row_number() OVER (PARTITION BY id ORDER BY ctid) AS n FROM invoice) t WHERE n > 1)
> 1 changed
SELECT * FROM invoice ORDER BY id
> id int8 | code text
> 1 | INV-1
> 2 | INV-2
