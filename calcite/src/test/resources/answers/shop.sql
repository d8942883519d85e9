-- The database that ReleasedFileTest opens. shop-0.2.0.sql has what the release executed for it.
CREATE TABLE item (id INTEGER PRIMARY KEY, name VARCHAR(20), price DECIMAL(8,2) CHECK (price >= 0), qty INTEGER, due DATE, doc JSONB, note VARCHAR(5))
CREATE TABLE audit (id BIGSERIAL PRIMARY KEY, item_id INTEGER REFERENCES item, amount DECIMAL(10,2))
CREATE INDEX by_gross ON item (price * 1.2)
CREATE INDEX by_name ON item (lower(name))
CREATE INDEX by_prefix ON item (substr(name, 1, 2))
CREATE INDEX by_reminder ON item (due + 7)
CREATE INDEX by_year ON item (EXTRACT(YEAR FROM due))
CREATE INDEX by_size ON item (((doc ->> 'size')::int))
CREATE INDEX by_label ON item (name || '-' || qty)
CREATE INDEX expensive ON item (qty) WHERE price * 2 > 10.50
CREATE VIEW total AS SELECT id, price * qty AS amount, due + 7 AS reminder FROM item
CREATE VIEW largest AS SELECT id, amount FROM total ORDER BY amount DESC FETCH FIRST 1 ROW ONLY
CREATE TRIGGER audited AFTER UPDATE OF qty ON item BEGIN INSERT INTO audit (item_id, amount) VALUES (new.id, new.price * new.qty); END
INSERT INTO item VALUES (1, 'Piano', 10.10, 3, '2026-03-15', '{"size": 4}', 'a'), (2, 'Reed', 0.10, 1, '2025-01-01', '{}', 'b')
