-- The objects that 0.5.0 has added.
CREATE SCHEMA billing;
CREATE SEQUENCE billing.dial MAXVALUE 2 CYCLE;
CREATE TABLE billing.invoice (
  id SERIAL PRIMARY KEY, tokens NUMERIC(38,18), issued TIMESTAMP DEFAULT now(), settled TIMESTAMPTZ
);
CREATE VIEW billing.thirds AS SELECT id, tokens / 3 AS third, settled::date AS settled_on FROM billing.invoice;
INSERT INTO billing.invoice (tokens, issued, settled) VALUES
  (10.000000000000000001, '2026-07-01 23:30:00', '2026-07-01 23:30:00+00');

CREATE FUNCTION is_even(n INT) RETURNS BOOLEAN IMMUTABLE RETURN n % 2 = 0;
CREATE TABLE booking (
  id INT PRIMARY KEY,
  room INT CHECK (is_even(room)),
  during DATERANGE,
  client INET,
  tenant TEXT COLLATE "de-x-icu",
  extras JSONB,
  voucher INT UNIQUE NULLS NOT DISTINCT,
  receipt UUID DEFAULT uuidv7(),
  EXCLUDE USING gist (room WITH =, during WITH &&)
);
CREATE INDEX by_extras ON booking USING gin (extras);
INSERT INTO booking (id, room, during, client, tenant, extras, voucher) VALUES
  (1, 2, '[2026-07-01,2026-07-05)', '10.0.0.10', 'Zimmer', '{"cot": true}', NULL),
  (2, 4, '[2026-07-01,2026-07-05)', '10.0.0.9', 'adler', '{}', 1);
CREATE INDEX CONCURRENTLY by_client ON booking (client);

-- Its lone serial column is no key.
CREATE TABLE remark (line SERIAL, words TEXT);
CREATE FEED remarks ON booking KEEP 1 HOUR;
CREATE MATERIALIZED VIEW occupied AS SELECT count(*) FROM booking;
CREATE VIEW rooms AS SELECT id, room FROM booking;
CREATE FUNCTION remark_on() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO remark (words) VALUES (TG_WHEN || ' ' || TG_LEVEL); RETURN NULL; END $$;
CREATE TRIGGER per_statement AFTER DELETE ON booking FOR EACH STATEMENT EXECUTE FUNCTION remark_on();
CREATE TRIGGER in_place INSTEAD OF INSERT ON rooms FOR EACH ROW EXECUTE FUNCTION remark_on();
CREATE PROCEDURE remark_in(target TEXT) LANGUAGE plpgsql AS $$
BEGIN EXECUTE format('INSERT INTO %I (words) VALUES (%L)', target, 'dynamic'); END $$;
