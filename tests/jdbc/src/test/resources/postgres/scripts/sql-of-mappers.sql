-- Forms that Hibernate and Liquibase write for PostgreSQL.
CREATE TABLE part (kit int, code text, price numeric(4,1), photo bytea)
INSERT INTO part VALUES (1, 'a', 1, bytea '\x01ff'), (1, 'a', 1.0, NULL), (1, 'A', 1.5, NULL), (NULL, NULL, NULL, NULL),
  (NULL, 'NULL', 2, NULL)
> 5 changed
SELECT count(DISTINCT (kit, code)) AS keys, count(DISTINCT (p.kit, p.price)) AS prices, count((kit, code)) AS every FROM part p
> keys int8 | prices int8 | every int8
> 4 | 4 | 5
SELECT kit, jsonb '{"b":1,"a":2}' AS settings FROM part WHERE photo = bytea '\x01ff'
> kit int4 | settings jsonb
> 1 | {"a": 2, "b": 1}
CREATE TABLE kit (id int PRIMARY KEY, next int, spare int REFERENCES kit INITIALLY IMMEDIATE DEFERRABLE,
  CONSTRAINT chain FOREIGN KEY (next) REFERENCES kit (id) INITIALLY DEFERRED DEFERRABLE)
SELECT conname::text, condeferrable, condeferred FROM pg_constraint WHERE confrelid = 'kit'::regclass ORDER BY 1
> conname text | condeferrable bool | condeferred bool
> chain | t | t
> kit_spare_fkey | t | f
