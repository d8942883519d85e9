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
> relname name | relkind char
> author | r
> author_id_seq | S
> author_name_key | i
> author_pkey | i
> Book | r
> Book_isbn | i
> Book_pkey | i
> by_author | i
> By_Price | i
> names | v
> ticket | S
> uk_price | i
SELECT conname, contype, confrelid::regclass::text, confdeltype, condeferrable FROM pg_constraint
  WHERE conrelid = '"Book"'::regclass ORDER BY conname
> conname name | contype char | confrelid text | confdeltype char | condeferrable bool
> Book_author_id_fkey | f | author | c | f
> Book_isbn | u | - | ' ' | f
> Book_pkey | p | - | ' ' | f
> FK_Again | f | author | a | f
> cheap | c | - | ' ' | f
> uk_price | u | - | ' ' | f
SELECT attname, attnum, atttypid::regtype::text, attnotnull, atthasdef FROM pg_attribute
  WHERE attrelid IN ('public.author'::regclass, '"Book"'::regclass) AND attnum > 0 AND NOT attisdropped
  ORDER BY attnum, attname, 3
> attname name | attnum int2 | atttypid text | attnotnull bool | atthasdef bool
> id | 1 | bigint | t | f
> id | 1 | integer | t | t
> author_id | 2 | integer | f | f
> name | 2 | character varying | t | f
> feels | 3 | mood | f | f
> price | 3 | numeric | f | t
> isbn | 4 | character | f | f
> tags | 4 | text[] | f | f
> role | 5 | "Role" | f | f
SELECT attname, typname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
  WHERE attrelid = '"Book"'::regclass AND attnum > 0 ORDER BY attnum
> attname name | typname name
> id | int8
> author_id | int4
> price | numeric
> isbn | bpchar
> role | Role
SELECT tablename, indexname FROM pg_indexes WHERE schemaname = current_schema() ORDER BY 2
> tablename name | indexname name
> Book | Book_isbn
> Book | Book_pkey
> Book | By_Price
> author | author_name_key
> author | author_pkey
> Book | by_author
> Book | uk_price
SELECT relname, indisunique, indisprimary FROM pg_index JOIN pg_class c ON c.oid = indexrelid
  WHERE indrelid = to_regclass('"Book"') ORDER BY 1
> relname name | indisunique bool | indisprimary bool
> Book_isbn | t | f
> Book_pkey | t | t
> By_Price | t | f
> by_author | f | f
> uk_price | t | f
SELECT tablename FROM pg_catalog.pg_tables WHERE schemaname = 'public' ORDER BY 1
> tablename name
> Book
> author
SELECT viewname FROM pg_views WHERE schemaname = 'public'
> viewname name
> names
SELECT sequencename FROM pg_sequences ORDER BY 1
> sequencename name
> author_id_seq
> ticket
SELECT typname, typtype FROM pg_type WHERE typnamespace = 'public'::regnamespace AND typtype <> 'b' ORDER BY 1
> typname name | typtype char
> Book | c
> Role | e
> author | c
> mood | e
> names | c
> positive | d
> shade | e
SELECT enumlabel FROM pg_enum WHERE enumtypid = 'mood'::regtype ORDER BY enumsortorder
> enumlabel name
> sad
> fine
SELECT enumlabel FROM pg_enum e JOIN pg_type t ON t.oid = e.enumtypid WHERE typname = 'Role'
> enumlabel name
> USER
SELECT EXISTS (SELECT FROM pg_tables WHERE tablename = 'author')
> exists bool
> t
SELECT to_regclass('public.author'), to_regclass('nothing'), to_regclass('AUTH' || 'OR'), to_regclass('no' || 'ne'), to_regclass(NULL)
> to_regclass regclass | to_regclass regclass | to_regclass regclass | to_regclass regclass | to_regclass regclass
> author | NULL | author | NULL | NULL
SELECT to_regtype('mood'), to_regtype('int4'), to_regtype('nothing')
> to_regtype regtype | to_regtype regtype | to_regtype regtype
> mood | integer | NULL
SELECT nextval('ticket'::regclass)
> nextval int8
> 1
fails 42P01: SELECT 'nothing'::regclass
fails 42P01: SELECT ('no' || 'ne')::regclass
fails 42704: SELECT 'nothing'::regtype
WITH pg_class AS (SELECT 1 AS one) SELECT one FROM pg_class
> one int4
> 1
refused 0AL01: CREATE VIEW relations AS SELECT relname FROM pg_class
