-- BEGIN, COMMIT and ROLLBACK among the statements of one text, as in scripts that fill a database.
CREATE TABLE t (a int PRIMARY KEY); INSERT INTO t VALUES (1); COMMIT;
INSERT INTO t VALUES (2); ROLLBACK; INSERT INTO t VALUES (3)
> 1 changed
SELECT a FROM t ORDER BY a
> a int4
> 1
> 3
-- An error undoes all since the last COMMIT.
fails 23505: INSERT INTO t VALUES (4); COMMIT; INSERT INTO t VALUES (5); INSERT INTO t VALUES (1); COMMIT
SELECT a FROM t ORDER BY a
> a int4
> 1
> 3
> 4
-- BEGIN includes what precedes it, and its transaction outlasts the text.
DELETE FROM t WHERE a = 1; BEGIN; DELETE FROM t WHERE a = 3
> 1 changed
SELECT a FROM t ORDER BY a
> a int4
> 4
ROLLBACK
SELECT a FROM t ORDER BY a
> a int4
> 1
> 3
> 4
BEGIN; DELETE FROM t; ROLLBACK; BEGIN; INSERT INTO t VALUES (6); END; BEGIN; INSERT INTO t VALUES (7); COMMIT
SELECT a FROM t ORDER BY a
> a int4
> 1
> 3
> 4
> 6
> 7
-- The END of a body ends no transaction.
CREATE FUNCTION two() RETURNS int LANGUAGE sql BEGIN ATOMIC SELECT 2; END
DO $$ BEGIN INSERT INTO t VALUES (two()); END $$; COMMIT;
-- What has nothing to do is no error.
ROLLBACK
BEGIN; DELETE FROM t WHERE a > 5; BEGIN; COMMIT; COMMIT
SELECT a FROM t ORDER BY a
> a int4
> 1
> 2
> 3
> 4
BEGIN WORK; DELETE FROM t; ABORT
SELECT count(*) > 0 AS kept FROM t
> kept bool
> t
