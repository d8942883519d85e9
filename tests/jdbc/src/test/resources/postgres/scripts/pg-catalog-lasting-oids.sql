-- An object keeps its OID when it is renamed or rebuilt.
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE TABLE sale (id int PRIMARY KEY, amount int, note text)
CREATE INDEX by_note ON sale (note)
CREATE VIEW notes AS SELECT note FROM sale
CREATE SEQUENCE ticket
CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT n * 2'
CREATE TABLE seen (name text, id bigint)
INSERT INTO seen SELECT relname::text, oid::bigint FROM pg_class WHERE relname IN ('sale', 'by_note', 'notes', 'ticket')
> 4 changed
INSERT INTO seen SELECT typname::text, oid::bigint FROM pg_type WHERE typname = 'mood'
> 1 changed
INSERT INTO seen SELECT proname::text, oid::bigint FROM pg_proc WHERE proname = 'twice'
> 1 changed
ALTER TABLE sale RENAME TO deal
ALTER TABLE deal ALTER amount TYPE numeric(8,2)
ALTER INDEX by_note RENAME TO by_text
ALTER VIEW notes RENAME TO texts
ALTER SEQUENCE ticket RENAME TO token
ALTER TYPE mood RENAME TO temper
ALTER FUNCTION twice(int) RENAME TO doubled
CREATE TABLE sale (id int)
SELECT name, relname::text FROM seen JOIN pg_class c ON c.oid::bigint = seen.id ORDER BY 1
> name text | relname text
> by_note | by_text
> notes | texts
> sale | deal
> ticket | token
SELECT name, typname::text FROM seen JOIN pg_type t ON t.oid::bigint = seen.id
> name text | typname text
> mood | temper
SELECT name, proname::text FROM seen JOIN pg_proc p ON p.oid::bigint = seen.id
> name text | proname text
> twice | doubled
