-- Several schemas, with equal names in them.
CREATE SCHEMA billing
CREATE SCHEMA IF NOT EXISTS billing
fails 42P06: CREATE SCHEMA billing
fails 42939: CREATE SCHEMA pg_mine
CREATE SCHEMA "Mixed Case"
CREATE TABLE invoice (id int PRIMARY KEY, note text)
CREATE TABLE billing.invoice (id serial PRIMARY KEY, note text UNIQUE, total int CHECK (invoice.total >= 0))
CREATE TABLE "Mixed Case".Invoice (id int PRIMARY KEY, note text)
CREATE TABLE "billing.invoice" (id int, note text)
fails 3F000: CREATE TABLE nowhere.invoice (id int)
fails 42P07: CREATE TABLE billing.invoice (id int)
INSERT INTO invoice VALUES (1, 'public')
> 1 changed
INSERT INTO billing.invoice (note, total) VALUES ('billing', 5) RETURNING invoice.id, billing.invoice.note
> id serial | note text
> 1 | billing
INSERT INTO "Mixed Case".invoice VALUES (1, 'mixed')
> 1 changed
INSERT INTO "billing.invoice" VALUES (1, 'dot')
> 1 changed
SELECT note FROM "billing.invoice" UNION ALL SELECT note FROM "billing"."invoice" UNION ALL SELECT note FROM "Mixed Case".INVOICE ORDER BY 1
> note text
> billing
> dot
> mixed
SELECT public.invoice.note, billing.invoice.note FROM invoice JOIN billing.invoice ON public.invoice.id = billing.invoice.id
> note text | note text
> public | billing
SELECT billing.invoice.* FROM billing.invoice
> id serial | note text | total int4
> 1 | billing | 5
SELECT invoice.* FROM billing.invoice WHERE invoice.id = 1 FOR UPDATE OF invoice
> id serial | note text | total int4
> 1 | billing | 5
SELECT (SELECT invoice.note || public.invoice.note FROM billing.invoice) AS notes FROM invoice
> notes text
> billingpublic
SELECT to_jsonb(invoice) AS whole, invoice.id FROM billing.invoice
> whole jsonb | id serial
> {"id": 1, "note": "billing", "total": 5} | 1
fails 42P09: SELECT invoice.note FROM invoice, billing.invoice
TABLE billing.invoice
> id serial | note text | total int4
> 1 | billing | 5
UPDATE billing.invoice SET total = total RETURNING to_jsonb(invoice) AS whole
> whole jsonb
> {"id": 1, "note": "billing", "total": 5}
SELECT billing.note FROM invoice billing
> note text
> public
WITH invoice AS (SELECT 'common'::text AS note) SELECT invoice.note, b.note, p.note FROM invoice, billing.invoice b, public.invoice p
> note text | note text | note text
> common | billing | public
INSERT INTO billing.invoice (id, note, total) VALUES (1, 'x', 1) ON CONFLICT ON CONSTRAINT invoice_pkey DO UPDATE SET total = invoice.total + excluded.total RETURNING total
> total int4
> 6
UPDATE billing.invoice SET total = invoice.total + p.id FROM public.invoice p WHERE p.id = invoice.id RETURNING total
> total int4
> 7
WITH gone AS (DELETE FROM "Mixed Case".invoice RETURNING note) SELECT note FROM gone
> note text
> mixed
fails 23505: INSERT INTO billing.invoice (id, note) VALUES (7, 'billing')
fails 42P01: SELECT * FROM billing.missing
fails 42P01: SELECT * FROM nowhere.invoice
CREATE TABLE billing.order (id int)
SELECT count(*) FROM billing.order
> count int8
> 0

-- Indexes, keys, sequences and views.
CREATE INDEX by_note ON invoice (note)
CREATE INDEX by_note ON billing.invoice (note)
CREATE INDEX ON billing.invoice (total)
DROP INDEX billing.invoice_total_idx
ALTER INDEX billing.by_note RENAME TO by_text
DROP INDEX by_note
DROP INDEX billing.by_text
ALTER TABLE invoice ADD CONSTRAINT one_note UNIQUE (note)
ALTER TABLE billing.invoice ADD CONSTRAINT one_note UNIQUE (note, total)
ALTER TABLE billing.invoice RENAME CONSTRAINT one_note TO one_pair
ALTER TABLE billing.invoice DROP CONSTRAINT one_pair
ALTER TABLE billing.invoice DROP CONSTRAINT invoice_total_check
fails 23505: INSERT INTO invoice VALUES (2, 'public')
CREATE TABLE line (id int PRIMARY KEY, invoice int REFERENCES billing.invoice ON DELETE CASCADE)
INSERT INTO line VALUES (1, 1)
> 1 changed
fails 23503: INSERT INTO line VALUES (2, 99)
CREATE SEQUENCE number START 10
CREATE SEQUENCE billing.number START 500
SELECT nextval('billing.number')
> nextval int8
> 500
SELECT nextval('number')
> nextval int8
> 10
SELECT setval('"billing"."number"'::regclass, 600)
> setval int8
> 600
SELECT pg_get_serial_sequence('billing.invoice', 'id')
> pg_get_serial_sequence text
> billing.invoice_id_seq
SELECT setval('billing.invoice_id_seq', 40)
> setval int8
> 40
fails 3F000: SELECT nextval('nowhere.number')
DROP SEQUENCE IF EXISTS nowhere.number
DROP TYPE IF EXISTS nowhere.state
fails 3F000: DROP SEQUENCE nowhere.number
ALTER TABLE IF EXISTS nowhere.invoice ADD more int
CREATE VIEW notes AS SELECT invoice.note FROM billing.invoice
COMMENT ON COLUMN billing.invoice.note IS 'what it is for'
ALTER TABLE billing.invoice RENAME TO bill
SELECT * FROM notes
> note text
> billing
ALTER TABLE billing.bill RENAME TO invoice

-- Types, routines and triggers.
CREATE TYPE state AS ENUM ('on', 'off')
CREATE TYPE billing.state AS ENUM ('open', 'paid')
CREATE DOMAIN billing.amount AS int CHECK (VALUE > 0)
CREATE TABLE billing.payment (id bigint DEFAULT nextval('billing.number'), state billing.state, amount billing.amount, origin text)
SELECT 'paid'::billing.state::text AS a, CAST('on' AS public.state)::text AS b
> a text | b text
> paid | on
fails 22P02: SELECT 'on'::billing.state
CREATE FUNCTION which() RETURNS text LANGUAGE sql AS $$ SELECT 'public' $$
CREATE FUNCTION billing.which() RETURNS text LANGUAGE sql AS $$ SELECT 'billing' $$
CREATE FUNCTION first_note() RETURNS text LANGUAGE sql AS $$ SELECT invoice.note FROM invoice WHERE id = 1 $$
CREATE FUNCTION bound_note() RETURNS text LANGUAGE sql RETURN (SELECT note FROM invoice WHERE id = 1)
CREATE FUNCTION billed_note() RETURNS text LANGUAGE plpgsql SET search_path = billing, public AS $$ DECLARE r invoice%ROWTYPE; s state := 'paid'; BEGIN SELECT * INTO r FROM invoice WHERE id = 1; RETURN r.total || first_note() || s; END $$
CREATE FUNCTION billing.invoices(least_id billing.invoice.id%TYPE) RETURNS SETOF billing.invoice LANGUAGE sql AS $$ SELECT * FROM billing.invoice WHERE id >= invoices.least_id $$
CREATE FUNCTION billing.stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.origin := TG_TABLE_SCHEMA || '.' || TG_TABLE_NAME; RETURN NEW; END $$
CREATE TRIGGER stamp BEFORE INSERT ON billing.payment FOR EACH ROW WHEN (NEW.state = 'open'::billing.state) EXECUTE FUNCTION billing.stamp()
CREATE PROCEDURE billing.pay(n billing.amount) LANGUAGE plpgsql AS $$ DECLARE s billing.state := 'open'; BEGIN INSERT INTO billing.payment (state, amount) VALUES (s, n); END $$
CALL billing.pay(n => 3)
SELECT id, state::text, amount, origin FROM billing.payment
> id bigserial | state text | amount int4 | origin text
> 601 | open | 3 | billing.payment
SELECT which(), billing.which(), first_note()
> which text | which text | first_note text
> public | billing | public
SELECT * FROM billing.which()
> which text
> billing
SELECT billed_note()
> billed_note text
> 7billingpaid
SELECT invoices.note FROM billing.invoices(1)
> note text
> billing

-- The search path.
SELECT current_schema()::text, current_schemas(true)::text
> current_schema text | current_schemas text
> public | {pg_catalog,public}
refused 0AL01: CREATE TABLE owned (tenant text DEFAULT current_schema())
SET search_path = billing, public
SELECT current_schema()::text, current_schemas(false)::text
> current_schema text | current_schemas text
> billing | {billing,public}
SELECT note, which(), first_note(), 'paid'::state::text AS state FROM invoice
> note text | which text | first_note text | state text
> billing | billing | billing | paid
SELECT bound_note()
> bound_note text
> public
SELECT count(*) FROM line
> count int8
> 1
SELECT nextval('number')
> nextval int8
> 602
SELECT public.which(), note FROM public.invoice
> which text | note text
> public | public
CREATE VIEW both_notes AS SELECT invoice.note AS own, p.note AS other FROM invoice, public.invoice p
CREATE TABLE line (id int PRIMARY KEY, parent int REFERENCES line, state state)
INSERT INTO line VALUES (5, 5, 'open')
> 1 changed
DO $$ BEGIN CREATE TABLE made (id int); INSERT INTO made SELECT id FROM line; END $$
SET SCHEMA 'billing'
fails 42P01: SELECT * FROM notes
fails 42883: SELECT first_note()
DROP TABLE IF EXISTS "billing.invoice"
SELECT set_config('search_path', '', false)
> set_config text
> ''
SELECT current_schema()::text
> current_schema text
> NULL
fails 3F000: CREATE TABLE lost (id int)
fails 42P01: SELECT * FROM invoice
RESET search_path
SELECT * FROM billing.both_notes
> own text | other text
> billing | public
SELECT * FROM billing.made
> id int4
> 5
SELECT note FROM "billing.invoice"
> note text
> dot

-- Moving, renaming and dropping.
DROP FUNCTION bound_note
CREATE SCHEMA archive
CREATE TABLE route (id serial PRIMARY KEY, town text, number bigint GENERATED BY DEFAULT AS IDENTITY)
CREATE INDEX by_town ON route (town)
CREATE VIEW towns AS SELECT route.town FROM route
INSERT INTO route (town) VALUES ('Bergen')
> 1 changed
ALTER TABLE route SET SCHEMA archive
fails 42P01: SELECT * FROM route
INSERT INTO archive.route (town) VALUES ('Turku') RETURNING id, number
> id serial | number bigserial
> 2 | 2
SELECT * FROM towns ORDER BY 1
> town text
> Bergen
> Turku
SELECT pg_get_serial_sequence('archive.route', 'id')
> pg_get_serial_sequence text
> archive.route_id_seq
DROP INDEX archive.by_town
ALTER TABLE IF EXISTS route SET SCHEMA archive
fails 42P07: ALTER TABLE invoice SET SCHEMA billing
fails 3F000: ALTER TABLE invoice SET SCHEMA nowhere
ALTER VIEW towns SET SCHEMA archive
ALTER SEQUENCE number SET SCHEMA archive
ALTER TYPE state SET SCHEMA archive
ALTER FUNCTION which() SET SCHEMA archive
SELECT archive.which(), 'on'::archive.state::text AS state, count(*) FROM archive.towns
> which text | state text | count int8
> public | on | 2
ALTER TABLE archive.route SET SCHEMA public
SELECT count(*) FROM route
> count int8
> 2
CREATE FUNCTION billing.marked(t text) RETURNS text LANGUAGE sql SET search_path = billing, sales AS $$ SELECT t || which() $$
CREATE VIEW billing.marks AS SELECT billing.marked(note) FROM billing.invoice
ALTER SCHEMA billing RENAME TO sales
CREATE OR REPLACE FUNCTION sales.which() RETURNS text LANGUAGE sql AS $$ SELECT 'sales' $$
SELECT * FROM sales.marks
> marked text
> billingsales
fails 2BP01: DROP FUNCTION sales.marked
fails 42P01: SELECT * FROM billing.invoice
SELECT * FROM notes
> note text
> billing
INSERT INTO sales.payment (state, amount) VALUES ('open', 2) RETURNING id, origin
> id bigserial | origin text
> 603 | sales.payment
fails 23503: INSERT INTO line VALUES (2, 99)
fails 2BP01: DROP SCHEMA sales
fails 3F000: DROP SCHEMA billing
DROP SCHEMA IF EXISTS billing, sales, archive CASCADE
fails 42P01: SELECT * FROM notes
INSERT INTO line VALUES (2, 99)
> 1 changed
CREATE SCHEMA sales
CREATE TABLE sales.invoice (id int)
DROP SCHEMA public CASCADE
CREATE SCHEMA public
fails 42P01: SELECT * FROM invoice
SELECT count(*) FROM sales.invoice
> count int8
> 0
DROP SCHEMA sales, "Mixed Case" CASCADE
