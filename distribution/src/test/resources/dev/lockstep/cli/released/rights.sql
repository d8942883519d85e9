-- Rights as they were up to 0.5.0: they belong to names, and nothing has an owner.
CREATE SCHEMA shop;
CREATE SCHEMA hr;
CREATE TABLE item (id serial PRIMARY KEY, name text UNIQUE);
CREATE SEQUENCE ticket;
CREATE TABLE shop.sale (id int PRIMARY KEY, price numeric(8,2));
CREATE TABLE shop.history (id int);
CREATE TABLE hr.pay (salary int);
CREATE TABLE gone (id int);
INSERT INTO item (name) VALUES ('pen');
INSERT INTO hr.pay VALUES (99000);
CREATE FUNCTION hr.top() RETURNS int LANGUAGE sql AS 'SELECT max(salary) FROM pay';
CREATE VIEW shop.budget AS SELECT hr.top() AS top, count(*) AS people FROM hr.pay;
CREATE FUNCTION shop.remember() RETURNS trigger LANGUAGE plpgsql
  AS $$ BEGIN INSERT INTO history VALUES (NEW.id); RETURN NEW; END $$;
CREATE TRIGGER remember AFTER INSERT ON shop.sale FOR EACH ROW EXECUTE FUNCTION shop.remember();
CREATE FUNCTION shop.cap() RETURNS trigger LANGUAGE plpgsql
  AS $$ BEGIN NEW.price := least(NEW.price, (SELECT max(salary) FROM hr.pay)); RETURN NEW; END $$;
CREATE TRIGGER cap BEFORE INSERT ON shop.sale FOR EACH ROW EXECUTE FUNCTION shop.cap();
CREATE FUNCTION shop.run(query text) RETURNS text LANGUAGE plpgsql SECURITY DEFINER
  AS $$ DECLARE result text; BEGIN EXECUTE query INTO result; RETURN result; END $$;
ANALYZE;

-- From the first user on, everybody must log in. So this is one statement.
DO $$ BEGIN
  CREATE USER boss SUPERUSER PASSWORD 'long-enough';
  CREATE USER migrations PASSWORD 'long-enough';
  CREATE USER app PASSWORD 'long-enough';
  CREATE ROLE clerk PASSWORD 'long-enough';
  CREATE ROLE auditor PASSWORD 'long-enough';
  GRANT CREATE TO migrations;
  GRANT ALL ON ALL TABLES TO app;
  GRANT SELECT ON ALL TABLES IN SCHEMA shop TO auditor;
  GRANT INSERT, DELETE ON shop.sale TO clerk;
  GRANT SELECT ON shop.budget, gone TO clerk;
  GRANT EXECUTE ON FUNCTION shop.run TO clerk;
  ALTER DEFAULT PRIVILEGES IN SCHEMA hr GRANT SELECT ON TABLES TO clerk;
  DROP TABLE gone;
END $$;
