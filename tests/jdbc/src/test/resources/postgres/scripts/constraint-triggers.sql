-- Constraint triggers, which can wait for the commit, and SET CONSTRAINTS.
CREATE TABLE posting (id SERIAL PRIMARY KEY, entry INT, cents INT)
CREATE TABLE checked (n SERIAL PRIMARY KEY, line TEXT)
CREATE FUNCTION balanced() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE e INT := coalesce(NEW.entry, OLD.entry);
  BEGIN IF (SELECT sum(cents) FROM posting WHERE entry = e) <> 0 THEN RAISE 'not balanced' USING ERRCODE = '23514';
  END IF;
  INSERT INTO checked (line) VALUES (concat_ws(' ', TG_OP, OLD.cents, NEW.cents));
  RETURN NULL; END $$
CREATE CONSTRAINT TRIGGER balanced AFTER INSERT OR UPDATE OF cents OR DELETE ON posting INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION balanced()
fails 23514: INSERT INTO posting (entry, cents) VALUES (1, 5)
INSERT INTO posting (entry, cents) VALUES (1, 5), (1, -5) RETURNING cents
> cents int4
> 5
> -5
BEGIN
INSERT INTO posting (entry, cents) VALUES (2, 50)
> 1 changed
SELECT count(*) FROM checked
> count int8
> 2
INSERT INTO posting (entry, cents) VALUES (2, -40)
> 1 changed
UPDATE posting SET cents = -50 WHERE cents = -40
> 1 changed
COMMIT
SELECT line FROM checked ORDER BY n
> line text
> INSERT 5
> INSERT -5
> INSERT 50
> INSERT -40
> UPDATE -40 -50
DELETE FROM checked
> 5 changed
BEGIN
DELETE FROM posting WHERE cents = 50
> 1 changed
fails 23514: COMMIT
SELECT count(*), sum(cents) FROM posting
> count int8 | sum int8
> 4 | 0
-- Savepoints and handlers take events back.
BEGIN
SAVEPOINT s
INSERT INTO posting (entry, cents) VALUES (3, 1)
> 1 changed
ROLLBACK TO s
DO $$ BEGIN INSERT INTO posting (entry, cents) VALUES (3, 2); RAISE 'undo'; EXCEPTION WHEN OTHERS THEN INSERT INTO posting (entry, cents) VALUES (3, 0); END $$
COMMIT
SELECT line FROM checked ORDER BY n
> line text
> INSERT 0
DO $$ BEGIN INSERT INTO posting (entry, cents) VALUES (4, 7); INSERT INTO posting (entry, cents) VALUES (4, -7); END $$
DELETE FROM checked
> 3 changed
-- SET CONSTRAINTS fires the waiting events, and lasts until the transaction ends.
BEGIN
INSERT INTO posting (entry, cents) VALUES (5, 0)
> 1 changed
SET CONSTRAINTS balanced IMMEDIATE
SELECT count(*) FROM checked
> count int8
> 1
SAVEPOINT s
fails 23514: INSERT INTO posting (entry, cents) VALUES (5, 1)
ROLLBACK TO s
SET CONSTRAINTS ALL DEFERRED
INSERT INTO posting (entry, cents) VALUES (5, 1)
> 1 changed
SAVEPOINT t
fails 23514: SET CONSTRAINTS ALL IMMEDIATE
ROLLBACK TO t
INSERT INTO posting (entry, cents) VALUES (5, -1)
> 1 changed
COMMIT
SELECT line FROM checked ORDER BY n
> line text
> INSERT 0
> INSERT 1
> INSERT -1
-- WHEN is tested at once, and a deferred function can defer further events.
CREATE TABLE wish (cents INT)
CREATE FUNCTION post() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN INSERT INTO posting (entry, cents) VALUES (6, NEW.cents);
  RETURN NULL; END $$
CREATE CONSTRAINT TRIGGER post AFTER INSERT ON wish DEFERRABLE FOR EACH ROW WHEN (NEW.cents <> 0) EXECUTE FUNCTION post()
BEGIN
INSERT INTO wish VALUES (2), (0), (-2)
> 3 changed
SET CONSTRAINTS post DEFERRED
INSERT INTO wish VALUES (3), (-3)
> 2 changed
SELECT cents FROM posting WHERE entry = 6
> cents int4
> 2
> -2
COMMIT
SELECT cents FROM posting WHERE entry = 6 ORDER BY id
> cents int4
> 2
> -2
> 3
> -3
-- A cascade defers too.
CREATE TABLE book (entry INT PRIMARY KEY)
INSERT INTO book SELECT DISTINCT entry FROM posting
> 6 changed
ALTER TABLE posting ADD FOREIGN KEY (entry) REFERENCES book ON DELETE CASCADE
DELETE FROM checked
> 7 changed
DELETE FROM book WHERE entry = 1
> 1 changed
SELECT line FROM checked ORDER BY line COLLATE "C"
> line text
> DELETE -5
> DELETE 5
CREATE CONSTRAINT TRIGGER at_once AFTER INSERT ON book FOR EACH ROW EXECUTE FUNCTION post()
BEGIN
fails 42809: SET CONSTRAINTS at_once DEFERRED
ROLLBACK
BEGIN
fails 42704: SET CONSTRAINTS missing DEFERRED
ROLLBACK
SELECT tgname::text, tgdeferrable, tginitdeferred, pg_get_triggerdef(oid) LIKE 'CREATE CONSTRAINT TRIGGER % DEFERRABLE INITIALLY % FOR EACH ROW %' AS is_spelled FROM pg_trigger WHERE NOT tgisinternal AND tgname IN ('at_once', 'balanced', 'post') ORDER BY 1
> tgname text | tgdeferrable bool | tginitdeferred bool | is_spelled bool
> at_once | f | f | t
> balanced | t | t | t
> post | t | f | t
