-- Several schemas, with equal names and with references between them.
CREATE SCHEMA billing;
CREATE SCHEMA "Old Books";
CREATE SCHEMA unused;
CREATE TYPE billing.state AS ENUM ('open', 'paid');
CREATE DOMAIN billing.cents AS int CHECK (VALUE >= 0);
CREATE SEQUENCE billing.number START 100;
CREATE TABLE payer (id serial PRIMARY KEY, name text DEFAULT 'billing∷text', last billing.state);
CREATE TABLE billing.payer (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, iban text UNIQUE);
CREATE TABLE billing.bill (
  id serial PRIMARY KEY,
  payer int REFERENCES public.payer,
  number bigint DEFAULT nextval('billing.number'),
  state billing.state DEFAULT 'open'::billing.state,
  history billing.state[],
  amount billing.cents);
CREATE TABLE "Old Books"."Bill" (id serial PRIMARY KEY, bill int REFERENCES billing.bill);
CREATE INDEX by_payer ON billing.bill (payer) WHERE amount > 0;
ALTER TABLE billing.bill ADD CONSTRAINT one_number UNIQUE (number);
ALTER SEQUENCE billing.bill_id_seq RENAME TO bill_ids;
COMMENT ON TABLE billing.bill IS 'What is owed';
COMMENT ON COLUMN "Old Books"."Bill".bill IS 'The copy';
CREATE FUNCTION billing.sum_of(wanted billing.state) RETURNS bigint LANGUAGE sql
  AS 'SELECT sum(amount) FROM billing.bill WHERE state = wanted';
COMMENT ON FUNCTION billing.sum_of(billing.state) IS 'In cents';
CREATE FUNCTION billing.archive() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN INSERT INTO "Old Books"."Bill" (bill) VALUES (NEW.id); RETURN NEW; END';
CREATE TRIGGER archived AFTER INSERT ON billing.bill FOR EACH ROW EXECUTE FUNCTION billing.archive();
CREATE VIEW billing.owed AS
  SELECT payer.name, bill.amount, billing.sum_of('open') FROM billing.bill JOIN payer ON payer.id = bill.payer;
CREATE VIEW accounts AS
  SELECT public.payer.name, billing.payer.iban FROM public.payer JOIN billing.payer USING (id);
INSERT INTO payer (last) VALUES ('paid');
INSERT INTO billing.payer (iban) VALUES ('DE1');
INSERT INTO billing.bill (payer, amount, history) VALUES (1, 250, '{open,paid}');
