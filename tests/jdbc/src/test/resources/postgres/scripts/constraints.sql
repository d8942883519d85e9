-- Generated names stay through renames, rebuilds and drops.
CREATE TABLE p (id int PRIMARY KEY, name text)
INSERT INTO p VALUES (1, 'a'), (2, 'b')
> 2 changed
CREATE TABLE t (id int PRIMARY KEY, s text UNIQUE CHECK (s <> 'x') CHECK (s <> 'y'),
  CHECK (id < p + 10), p int REFERENCES p ON DELETE CASCADE)
INSERT INTO t VALUES (1, 'a', 1)
> 1 changed
ALTER TABLE t DROP CONSTRAINT IF EXISTS t_s_check
INSERT INTO t VALUES (2, 'x', 1)
> 1 changed
fails 23514: INSERT INTO t VALUES (3, 'y', 1)
fails 42704: ALTER TABLE t DROP CONSTRAINT t_s_check
ALTER TABLE t RENAME p TO parent
ALTER TABLE t RENAME TO u
CREATE TABLE t (id int PRIMARY KEY, s text UNIQUE)
ALTER TABLE t DROP CONSTRAINT t_pkey1, DROP CONSTRAINT t_s_key1
ALTER TABLE u DROP CONSTRAINT t_s_key, DROP CONSTRAINT t_s_check1, DROP CONSTRAINT t_p_fkey
ALTER TABLE u ADD CHECK (id > 0), ADD CHECK (id > -1)
ALTER TABLE u DROP CONSTRAINT u_id_check1
ALTER TABLE u RENAME CONSTRAINT t_check TO near
fails 42710: ALTER TABLE u RENAME CONSTRAINT near TO u_id_check
ALTER INDEX t_pkey RENAME TO u_key
ALTER TABLE u DROP CONSTRAINT near, DROP CONSTRAINT u_key
INSERT INTO u VALUES (99, 'y', 7), (99, 'y', 7)
> 2 changed
CREATE TABLE a_table_with_a_name_that_is_rather_long (a_column_whose_name_is_rather_long int UNIQUE)
ALTER TABLE a_table_with_a_name_that_is_rather_long
  DROP CONSTRAINT a_table_with_a_name_that_is_r_a_column_whose_name_is_rather_key
-- Indexes.
CREATE INDEX ON p (lower(name))
CREATE INDEX ON p (lower(name))
ANALYZE
ALTER INDEX p_lower_idx1 RENAME TO by_name
fails 42P07: ALTER INDEX p_lower_idx RENAME TO by_name
ALTER INDEX IF EXISTS missing RENAME TO other
fails 42P01: ALTER INDEX missing RENAME TO other
DROP INDEX p_lower_idx, by_name CASCADE
CREATE UNIQUE INDEX i ON p (name)
ALTER TABLE p ADD CONSTRAINT one_name UNIQUE USING INDEX i
ALTER TABLE p RENAME CONSTRAINT one_name TO single
fails 23505: INSERT INTO p VALUES (3, 'a')
ALTER TABLE p DROP CONSTRAINT single
INSERT INTO t VALUES (1, 'a')
> 1 changed
CREATE UNIQUE INDEX i ON t (s)
ALTER TABLE t ADD PRIMARY KEY USING INDEX i
fails 23502: INSERT INTO t VALUES (2, NULL)
ALTER TABLE t DROP CONSTRAINT i
-- Old rows may violate a constraint that is not valid.
ALTER TABLE u ADD n int DEFAULT 0
fails 23514: ALTER TABLE u ADD CHECK (id < 50)
fails 23502: ALTER TABLE u ADD z int, ALTER z SET NOT NULL
ALTER TABLE u ADD CONSTRAINT small CHECK (id + n < 50) NOT VALID
ALTER TABLE u ADD FOREIGN KEY (parent) REFERENCES p NOT VALID
fails 23514: INSERT INTO u VALUES (60, 'z', 1)
fails 23503: INSERT INTO u VALUES (6, 'z', 8)
ALTER TABLE u ALTER n SET DEFAULT 1
ALTER TABLE u ADD c varchar(3) CHECK (c <> s), ADD r uuid DEFAULT gen_random_uuid()
ALTER TABLE u ALTER id TYPE numeric(9,2), DROP c
fails 23514: ALTER TABLE u VALIDATE CONSTRAINT small
fails 23503: ALTER TABLE u VALIDATE CONSTRAINT u_parent_fkey
DELETE FROM u WHERE id = 99
> 2 changed
ALTER TABLE u VALIDATE CONSTRAINT small, VALIDATE CONSTRAINT u_parent_fkey
SELECT id, s, parent, n FROM u ORDER BY id
> id numeric | s text | parent int4 | n int4
> 1.00 | a | 1 | 0
> 2.00 | x | 1 | 0
-- The default of an integer key.
CREATE TABLE one (id integer PRIMARY KEY DEFAULT 1, n int)
INSERT INTO one (n) VALUES (1)
> 1 changed
INSERT INTO one (n) VALUES (2) ON CONFLICT (id) DO UPDATE SET n = excluded.n
> 1 changed
CREATE TABLE two (id integer DEFAULT 7)
ALTER TABLE two ADD PRIMARY KEY (id)
INSERT INTO two DEFAULT VALUES
> 1 changed
CREATE TABLE three (id integer PRIMARY KEY)
ALTER TABLE three ALTER id SET DEFAULT 8
INSERT INTO three DEFAULT VALUES
> 1 changed
SELECT * FROM one, two, three
> id int4 | n int4 | id int4 | id int4
> 1 | 2 | 7 | 8
