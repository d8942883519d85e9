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

CREATE TYPE "billing"."state" AS ENUM ('open', 'paid');
CREATE SEQUENCE "billing"."bill_number_seq";
CREATE SEQUENCE "ticket";

CREATE TABLE "billing"."bill" (
  "id" SERIAL PRIMARY KEY,
  "number" INTEGER DEFAULT nextval('"billing"."bill_number_seq"') NOT NULL,
  "total" INT
);
ALTER SEQUENCE "billing"."bill_number_seq" OWNED BY "billing"."bill"."number";

CREATE TABLE "item" (
  "id" SERIAL PRIMARY KEY,
  "name" TEXT
);

CREATE TABLE "secret" (
  "token" TEXT
);

COPY "billing"."bill" ("id", "number", "total") FROM stdin;
1	1	5
\.

COPY "item" ("id", "name") FROM stdin;
\.

COPY "secret" ("token") FROM stdin;
\.

SELECT setval('"billing"."bill_id_seq"', 2, false);
SELECT setval('"billing"."bill_number_seq"', 2, false);
SELECT setval('item_id_seq', 1, false);
SELECT setval('ticket', 1, false);


\if :lockstep
CREATE FEED "changes" ON ALL TABLES KEEP 3 DAYS;
\endif

CREATE VIEW "billing"."leak" AS SELECT token FROM secret;

CREATE MATERIALIZED VIEW "billing"."sums" ("total") AS SELECT sum(total) AS total FROM billing.bill WITH NO DATA;

CREATE VIEW "billing"."totals" AS SELECT total FROM billing.bill;

CREATE FUNCTION bills() RETURNS BIGINT
LANGUAGE sql SECURITY DEFINER AS $$ SELECT count(*) FROM billing.bill $$;
REVOKE EXECUTE ON FUNCTION "bills"() FROM PUBLIC;

CREATE FUNCTION bills(above INT) RETURNS BIGINT
LANGUAGE sql SECURITY DEFINER AS $$ SELECT count(*) FROM billing.bill WHERE total > 0 $$;
REFRESH MATERIALIZED VIEW "billing"."sums";



\if :lockstep
CREATE ROLE IF NOT EXISTS "Tenant's";
CREATE ROLE IF NOT EXISTS "ann";
CREATE ROLE IF NOT EXISTS "app";
CREATE ROLE IF NOT EXISTS "clerk";
CREATE ROLE IF NOT EXISTS "migrations";
CREATE ROLE IF NOT EXISTS "readers";
GRANT "readers" TO "ann";
\endif
\if :postgresql
DO $roles$
DECLARE present name[] := ARRAY(SELECT rolname FROM pg_roles);
BEGIN
  IF 'Tenant''s' <> ALL (present) THEN CREATE ROLE "Tenant's"; END IF;
  IF 'ann' <> ALL (present) THEN CREATE ROLE "ann"; END IF;
  IF 'app' <> ALL (present) THEN CREATE ROLE "app"; END IF;
  IF 'clerk' <> ALL (present) THEN CREATE ROLE "clerk"; END IF;
  IF 'migrations' <> ALL (present) THEN CREATE ROLE "migrations"; END IF;
  IF 'readers' <> ALL (present) THEN CREATE ROLE "readers"; END IF;
  IF 'readers' <> ALL (present) THEN GRANT "readers" TO "ann"; END IF;
END $roles$;
\endif
\if :lockstep
ALTER SCHEMA "public" OWNER TO "pg_database_owner";
\endif
ALTER SCHEMA "billing" OWNER TO "Tenant's";
ALTER TYPE "billing"."state" OWNER TO "Tenant's";
ALTER TABLE "billing"."bill" OWNER TO "Tenant's";
ALTER TABLE "billing"."leak" OWNER TO "Tenant's";
ALTER TABLE "billing"."sums" OWNER TO "Tenant's";
ALTER TABLE "billing"."totals" OWNER TO "Tenant's";
\if :lockstep
ALTER TABLE "changes" OWNER TO "pg_database_owner";
ALTER TABLE "item" OWNER TO "pg_database_owner";
ALTER TABLE "secret" OWNER TO "pg_database_owner";
ALTER SEQUENCE "billing"."bill_number_seq" OWNER TO "Tenant's";
ALTER SEQUENCE "ticket" OWNER TO "pg_database_owner";
\endif
ALTER FUNCTION "bills"() OWNER TO "Tenant's";
\if :lockstep
ALTER FUNCTION "bills"(INT) OWNER TO "pg_database_owner";
GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO "app";
\endif
GRANT CREATE ON DATABASE :"DBNAME" TO "clerk";
GRANT USAGE ON SCHEMA "billing" TO "clerk";
GRANT USAGE ON SCHEMA "billing" TO "readers";
REVOKE TRUNCATE ON TABLE "billing"."bill" FROM "Tenant's";
GRANT INSERT ON TABLE "billing"."bill" TO "clerk";
GRANT SELECT ON TABLE "billing"."leak" TO "readers";
GRANT SELECT ON TABLE "billing"."sums" TO "readers";
GRANT SELECT ON TABLE "billing"."totals" TO "readers";
GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLE "item" TO "app";
REVOKE SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLE "secret" FROM "app";
GRANT USAGE ON SEQUENCE "ticket" TO "ann";
GRANT SELECT, UPDATE ON SEQUENCE "ticket" TO "app";
GRANT EXECUTE ON FUNCTION "bills"() TO "readers";
\if :lockstep
GRANT CREATE TO "migrations";
\endif
\if :postgresql
GRANT ALL ON DATABASE :"DBNAME" TO "migrations";
GRANT ALL ON SCHEMA "public" TO "migrations";
GRANT ALL ON SCHEMA "billing" TO "migrations";
GRANT ALL ON TABLE "billing"."bill" TO "migrations";
GRANT ALL ON TABLE "billing"."leak" TO "migrations";
GRANT ALL ON TABLE "billing"."sums" TO "migrations";
GRANT ALL ON TABLE "billing"."totals" TO "migrations";
GRANT ALL ON TABLE "item" TO "migrations";
GRANT ALL ON TABLE "secret" TO "migrations";
GRANT ALL ON SEQUENCE "billing"."bill_number_seq" TO "migrations";
GRANT ALL ON SEQUENCE "ticket" TO "migrations";
GRANT ALL ON FUNCTION "bills"() TO "migrations";
GRANT ALL ON FUNCTION "bills"(INT) TO "migrations";
GRANT USAGE ON SEQUENCE "billing"."bill_id_seq" TO "Tenant's", "clerk";
GRANT USAGE ON SEQUENCE "billing"."bill_number_seq" TO "Tenant's", "clerk";
GRANT USAGE ON SEQUENCE "item_id_seq" TO "app";
ALTER DEFAULT PRIVILEGES IN SCHEMA "public" GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLES TO "app";
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's", "clerk", "migrations" IN SCHEMA "public" GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLES TO "app";
ALTER DEFAULT PRIVILEGES IN SCHEMA "public" GRANT SELECT, UPDATE ON SEQUENCES TO "app";
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's", "clerk", "migrations" IN SCHEMA "public" GRANT SELECT, UPDATE ON SEQUENCES TO "app";
\endif
\if :lockstep
ALTER DEFAULT PRIVILEGES IN SCHEMA "billing" GRANT INSERT ON TABLES TO "clerk";
\endif
\if :postgresql
ALTER DEFAULT PRIVILEGES IN SCHEMA "billing" GRANT INSERT ON TABLES TO "clerk";
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's", "clerk", "migrations" IN SCHEMA "billing" GRANT INSERT ON TABLES TO "clerk";
\endif
\if :lockstep
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's" IN SCHEMA "billing" GRANT SELECT ON TABLES TO "readers";
\endif
\if :postgresql
ALTER DEFAULT PRIVILEGES FOR ROLE "Tenant's" IN SCHEMA "billing" GRANT SELECT ON TABLES TO "readers";
\endif
\if :lockstep
GRANT EXECUTE ON FUNCTION "bills"(INT) TO PUBLIC;
\endif

\if :postgresql
COMMIT;
\endif

-- The dump is complete.
