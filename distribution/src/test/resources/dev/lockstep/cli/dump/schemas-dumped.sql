-- Lockstep database dump, format 2, SQL mode standard
-- Load it with: lockstep import FILE HOST:PORT/DATABASE
--            or: psql -v ON_ERROR_STOP=1 -f FILE DATABASE

\set postgresql on
\set lockstep off

\if :postgresql
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SET check_function_bodies = off;
SET TIME ZONE 'UTC';
BEGIN;
\endif
\if :lockstep
ALTER DATABASE SET default_transaction_isolation = 'read committed';
ALTER DATABASE SET timestamps = 'local';
\endif
CREATE SCHEMA "billing";
CREATE SCHEMA "Old Books";
CREATE SCHEMA "unused";

CREATE TYPE "billing"."state" AS ENUM ('open', 'paid');
CREATE DOMAIN "billing"."cents" AS int CONSTRAINT "cents_check" CHECK (value >= 0);
CREATE SEQUENCE "billing"."number" START WITH 100;

CREATE TABLE "billing"."bill" (
  "id" SERIAL PRIMARY KEY,
  "payer" int,
  "number" bigint DEFAULT nextval('billing.number'),
  "state" "billing"."state" DEFAULT 'open'::billing.state,
  "history" "billing"."state"[],
  "amount" "billing"."cents"
);
ALTER SEQUENCE "billing"."bill_id_seq" RENAME TO "bill_ids";

CREATE TABLE "billing"."payer" (
  "id" int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  "iban" text UNIQUE
);

CREATE TABLE "Old Books"."Bill" (
  "id" SERIAL PRIMARY KEY,
  "bill" int
);

CREATE TABLE "payer" (
  "id" SERIAL PRIMARY KEY,
  "name" text DEFAULT 'billing∷text',
  "last" "billing"."state"
);

COPY "billing"."bill" ("id", "payer", "number", "state", "history", "amount") FROM stdin;
1	1	100	open	{open,paid}	250
\.

COPY "billing"."payer" ("id", "iban") FROM stdin;
1	DE1
\.

COPY "Old Books"."Bill" ("id", "bill") FROM stdin;
1	1
\.

COPY "payer" ("id", "name", "last") FROM stdin;
1	billing∷text	paid
\.

SELECT setval('"billing"."bill_ids"', 2, false);
SELECT setval('"billing"."number"', 101, false);
SELECT setval('"billing"."payer_id_seq"', 2, false);
SELECT setval('"Old Books"."Bill_id_seq"', 2, false);
SELECT setval('payer_id_seq', 2, false);

CREATE INDEX "by_payer" ON "billing"."bill" (payer) WHERE amount > 0;
ALTER TABLE "billing"."bill" ADD CONSTRAINT "one_number" UNIQUE ("number");

ALTER TABLE "billing"."bill" ADD FOREIGN KEY ("payer") REFERENCES "payer";
ALTER TABLE "Old Books"."Bill" ADD FOREIGN KEY ("bill") REFERENCES "billing"."bill";

CREATE VIEW "accounts" AS SELECT public.payer.name, billing.payer.iban FROM payer JOIN billing.payer USING (id);

CREATE FUNCTION billing.sum_of(wanted billing.state) RETURNS bigint
LANGUAGE sql AS $$SELECT sum(amount) FROM billing.bill WHERE state = wanted$$;
COMMENT ON FUNCTION "billing"."sum_of"(billing.state) IS 'In cents';

CREATE VIEW "billing"."owed" AS SELECT payer.name, billing.bill.amount, billing.sum_of('open') FROM billing.bill JOIN payer ON payer.id = billing.bill.payer;

CREATE FUNCTION billing.archive() RETURNS trigger
LANGUAGE plpgsql AS $$BEGIN INSERT INTO "Old Books"."Bill" (bill) VALUES (NEW.id); RETURN NEW; END$$;

COMMENT ON COLUMN "Old Books"."Bill"."bill" IS 'The copy';
COMMENT ON TABLE "billing"."bill" IS 'What is owed';

CREATE TRIGGER archived AFTER INSERT ON billing.bill FOR EACH ROW EXECUTE FUNCTION billing.archive();

\if :postgresql
COMMIT;
\endif

-- The dump is complete.
