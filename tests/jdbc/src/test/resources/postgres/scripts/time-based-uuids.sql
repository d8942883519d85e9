CREATE EXTENSION IF NOT EXISTS "uuid-ossp"
CREATE TABLE stamp (id uuid PRIMARY KEY DEFAULT uuid_generate_v1mc(), other uuid DEFAULT uuid_generate_v1(), n int)
INSERT INTO stamp (n) SELECT generate_series(1, 50)
> 50 changed
SELECT count(DISTINCT id) AS ids, count(DISTINCT other) AS others FROM stamp
> ids int8 | others int8
> 50 | 50
SELECT bool_and(id::text ~ '^.{14}1[12].{3}[89ab].{5}[13579bdf]') AS multicast FROM stamp
> multicast bool
> t
ALTER TABLE stamp ADD COLUMN third uuid NOT NULL DEFAULT uuid_generate_v1()
SELECT count(DISTINCT third) AS thirds FROM stamp
> thirds int8
> 50
