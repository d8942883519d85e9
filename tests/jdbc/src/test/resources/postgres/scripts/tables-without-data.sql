-- CREATE TABLE … AS can take only the columns of its query.
CREATE TABLE item (id serial PRIMARY KEY, name varchar(10), price numeric(6,2))
INSERT INTO item (name, price) VALUES ('pen', 1.50)
> 1 changed

CREATE TABLE archive AS SELECT * FROM item WITH NO DATA
SELECT * FROM archive
> id int4 | name varchar | price numeric
INSERT INTO archive SELECT * FROM item
> 1 changed
SELECT * FROM archive
> id int4 | name varchar | price numeric
> 1 | pen | 1.50
CREATE TABLE IF NOT EXISTS archive AS SELECT 1 AS other WITH NO DATA
fails 42P07: CREATE TABLE archive AS SELECT 1 AS other WITH NO DATA
CREATE TABLE totals (n, total) AS SELECT count(*), sum(length(name) / 0) FROM item i WITH NO DATA
SELECT * FROM totals
> n int8 | total int8
CREATE TABLE listed AS VALUES (1, 'a') WITH NO DATA
SELECT * FROM listed
> column1 int4 | column2 text
CREATE TABLE grouped AS (SELECT name FROM item ORDER BY id LIMIT 1) WITH NO DATA
SELECT * FROM grouped
> name varchar
CREATE TABLE whole AS TABLE item WITH NO DATA
SELECT * FROM whole
> id int4 | name varchar | price numeric
DO $$ BEGIN CREATE TABLE inside AS SELECT id FROM item WITH NO DATA; END $$
SELECT * FROM inside
> id int4
CREATE TABLE filled AS SELECT name FROM item WITH DATA
SELECT * FROM filled
> name varchar
> pen
fails 42703: CREATE TABLE wrong AS SELECT missing FROM item WITH NO DATA
