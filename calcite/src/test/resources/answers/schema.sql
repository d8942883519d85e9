CREATE TABLE item (id INTEGER PRIMARY KEY, name VARCHAR(40), price DECIMAL(10,2), qty INTEGER, due DATE, seen TIMESTAMP, doc JSONB, tags TEXT[])
CREATE TABLE line (id INTEGER PRIMARY KEY, item_id INTEGER REFERENCES item, n INTEGER, note TEXT DEFAULT 'none')
CREATE TABLE tag (code TEXT CONSTRAINT one_code UNIQUE, label TEXT)
CREATE INDEX by_total ON item (price * qty)
CREATE VIEW total AS SELECT id, price * qty AS amount FROM item
CREATE SEQUENCE numbers
INSERT INTO tag VALUES ('7', 'new')
