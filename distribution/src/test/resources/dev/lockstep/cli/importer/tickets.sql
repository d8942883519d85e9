-- The source of tickets-copy.sql (pg_dump -O) and of tickets-clean-inserts.sql
-- (pg_dump -O --clean --if-exists --inserts). Lockstep also runs it as it is.
CREATE EXTENSION citext;
CREATE TYPE priority AS ENUM ('low', 'high', 'it''s from hell');
CREATE DOMAIN amount AS NUMERIC(10,2) NOT NULL DEFAULT 1 CHECK (VALUE >= 0);
CREATE DOMAIN zip AS TEXT CHECK (VALUE ~ '^[0-9]{5}$');
CREATE TABLE ticket (
  id SERIAL PRIMARY KEY,
  number SERIAL,
  level priority NOT NULL DEFAULT 'low' CHECK (level < 'it''s from hell'),
  former priority[],
  mail CITEXT UNIQUE CHECK (mail <> 'Nobody'),
  doc JSONB DEFAULT '{}' CHECK (jsonb_typeof(doc) <> 'array'),
  raw JSON,
  photo BYTEA,
  tags TEXT[] NOT NULL DEFAULT ARRAY[]::TEXT[],
  scores INTEGER[] DEFAULT '{1}',
  price amount,
  place zip,
  kind TEXT GENERATED ALWAYS AS (doc ->> 'kind') STORED);
CREATE TABLE note (id BIGSERIAL PRIMARY KEY, mail CITEXT REFERENCES ticket (mail));
ALTER TABLE note RENAME TO remark;
CREATE INDEX ticket_kind ON ticket ((doc ->> 'kind')) WHERE level > 'low';
CREATE VIEW urgent AS SELECT id, level FROM ticket WHERE level > 'low';
CREATE VIEW tagged AS SELECT id, tags[1] AS tag, mail FROM ticket
  WHERE doc @> '{"kind": "bug"}' AND 'a b' = ANY (tags) AND mail = 'ANN@example.org'
    AND level IN ('low', 'high');
INSERT INTO ticket (level, former, mail, doc, raw, photo, tags, scores, price, place) VALUES
  ('high', '{low,"it''s from hell"}', 'Ann@example.org', '{"n":1.50,"kind":"bug"}', '{"a" :1}',
    '\x00ff5c', '{"a b","c\"d",NULL}', '{1,2}', 9.5, '01234'),
  ('low', NULL, '007', '1.50', '1e3', '\x', '{}', NULL, 0, NULL);
INSERT INTO remark (mail) VALUES ('ANN@EXAMPLE.ORG');
