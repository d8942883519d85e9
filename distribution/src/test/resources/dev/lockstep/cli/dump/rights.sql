CREATE USER app PASSWORD 'app-password';
GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO app;
CREATE USER migrations PASSWORD 'migrations-password';
GRANT CREATE TO migrations;
CREATE ROLE "Tenant's";
CREATE ROLE readers;
CREATE ROLE ann IN ROLE readers;
CREATE ROLE clerk;

CREATE TABLE item (id SERIAL PRIMARY KEY, name TEXT);
CREATE TABLE secret (token TEXT);
REVOKE ALL ON secret FROM app;
CREATE SEQUENCE ticket;
GRANT USAGE ON SEQUENCE ticket TO ann;

CREATE SCHEMA billing;
ALTER SCHEMA billing OWNER TO "Tenant's";
GRANT USAGE ON SCHEMA billing TO readers, clerk;
CREATE TYPE billing.state AS ENUM ('open', 'paid');
ALTER TYPE billing.state OWNER TO "Tenant's";
CREATE TABLE billing.bill (id SERIAL PRIMARY KEY, number SERIAL, total INT);
ALTER TABLE billing.bill OWNER TO "Tenant's";
REVOKE TRUNCATE ON billing.bill FROM "Tenant's";
INSERT INTO billing.bill (total) VALUES (5);
GRANT INSERT ON billing.bill TO clerk;
CREATE VIEW billing.totals AS SELECT total FROM billing.bill;
ALTER VIEW billing.totals OWNER TO "Tenant's";
CREATE VIEW billing.leak AS SELECT token FROM secret;
ALTER VIEW billing.leak OWNER TO "Tenant's";
CREATE MATERIALIZED VIEW billing.sums AS SELECT sum(total) AS total FROM billing.bill;
ALTER TABLE billing.sums OWNER TO "Tenant's";
GRANT SELECT ON billing.totals, billing.leak, billing.sums TO readers;

CREATE FUNCTION bills() RETURNS BIGINT LANGUAGE sql SECURITY DEFINER
  AS $$ SELECT count(*) FROM billing.bill $$;
ALTER FUNCTION bills() OWNER TO "Tenant's";
GRANT EXECUTE ON FUNCTION bills() TO readers;
CREATE FUNCTION bills(above INT) RETURNS BIGINT LANGUAGE sql SECURITY DEFINER
  AS $$ SELECT count(*) FROM billing.bill WHERE total > 0 $$;
GRANT EXECUTE ON FUNCTION bills(INT) TO PUBLIC;

CREATE FEED changes ON ALL TABLES KEEP 3 DAYS;
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's" IN SCHEMA billing GRANT SELECT ON TABLES TO readers;
ALTER DEFAULT PRIVILEGES IN SCHEMA billing GRANT INSERT ON TABLES TO clerk;
GRANT CREATE ON DATABASE original TO clerk;
