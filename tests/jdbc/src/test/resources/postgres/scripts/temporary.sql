CREATE TABLE orders (id INT PRIMARY KEY, qty INT, price NUMERIC(8,2), due DATE)
INSERT INTO orders VALUES (1, 1, 1.10, '2024-01-31'), (2, 3, 2.20, '2024-02-29'), (3, 5, 3.30, NULL)
> 3 changed

BEGIN
CREATE TEMP TABLE picked ON COMMIT DROP AS SELECT id, price, due FROM orders WHERE qty > 2
CREATE INDEX ON pg_temp.picked (id)
CREATE UNIQUE INDEX picked_price ON picked (price)
ANALYZE picked
SELECT id, price * 3, due + 1 FROM pg_temp.picked ORDER BY id
> id int4 | ?column? numeric | ?column? date
> 2 | 6.60 | 2024-03-01
> 3 | 9.90 | NULL
SELECT pg_temp.picked.id FROM pg_temp.picked ORDER BY 1
> id int4
> 2
> 3
SELECT temp.id FROM picked temp ORDER BY 1
> id int4
> 2
> 3
WITH picked AS (SELECT 9 AS id) SELECT id FROM pg_temp.picked ORDER BY 1
> id int4
> 2
> 3
UPDATE orders SET qty = 0 FROM picked WHERE picked.id = orders.id
> 2 changed
CREATE TEMP TABLE IF NOT EXISTS picked (other INT)
ALTER TABLE pg_temp.picked ADD COLUMN note VARCHAR(5) DEFAULT 'n'
ALTER TABLE picked ALTER COLUMN id TYPE TEXT, ADD PRIMARY KEY (id)
DROP INDEX pg_temp.picked_price
ALTER TABLE picked RENAME TO "Chosen"
CREATE TABLE picked AS SELECT id, note FROM "Chosen"
DROP TABLE IF EXISTS pg_temp.orders
warns: SELECT id INTO TEMP ids FROM orders
SELECT count(*) FROM ids
> count int8
> 3
COMMIT
fails 42P01: SELECT * FROM "Chosen"
SELECT * FROM picked ORDER BY id
> id text | note varchar
> 2 | n
> 3 | n
SELECT id, qty FROM orders ORDER BY id
> id int4 | qty int4
> 1 | 1
> 2 | 0
> 3 | 0
fails 42P01: SELECT * FROM pg_temp.orders

BEGIN
CREATE LOCAL TEMPORARY TABLE a (id SERIAL PRIMARY KEY, b INT) ON COMMIT DROP
CREATE TABLE pg_temp.b (id INT PRIMARY KEY, a INT REFERENCES pg_temp.a ON DELETE RESTRICT) ON COMMIT DROP
ALTER TABLE a ADD FOREIGN KEY (b) REFERENCES b ON DELETE RESTRICT
INSERT INTO pg_temp.a (b) VALUES (NULL), (NULL) RETURNING id
> id serial
> 1
> 2
INSERT INTO b VALUES (7, 1)
> 1 changed
UPDATE pg_temp.a SET b = 7
> 2 changed
warns: CREATE OR REPLACE TEMP VIEW joined AS SELECT a.id FROM a JOIN b ON a.b = b.id
CREATE OR REPLACE TEMP VIEW joined AS SELECT a.id FROM a JOIN b ON a.id = b.a
SELECT * FROM joined
> id int4
> 1
SAVEPOINT s
refused 0AL01: CREATE VIEW lasting AS SELECT * FROM joined
ROLLBACK TO s
refused 42P07: CREATE TEMP TABLE IF NOT EXISTS orders (id INT)
ROLLBACK TO s
refused 42P07: CREATE TABLE IF NOT EXISTS a (id INT)
ROLLBACK TO s
fails 42P07: CREATE TEMP TABLE a (id INT)
ROLLBACK TO s
fails 42P16: CREATE TABLE c (a INT REFERENCES a)
ROLLBACK TO s
fails 42P16: CREATE TEMP TABLE c (a INT REFERENCES orders)
ROLLBACK TO s
warns: CREATE TEMP TABLE c (id INT) ON COMMIT PRESERVE ROWS
INSERT INTO c VALUES (1)
> 1 changed
TRUNCATE pg_temp.c
SELECT * FROM c
> id int4
ROLLBACK TO s
CREATE TABLE c (id INT)
COMMIT
SELECT * FROM c
> id int4
fails 42P01: SELECT * FROM a
fails 42P01: SELECT * FROM joined

CREATE TYPE mood AS ENUM ('sad', 'glad')
BEGIN
CREATE TEMP TABLE numbered (n SERIAL, m mood) ON COMMIT DROP
CREATE TEMP TABLE alike (LIKE orders INCLUDING ALL) ON COMMIT DROP
INSERT INTO numbered (m) VALUES ('glad'), ('sad')
> 2 changed
ALTER TABLE numbered RENAME TO renamed
SELECT n FROM renamed ORDER BY m
> n serial
> 2
> 1
COMMIT
DROP TYPE mood
CREATE SEQUENCE numbered_n_seq

CREATE TEMP TABLE d AS SELECT 4 AS id; INSERT INTO c SELECT id FROM d; DROP TABLE d; CREATE TABLE d (n INT)
SELECT * FROM c LEFT JOIN d ON TRUE
> id int4 | n int4
> 4 | NULL
refused 0AL01: CREATE TEMP TABLE e (id INT)
fails 42P16: CREATE TABLE e (id INT) ON COMMIT DROP
