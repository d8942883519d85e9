CREATE TABLE budget (id INT PRIMARY KEY, amount INT, oid INT)
CREATE TABLE article (price INT, kind TEXT)
CREATE TABLE tag (kind TEXT, weight INT)
INSERT INTO budget VALUES (1, 50, 20), (2, 5, 7)
> 2 changed
INSERT INTO article VALUES (20, 'b'), (3, 'a'), (30, 'a')
> 3 changed
INSERT INTO tag VALUES ('a', 1), ('c', 2), (NULL, NULL)
> 3 changed

-- An outer column comes before the alias of a result.
SELECT id FROM budget WHERE EXISTS (SELECT price AS amount FROM article WHERE price + 10 < amount)
> id int4
> 1
SELECT id FROM budget WHERE 20 IN (SELECT price AS amount FROM article WHERE price < "amount")
> id int4
> 1
SELECT id FROM budget WHERE 10 < ANY (SELECT price AS amount FROM article WHERE price < amount)
> id int4
> 1
SELECT (SELECT sum(price) AS amount FROM article WHERE price < amount) FROM budget ORDER BY id
> amount int8
> 53
> 3
SELECT (SELECT sum(price) AS amount FROM article HAVING sum(price) > amount * 2) FROM budget
  ORDER BY id
> amount int8
> NULL
> 53
SELECT (SELECT max(price) AS amount FROM article budget WHERE price < amount) FROM budget
  ORDER BY id
> amount int4
> 30
> 3
SELECT id, l.amount FROM budget,
  LATERAL (SELECT price AS amount FROM article WHERE price < amount) l ORDER BY 1, 2
> id int4 | amount int4
> 1 | 3
> 1 | 20
> 1 | 30
> 2 | 3
SELECT (SELECT price AS amount FROM article ORDER BY abs(price - amount) LIMIT 1) FROM budget
  ORDER BY id
> amount int4
> 30
> 3
SELECT (SELECT count(*) FROM (SELECT max(price) AS amount FROM article GROUP BY price > amount) q)
  FROM budget ORDER BY id
> count int8
> 1
> 2
SELECT (SELECT price AS kind FROM (SELECT 1 AS price) q WHERE kind = 'c') AS found
  FROM article FULL JOIN tag USING (kind) ORDER BY 1
> found int4
> 1
> NULL
> NULL
> NULL
> NULL
refused 0AL01: SELECT (SELECT price AS n FROM article WHERE price < n) FROM (SELECT 5 AS n)

-- A whole key of ORDER BY or GROUP BY names the result.
SELECT (SELECT price AS amount FROM article ORDER BY amount DESC LIMIT 1) FROM budget ORDER BY id
> amount int4
> 30
> 30
SELECT (SELECT count(*) FROM (SELECT kind AS amount FROM article GROUP BY amount) q) FROM budget
> count int8
> 2
> 2
SELECT kind AS oid, count(*) FROM article GROUP BY oid ORDER BY 1
> oid text | count int8
> a | 2
> b | 1
SELECT upper(kind), count(*) FROM article GROUP BY upper ORDER BY 1
> upper text | count int8
> A | 2
> B | 1
SELECT kind AS sort, count(*) FROM article GROUP BY ROLLUP (sort) ORDER BY 1
> sort text | count int8
> a | 2
> b | 1
> NULL | 3
SELECT -price AS kind FROM article ORDER BY kind COLLATE "C", price
> kind int4
> -3
> -30
> -20

-- An outer column comes before the rowid.
SELECT (SELECT count(*) FROM article WHERE price = oid) FROM budget ORDER BY id
> count int8
> 1
> 0
SELECT (SELECT count(*) FROM article WHERE price = rowid) FROM (SELECT 20 AS rowid) q
> count int8
> 1
refused 0AL01: SELECT (SELECT count(*) FROM article budget WHERE price = oid) FROM budget

-- ON sees only the tables of its own join.
SELECT (SELECT count(*) FROM article JOIN tag ON price < amount, (SELECT 99 AS amount) q)
  FROM budget ORDER BY id
> count int8
> 9
> 3
SELECT (SELECT count(*) FROM (SELECT 99 AS amount) q, article JOIN tag ON price < amount)
  FROM budget ORDER BY id
> count int8
> 9
> 3
SELECT count(*) FROM article JOIN budget ON kind = 'a' JOIN tag ON weight = 1
> count int8
> 4

-- An alias hides neither a constant, nor a function, nor a row.
SELECT 0 AS "true", price FROM article WHERE (price > 5) = true ORDER BY 2
> true int4 | price int4
> 0 | 20
> 0 | 30
SELECT 'x' AS "current_user" FROM budget WHERE current_user <> 'x'
> current_user text
> x
> x
SELECT value || 'z' AS e FROM jsonb_array_elements_text('["a", "b"]') e WHERE e = 'a'
> e text
> az
SELECT 'x' AS tag FROM tag WHERE to_jsonb(tag) ->> 'kind' = 'a'
> tag text
> x
SELECT to_jsonb(oid) FROM tag oid WHERE weight = 1
> to_jsonb jsonb
> {"kind": "a", "weight": 1}

-- The names in a common table mean what they mean where it is defined.
SELECT (WITH c AS (SELECT amount AS v) SELECT (SELECT v FROM c) FROM (SELECT 1 AS amount) q)
  FROM budget ORDER BY id
> v int4
> 50
> 5
refused 0AL01: SELECT (WITH c AS (SELECT amount AS v) SELECT (SELECT v FROM c) FROM budget LIMIT 1)
  FROM budget
WITH c AS (SELECT 1 AS n) SELECT * FROM (WITH c AS (SELECT n + 1 AS n FROM c) SELECT c.n FROM c) q
> n int4
> 2
WITH c AS (SELECT 1 AS n)
  SELECT * FROM (WITH d AS (SELECT n FROM c), c AS (SELECT 2 AS m) SELECT * FROM d, c x) q
> n int4 | m int4
> 1 | 2

-- Views, routines and triggers follow the same rules.
CREATE VIEW roomy AS
  SELECT id FROM budget WHERE EXISTS (SELECT price AS amount FROM article WHERE price + 10 < amount)
SELECT * FROM roomy
> id int4
> 1
CREATE FUNCTION roomy_count() RETURNS BIGINT LANGUAGE sql AS $$
  SELECT count(*) FROM budget
  WHERE EXISTS (SELECT price AS amount FROM article WHERE price + 10 < amount) $$
SELECT id, roomy_count() FROM budget ORDER BY id
> id int4 | roomy_count int8
> 1 | 1
> 2 | 1
CREATE TABLE visit (n BIGINT, who TEXT DEFAULT user)
CREATE FUNCTION count_roomy() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.n := (SELECT count(*) FROM budget
    WHERE EXISTS (SELECT price AS amount FROM article WHERE price + 10 < amount));
  RETURN NEW; END $$
CREATE TRIGGER count_roomy BEFORE INSERT ON visit FOR EACH ROW EXECUTE FUNCTION count_roomy()
INSERT INTO visit (n) VALUES (0)
> 1 changed

-- USER is CURRENT_USER, also in a function whose caller has such a column.
SELECT n, who = current_user::text AS by_default, user = current_user AS same FROM visit
> n int8 | by_default bool | same bool
> 1 | t | t
CREATE FUNCTION who() RETURNS TEXT LANGUAGE sql AS $$ SELECT user::text $$
SELECT who() = current_user::text AS same FROM (SELECT 'x' AS "user") q
> same bool
> t

-- Nor does a caller's column hide a table of the function.
CREATE FUNCTION first_tag() RETURNS JSONB LANGUAGE sql AS $$
  SELECT jsonb_build_object('tag', t, 'same', to_jsonb(t), 'n', count(t)) FROM tag t
  WHERE t IS NOT NULL AND t.weight = 1 GROUP BY t $$
CREATE FUNCTION greatest_element() RETURNS TEXT LANGUAGE sql AS $$
  SELECT max(e) FROM jsonb_array_elements_text('["a", "b"]') e $$
SELECT first_tag(), greatest_element() FROM (SELECT 1 AS t, 'z' AS e) q
> first_tag jsonb | greatest_element text
> {"n": 1, "tag": {"kind": "a", "weight": 1}, "same": {"kind": "a", "weight": 1}} | b

-- A row is NULL if all its columns are, and NOT NULL if none is.
SELECT price, t IS NULL AS a, t IS NOT NULL AS b, t.* IS NULL AS c, (t) NOTNULL AS d
  FROM article LEFT JOIN tag t USING (kind) ORDER BY price
> price int4 | a bool | b bool | c bool | d bool
> 3 | f | t | f | t
> 20 | t | f | t | f
> 30 | f | t | f | t
SELECT (1, NULL) IS NULL AS a, (NULL, NULL) IS NULL AS b, (1, 2) IS NOT NULL AS c,
  ROW(1, NULL) IS NOT NULL AS d
> a bool | b bool | c bool | d bool
> f | t | t | f
SELECT count(*) FROM article LEFT JOIN tag t ON t.kind = article.kind GROUP BY t ORDER BY 1
> count int8
> 1
> 2
SELECT count(*) FROM budget LEFT JOIN tag t ON id = 1 GROUP BY t.* ORDER BY 1
> count int8
> 1
> 1
> 1
> 1
SELECT id, count(*) FROM budget b, tag GROUP BY id, b ORDER BY 1
> id int4 | count int8
> 1 | 3
> 2 | 3
refused 0AL01: SELECT q IS NULL FROM (SELECT NULL AS a, 1 AS a) q

-- Joins nest without parentheses.
SELECT id, price, weight FROM budget LEFT JOIN article JOIN tag USING (kind) ON price + 10 < amount
  ORDER BY 1, 2
> id int4 | price int4 | weight int4
> 1 | 3 | 1
> 1 | 30 | 1
> 2 | NULL | NULL
SELECT id, price, weight FROM budget LEFT JOIN article CROSS JOIN tag ON price > amount + 20
  ORDER BY 1, 2, 3
> id int4 | price int4 | weight int4
> 1 | NULL | NULL
> 2 | 30 | 1
> 2 | 30 | 2
> 2 | 30 | NULL
SELECT b.id, price, c.id FROM budget b
  LEFT JOIN article a LEFT JOIN tag t JOIN budget c ON c.id = t.weight ON t.kind = a.kind
  ON price > b.amount JOIN tag u ON u.weight = b.id ORDER BY 1, 2
> id int4 | price int4 | id int4
> 1 | NULL | NULL
> 2 | 20 | NULL
> 2 | 30 | 1

-- A column may be named values.
CREATE TABLE gauge (values INT, doc JSONB)
INSERT INTO gauge (values) VALUES (5)
> 1 changed
UPDATE gauge SET values = coalesce(values, 1) + 1 WHERE (values > 0)
> 1 changed
SELECT (values - 1) AS a, (values+1) AS b, abs(values), (values NOT IN (1)) AS c, (VALUES (3)) AS d
  FROM gauge
> a int4 | b int4 | abs int4 | c bool | d int4
> 5 | 7 | 6 | t | 3
SELECT (values ->> 'unit') AS unit FROM (SELECT '{"unit": "bar"}'::jsonb AS values) q
> unit text
> bar

SELECT coalesce(price) FROM article WHERE coalesce(?) IS NULL OR price IN (?)
? integer 3
? integer 3
> coalesce int4
> 3

-- CYCLE marks the row that repeats one on its path, and stops there.
CREATE TABLE ferry (src INT, dst INT, name TEXT)
INSERT INTO ferry VALUES (1, 2, 'a b'), (2, 1, NULL), (2, 10, 'x"y'), (10, 10, '')
> 4 changed
WITH RECURSIVE trip (port) AS (SELECT ? + 0 UNION ALL SELECT dst FROM ferry JOIN trip ON src = port)
  CYCLE port SET looped USING route
  SELECT port::int, looped, route::text FROM trip ORDER BY cardinality(route), port
? integer 1
> port int4 | looped bool | route text
> 1 | f | {(1)}
> 2 | f | {(1),(2)}
> 1 | t | {(1),(2),(1)}
> 10 | f | {(1),(2),(10)}
> 10 | t | {(1),(2),(10),(10)}
WITH RECURSIVE trip AS (SELECT * FROM ferry WHERE src = 1
  UNION ALL SELECT f.* FROM ferry f, trip t WHERE f.src = t.dst OR f.src < 0)
  CYCLE src, name SET looped TO 'Y' DEFAULT 'N' USING route
  SELECT dst, looped, route::text FROM trip ORDER BY cardinality(route), dst
> dst int4 | looped text | route text
> 2 | N | {"(1,\\"a b\\")"}
> 1 | N | {"(1,\\"a b\\")","(2,)"}
> 10 | N | {"(1,\\"a b\\")","(2,\\"x\\"\\"y\\")"}
> 2 | Y | {"(1,\\"a b\\")","(2,)","(1,\\"a b\\")"}
> 10 | N | {"(1,\\"a b\\")","(2,\\"x\\"\\"y\\")","(10,\\"\\")"}
> 10 | Y | {"(1,\\"a b\\")","(2,\\"x\\"\\"y\\")","(10,\\"\\")","(10,\\"\\")"}
fails 42601: WITH RECURSIVE t (n) AS (SELECT 1) CYCLE n SET looped USING route SELECT n FROM t
fails 42601: WITH RECURSIVE t (n) AS (SELECT 1 UNION SELECT n FROM t) CYCLE m SET looped USING route
  SELECT n FROM t
refused 0AL01: WITH RECURSIVE t (n) AS (SELECT 1 UNION SELECT n FROM t)
  CYCLE n SET looped USING route SELECT n FROM t ORDER BY route
refused 0AL01: WITH RECURSIVE t (n) AS (SELECT 1 UNION SELECT n FROM t)
  CYCLE n SET looped USING route SELECT * FROM t ORDER BY 3
refused 0AL01: WITH RECURSIVE t (n) AS (SELECT 1 UNION SELECT n FROM t)
  SEARCH DEPTH FIRST BY n SET place SELECT n FROM t

-- Writes follow the same rules.
UPDATE budget b SET amount = (SELECT max(price) AS amount FROM article WHERE price < amount)
  WHERE id = 1 RETURNING (SELECT max(price) AS amount FROM article WHERE price < amount)
> amount int4
> 20
MERGE INTO budget USING (SELECT 1 AS k) s ON id = k
  WHEN MATCHED THEN UPDATE SET oid = (SELECT max(price) AS oid FROM article WHERE price < oid)
> 1 changed
DELETE FROM budget WHERE NOT EXISTS (SELECT price AS amount FROM article WHERE price + 10 < amount)
> 1 changed
SELECT * FROM budget
> id int4 | amount int4 | oid int4
> 1 | 30 | 3
