-- Views keep the names of their columns.
CREATE TABLE p (id int PRIMARY KEY, name varchar(9), fee numeric(5,2))
CREATE TABLE c (id int PRIMARY KEY, p int NOT NULL REFERENCES p ON DELETE CASCADE, name text)
INSERT INTO p VALUES (1, 'a', 1.5)
> 1 changed
INSERT INTO c VALUES (1, 1, 'b')
> 1 changed
CREATE VIEW v AS SELECT id, name, fee FROM p
CREATE VIEW w AS SELECT upper(name) AS big, fee * 2 AS twice FROM v
CREATE VIEW star AS SELECT * FROM p
CREATE VIEW other AS SELECT c.name FROM c JOIN p ON p.id = c.p
ALTER TABLE p RENAME name TO title
SELECT v.name, big, star.name FROM v, w, star
> name varchar | big text | name varchar
> a | A | a
CREATE OR REPLACE VIEW v AS SELECT id, title AS name, fee, 1 AS one FROM p
ALTER VIEW v RENAME TO v2
ALTER TABLE w RENAME TO w2
ALTER VIEW star RENAME TO star2
SELECT * FROM v2, w2
> id int4 | name varchar | fee numeric | one int4 | big text | twice numeric
> 1 | a | 1.50 | 1 | A | 3.00
-- CASCADE drops only what depends on the object, and never a row.
fails 2BP01: DROP VIEW v2 RESTRICT
fails 2BP01: ALTER TABLE p DROP title
ALTER TABLE p RENAME title TO name
ALTER TABLE p DROP name CASCADE
fails 42P01: SELECT * FROM w2
fails 42P01: SELECT * FROM star2
SELECT * FROM other
> name text
> b
CREATE VIEW v AS SELECT * FROM other
CREATE VIEW w AS SELECT * FROM v
DROP VIEW IF EXISTS v, missing, w
CREATE VIEW v AS SELECT * FROM other
DROP VIEW other CASCADE
fails 2BP01: DROP TABLE p
fails 2BP01: ALTER TABLE p DROP CONSTRAINT p_pkey
ALTER TABLE p DROP CONSTRAINT p_pkey CASCADE
CREATE UNIQUE INDEX i ON p (id)
ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE
DROP INDEX i CASCADE
ALTER TABLE p ADD PRIMARY KEY (id)
ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE
CREATE VIEW v AS SELECT id FROM p
DROP TABLE p CASCADE
INSERT INTO c VALUES (2, 2, 'c')
> 1 changed
SELECT * FROM c ORDER BY id
> id int4 | p int4 | name text
> 1 | 1 | b
> 2 | 2 | c
-- Tables that refer to each other.
CREATE TABLE team (id serial PRIMARY KEY, boss int)
CREATE TABLE member (id serial PRIMARY KEY, team int NOT NULL REFERENCES team)
ALTER TABLE team ADD FOREIGN KEY (boss) REFERENCES member
INSERT INTO team DEFAULT VALUES
> 1 changed
INSERT INTO member (team) VALUES (1)
> 1 changed
UPDATE team SET boss = 1
> 1 changed
TRUNCATE TABLE ONLY member, c CASCADE
SELECT id FROM team UNION ALL SELECT id FROM member UNION ALL SELECT id FROM c
> id int4
INSERT INTO team DEFAULT VALUES RETURNING id
> id serial
> 2
INSERT INTO member (team) VALUES (2)
> 1 changed
TRUNCATE team, member RESTART IDENTITY
INSERT INTO team DEFAULT VALUES RETURNING id
> id serial
> 1
INSERT INTO member (team) VALUES (1) RETURNING id
> id serial
> 1
CREATE TABLE former (LIKE team INCLUDING ALL)
INSERT INTO former DEFAULT VALUES RETURNING id
> id serial
> 2
ALTER TABLE former DROP id, ADD n bigserial PRIMARY KEY, ADD m serial UNIQUE
INSERT INTO former DEFAULT VALUES RETURNING n, m
> n bigserial | m serial
> 2 | 2
ALTER TABLE team DROP id CASCADE
DROP TABLE team, member
