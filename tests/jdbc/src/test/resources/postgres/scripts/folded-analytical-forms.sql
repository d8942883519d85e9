-- Analytical forms in the bodies that are folded into statements.
CREATE TABLE blocked (sender TEXT, size INT)
INSERT INTO blocked VALUES ('ads', 2), ('bot', 5), ('con', 5)
> 3 changed
CREATE TABLE box (id INT PRIMARY KEY)
CREATE TABLE mail (id INT PRIMARY KEY, sender TEXT, size INT, hit BOOLEAN, note TEXT,
  box INT REFERENCES box ON DELETE SET NULL)
CREATE FUNCTION is_blocked(who TEXT) RETURNS boolean LANGUAGE sql
  AS $$ SELECT who = ANY (SELECT sender FROM blocked) $$

-- = ANY
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := NEW.sender = ANY (SELECT b.sender FROM blocked b);
  RETURN NEW; END $$
CREATE TRIGGER mark BEFORE INSERT OR UPDATE ON mail FOR EACH ROW EXECUTE FUNCTION mark()
INSERT INTO mail (id, sender, size) VALUES (1, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 1 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 1 RETURNING hit, note
> hit bool | note text
> f | NULL

-- > ALL
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := NEW.size > ALL (SELECT size FROM blocked);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (2, 'ads', 2) RETURNING hit, note
> hit bool | note text
> f | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 2 RETURNING hit, note
> hit bool | note text
> f | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 2 RETURNING hit, note
> hit bool | note text
> t | NULL

-- A row with ANY
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := (NEW.sender, NEW.size) = ANY (SELECT sender, size FROM blocked);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (3, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 3 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 3 RETURNING hit, note
> hit bool | note text
> f | NULL

-- BETWEEN SYMMETRIC
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := NEW.size BETWEEN SYMMETRIC 4 AND 1;
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (4, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 4 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 4 RETURNING hit, note
> hit bool | note text
> f | NULL

-- LATERAL
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := (SELECT l.x FROM blocked b,
    LATERAL (SELECT b.sender || NEW.sender AS x) l ORDER BY 1 LIMIT 1);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (5, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | adsads
UPDATE mail SET hit = NULL, note = NULL WHERE id = 5 RETURNING hit, note
> hit bool | note text
> NULL | adsads
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 5 RETURNING hit, note
> hit bool | note text
> NULL | adszoe

-- LATERAL with a limit
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  SELECT max(l.sender) INTO NEW.note FROM blocked b LEFT JOIN LATERAL
    (SELECT c.sender FROM blocked c WHERE c.size > b.size AND c.size <= NEW.size
    ORDER BY c.size LIMIT 1) l ON true;
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (6, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 6 RETURNING hit, note
> hit bool | note text
> NULL | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 6 RETURNING hit, note
> hit bool | note text
> NULL | bot

-- DISTINCT ON
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  SELECT DISTINCT ON (size > NEW.size) sender INTO NEW.note FROM blocked
    ORDER BY size > NEW.size DESC, sender;
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (7, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | bot
UPDATE mail SET hit = NULL, note = NULL WHERE id = 7 RETURNING hit, note
> hit bool | note text
> NULL | bot
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 7 RETURNING hit, note
> hit bool | note text
> NULL | ads

-- ROLLUP
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := (SELECT sum(s) FROM (SELECT sum(size) + NEW.size AS s FROM blocked
    WHERE sender <> NEW.sender GROUP BY ROLLUP (sender)) r);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (8, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | 26
UPDATE mail SET hit = NULL, note = NULL WHERE id = 8 RETURNING hit, note
> hit bool | note text
> NULL | 26
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 8 RETURNING hit, note
> hit bool | note text
> NULL | 60

-- EXCEPT ALL
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := (SELECT count(*) FROM (SELECT sender FROM blocked
    EXCEPT ALL SELECT NEW.sender) r);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (9, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | 2
UPDATE mail SET hit = NULL, note = NULL WHERE id = 9 RETURNING hit, note
> hit bool | note text
> NULL | 2
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 9 RETURNING hit, note
> hit bool | note text
> NULL | 3

-- INTERSECT ALL
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := EXISTS (SELECT NEW.sender INTERSECT ALL SELECT sender FROM blocked);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (10, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 10 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 10 RETURNING hit, note
> hit bool | note text
> f | NULL

-- WITH TIES
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := (SELECT count(*) FROM (SELECT sender FROM blocked WHERE size >= NEW.size
    ORDER BY size FETCH FIRST 1 ROW WITH TIES) r);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (11, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | 1
UPDATE mail SET hit = NULL, note = NULL WHERE id = 11 RETURNING hit, note
> hit bool | note text
> NULL | 1
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 11 RETURNING hit, note
> hit bool | note text
> NULL | 0

-- An alias with columns
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.note := (SELECT max(v.x) FROM (VALUES (NEW.sender), ('b')) AS v (x));
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (12, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | b
UPDATE mail SET hit = NULL, note = NULL WHERE id = 12 RETURNING hit, note
> hit bool | note text
> NULL | b
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 12 RETURNING hit, note
> hit bool | note text
> NULL | zoe

-- HAVING without GROUP BY
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := EXISTS (SELECT 1 FROM blocked WHERE size >= NEW.size HAVING count(*) > 2);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (13, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 13 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 13 RETURNING hit, note
> hit bool | note text
> f | NULL

-- Variables and branches
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE n INT; BEGIN
  n := NEW.size + 1;
  IF n < ANY (SELECT size FROM blocked) THEN NEW.note := 'small ' || n;
  ELSIF n > ALL (SELECT size FROM blocked) THEN NEW.note := 'large'; END IF;
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (14, 'ads', 2) RETURNING hit, note
> hit bool | note text
> NULL | small 3
UPDATE mail SET hit = NULL, note = NULL WHERE id = 14 RETURNING hit, note
> hit bool | note text
> NULL | small 3
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 14 RETURNING hit, note
> hit bool | note text
> NULL | large

-- A function
CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  NEW.hit := is_blocked(NEW.sender);
  RETURN NEW; END $$
INSERT INTO mail (id, sender, size) VALUES (15, 'ads', 2) RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET hit = NULL, note = NULL WHERE id = 15 RETURNING hit, note
> hit bool | note text
> t | NULL
UPDATE mail SET sender = 'zoe', size = 9 WHERE id = 15 RETURNING hit, note
> hit bool | note text
> f | NULL

-- The statement has such a form too.
unordered: INSERT INTO mail (id, sender, size) SELECT DISTINCT ON (size) 100 + size, sender, size
  FROM blocked ORDER BY size, sender RETURNING id, sender, hit
> id int4 | sender text | hit bool
> 102 | ads | t
> 105 | bot | t
unordered: UPDATE mail m SET sender = 'amy' WHERE m.id - 100 >= ALL (SELECT size FROM blocked)
  RETURNING id, hit
> id int4 | hit bool
> 105 | f
INSERT INTO mail (id, sender) VALUES (1, 'bot') ON CONFLICT (id)
  DO UPDATE SET sender = excluded.sender RETURNING hit
> hit bool
> t

-- The action of a foreign key, and a deletion.
INSERT INTO box VALUES (1)
> 1 changed
UPDATE mail SET box = 1 WHERE id = 2 RETURNING hit
> hit bool
> f
INSERT INTO blocked VALUES ('zoe', 1)
> 1 changed
DELETE FROM box
> 1 changed
SELECT hit, box FROM mail WHERE id = 2
> hit bool | box int4
> t | NULL
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF OLD.size > ALL (SELECT size FROM blocked) THEN RAISE EXCEPTION 'too large'; END IF;
  RETURN OLD; END $$
CREATE TRIGGER keep BEFORE DELETE ON mail FOR EACH ROW EXECUTE FUNCTION keep()
fails P0001: DELETE FROM mail WHERE id = 2
DELETE FROM mail WHERE id = 102
> 1 changed

-- A function in a query and in a view.
CREATE VIEW suspect AS SELECT id FROM mail WHERE is_blocked(sender)
SELECT count(*) FROM suspect
> count int8
> 15
SELECT sender FROM mail WHERE NOT is_blocked(sender)
> sender text
> amy
CREATE FUNCTION padded(x INT) RETURNS numeric LANGUAGE plpgsql AS $$
  DECLARE y INT := x + (random() * 0)::int;
  BEGIN RETURN (SELECT sum(n) FROM
  (SELECT count(*) + y + y AS n FROM blocked GROUP BY ROLLUP (size)) r); END $$
SELECT padded(size) FROM blocked ORDER BY 1
> padded numeric
> 16
> 24
> 48
> 48

-- The same forms in correlated subqueries.
SELECT n, (SELECT string_agg(sender, ',' ORDER BY sender) FROM (SELECT sender, size AS s
  FROM blocked WHERE size >= n ORDER BY s FETCH FIRST 1 ROW WITH TIES) r) AS senders
  FROM generate_series(1, 6) n ORDER BY n
> n int4 | senders text
> 1 | zoe
> 2 | ads
> 3 | bot,con
> 4 | bot,con
> 5 | bot,con
> 6 | NULL
SELECT n, (SELECT count(*) FROM (SELECT * FROM blocked
  ORDER BY abs(size - n) OFFSET 1 FETCH FIRST ? ROWS WITH TIES) r) AS tied,
  EXISTS (SELECT 1 FROM blocked WHERE size > n ORDER BY size DESC
  OFFSET 1 FETCH FIRST 0 ROWS WITH TIES) AS has_any
  FROM generate_series(1, 6) n ORDER BY n
? integer 1
> n int4 | tied int8 | has_any bool
> 1 | 1 | f
> 2 | 1 | f
> 3 | 3 | f
> 4 | 1 | f
> 5 | 1 | f
> 6 | 1 | f
SELECT n, (SELECT sum(s) FROM (SELECT count(*) * n AS s FROM blocked GROUP BY ROLLUP (size)) r) AS s
  FROM generate_series(1, 2) n ORDER BY n
> n int4 | s numeric
> 1 | 8
> 2 | 16
