-- The views of pg_catalog that migrations ask.
CREATE TYPE mood AS ENUM ('sad', 'fine')
CREATE TYPE "Role" AS ENUM ('USER')
CREATE TYPE Shade AS ENUM ('dark')
CREATE DOMAIN positive AS int CHECK (VALUE > 0)
CREATE TABLE author (id serial PRIMARY KEY, name varchar(20) NOT NULL UNIQUE, feels mood, tags text[])
CREATE TABLE "Book" (id bigint PRIMARY KEY, author_id int REFERENCES author ON DELETE CASCADE,
  price numeric(8,2) DEFAULT 1 CONSTRAINT Cheap CHECK (price < 100), isbn char(13), role "Role")
ALTER TABLE "Book" ADD CONSTRAINT "Book_isbn" UNIQUE (isbn)
ALTER TABLE "Book" ADD CONSTRAINT UK_Price UNIQUE (price)
ALTER TABLE "Book" ADD CONSTRAINT "FK_Again" FOREIGN KEY (author_id) REFERENCES author
CREATE INDEX By_Author ON "Book" (author_id)
CREATE UNIQUE INDEX "By_Price" ON "Book" (price, id)
CREATE VIEW names AS SELECT name FROM author
CREATE SEQUENCE ticket
SELECT relname, relkind FROM pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname = 'public' ORDER BY lower(relname) COLLATE "C"
SELECT conname, contype, confrelid::regclass::text, confdeltype, condeferrable FROM pg_constraint
  WHERE conrelid = '"Book"'::regclass ORDER BY conname
SELECT attname, attnum, atttypid::regtype::text, attnotnull, atthasdef FROM pg_attribute
  WHERE attrelid IN ('public.author'::regclass, '"Book"'::regclass) AND attnum > 0 AND NOT attisdropped
  ORDER BY attnum, attname, 3
SELECT attname, typname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
  WHERE attrelid = '"Book"'::regclass AND attnum > 0 ORDER BY attnum
SELECT tablename, indexname FROM pg_indexes WHERE schemaname = current_schema() ORDER BY 2
SELECT relname, indisunique, indisprimary FROM pg_index JOIN pg_class c ON c.oid = indexrelid
  WHERE indrelid = to_regclass('"Book"') ORDER BY 1
SELECT tablename FROM pg_catalog.pg_tables WHERE schemaname = 'public' ORDER BY 1
SELECT viewname FROM pg_views WHERE schemaname = 'public'
SELECT sequencename FROM pg_sequences ORDER BY 1
SELECT typname, typtype FROM pg_type WHERE typnamespace = 'public'::regnamespace AND typtype <> 'b' ORDER BY 1
SELECT enumlabel FROM pg_enum WHERE enumtypid = 'mood'::regtype ORDER BY enumsortorder
SELECT enumlabel FROM pg_enum e JOIN pg_type t ON t.oid = e.enumtypid WHERE typname = 'Role'
SELECT EXISTS (SELECT FROM pg_tables WHERE tablename = 'author')
SELECT to_regclass('public.author'), to_regclass('nothing'), to_regclass('AUTH' || 'OR'), to_regclass('no' || 'ne'), to_regclass(NULL)
SELECT to_regtype('mood'), to_regtype('int4'), to_regtype('nothing')
SELECT nextval('ticket'::regclass)
fails 42P01: SELECT 'nothing'::regclass
fails 42P01: SELECT ('no' || 'ne')::regclass
fails 42704: SELECT 'nothing'::regtype
WITH pg_class AS (SELECT 1 AS one) SELECT one FROM pg_class
refused 0AL01: CREATE VIEW relations AS SELECT relname FROM pg_class
