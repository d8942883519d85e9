-- The source of the two dumps beside this file, whose object comments and blank lines were removed:
--   PGTZ=Europe/Berlin pg_dump shop > shop-copy.sql
--   PGTZ=Europe/Berlin pg_dump --clean --inserts shop > shop-clean-inserts.sql
SET timezone = 'Europe/Berlin';
CREATE EXTENSION citext;
CREATE SCHEMA audit;
CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE DOMAIN quantity AS integer NOT NULL DEFAULT 1 CHECK (VALUE >= 0);
CREATE DOMAIN few AS quantity CHECK (VALUE < 1000);
CREATE TYPE mood AS ENUM ('sad', 'it''s; fine');
CREATE TYPE pair AS (a integer, b text);
CREATE SEQUENCE document_seq START 100;
CREATE SEQUENCE "Order Seq" INCREMENT 50 MAXVALUE 9999 CYCLE;
CREATE TABLE customer (
  id serial PRIMARY KEY,
  email citext UNIQUE,
  nick text COLLATE any_case UNIQUE,
  country char(3) DEFAULT 'de',
  state varchar(9) DEFAULT 'new' CHECK (state IN ('new', 'a]b')) CHECK (state NOT IN ('x', 'y')),
  zip text CHECK (zip ~ '^[0-9]+$'),
  mood mood,
  since timestamptz DEFAULT now(),
  active boolean DEFAULT true);
CREATE TABLE bill (
  id integer PRIMARY KEY DEFAULT nextval('document_seq'),
  customer integer REFERENCES customer ON DELETE CASCADE,
  number serial,
  pieces few,
  total numeric(10,2) DEFAULT -1 CHECK (total <> -5),
  share numeric(10,2) GENERATED ALWAYS AS (total / 4) STORED,
  issued date CHECK (issued > '2000-01-01'),
  due date DEFAULT current_date + 7);
CREATE TABLE credit (id bigint PRIMARY KEY DEFAULT nextval('document_seq'), note text);
CREATE TABLE audit.bill (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, bill integer REFERENCES public.bill);
CREATE TABLE reading (id bigserial, taken date, kwh integer, PRIMARY KEY (id, taken)) PARTITION BY RANGE (taken);
CREATE TABLE reading_old (kwh integer, taken date NOT NULL, id bigint NOT NULL CHECK (id < 50));
ALTER TABLE reading ATTACH PARTITION reading_old DEFAULT;
CREATE TABLE reading_2026 PARTITION OF reading FOR VALUES FROM ('2026-01-01') TO ('2027-01-01') PARTITION BY HASH (id);
CREATE TABLE reading_2026_a PARTITION OF reading_2026 FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE INDEX ON reading (kwh) INCLUDE (id);
CREATE TABLE visit (day date, guests integer);
CREATE TABLE visit_2026 (CHECK (day >= '2026-01-01')) INHERITS (visit);
CREATE TABLE letter (id integer PRIMARY KEY, body oid, summary text);
CREATE TABLE sample (id integer PRIMARY KEY, t text, b bytea, f float8, u uuid, j jsonb, m money, i interval, a integer[], p pair,
  bits bit(3), at timestamp, clock time, zoned timetz, during int4range, EXCLUDE USING gist (during WITH &&));
CREATE UNIQUE INDEX sample_t ON sample (lower(t) text_pattern_ops DESC NULLS LAST) WHERE id > 0;
CREATE VIEW open_bill AS SELECT * FROM bill;
CREATE FUNCTION one() RETURNS integer BEGIN ATOMIC DELETE FROM credit; DELETE FROM credit; SELECT CASE WHEN true THEN 1 END; END;
CREATE RULE keep AS ON UPDATE TO visit DO INSTEAD (DELETE FROM credit; DELETE FROM credit);
CREATE POLICY own ON bill USING (true);
ALTER TABLE bill ENABLE ROW LEVEL SECURITY;
COMMENT ON TABLE bill IS 'what customers owe';
GRANT SELECT ON bill TO PUBLIC;

INSERT INTO customer (email, nick, mood, since) VALUES ('Ann@example.org', 'Ann', 'it''s; fine', '2026-07-01 01:30:00.12+02');
INSERT INTO bill (customer, pieces, total, issued, due) VALUES (1, 9, 10, '2026-03-01', NULL), (1, 100, 0.30, '2026-03-02', NULL);
INSERT INTO credit (note) VALUES ('first');
INSERT INTO audit.bill (bill) VALUES (100);
INSERT INTO reading (taken, kwh) VALUES ('2025-06-01', 10), ('2026-06-01', 20);
INSERT INTO visit VALUES ('2025-01-01', 1);
INSERT INTO visit_2026 VALUES ('2026-01-01', 2);
INSERT INTO letter VALUES (1, lo_from_bytea(50001, 'Hello'), NULL), (2, lo_from_bytea(50002, ''), NULL);
INSERT INTO sample VALUES
  (1, E'a\tb\nc\\N \\. it''s; Zoë', '\x00ff', 'Infinity', '7c9e6679-7425-40de-944b-e07fc1f90ae7', '12', -1234.5, '2 days', '{1,2}', (1, 'x'),
   '010', '2026-03-01 10:00:00.1234', '10:00:00.5', '10:00+02', '[1,3)');
INSERT INTO sample (id, t, f) VALUES (2, '', 0.1);
