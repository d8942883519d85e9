-- The objects that meant something else without a dialect, up to 0.5.0.
CREATE TABLE Sale (
  SaleId SERIAL PRIMARY KEY,
  Buyer TEXT NOT NULL CHECK (length(Buyer) > 1),
  Total NUMERIC(10,2) NOT NULL,
  Parts INT NOT NULL DEFAULT 3,
  Sold TIMESTAMPTZ NOT NULL CHECK (Sold::date >= DATE '2026-01-01'),
  Booked TIMESTAMP DEFAULT now(),
  Stamped TIMESTAMP DEFAULT CURRENT_TIMESTAMP,
  Dated DATE DEFAULT CURRENT_DATE,
  Portion NUMERIC(10,4) GENERATED ALWAYS AS (Total / Parts) STORED
);
CREATE INDEX by_buyer ON Sale (lower(Buyer));
CREATE INDEX by_sold_day ON Sale ((Sold::date));
CREATE INDEX by_portion ON Sale ((Total / Parts));

-- Its lone serial column became the key.
CREATE TABLE visit (serial_no SERIAL, guest TEXT);
CREATE TABLE sale_day (sale_no INT PRIMARY KEY, of_day DATE, third NUMERIC(10,4));
CREATE TABLE shelf_part (weight INT, part_no INT);
CREATE TABLE part_name (part_no INT, part_label TEXT);

CREATE VIEW joined AS SELECT * FROM shelf_part JOIN part_name USING (part_no);
CREATE VIEW joined_naturally AS SELECT * FROM shelf_part NATURAL JOIN part_name;
CREATE VIEW joined_and_named (a, b, c) AS SELECT * FROM shelf_part JOIN part_name USING (part_no);
CREATE VIEW daily AS SELECT SaleId, Sold::date AS SoldOn FROM Sale;
CREATE VIEW counted AS SELECT count(*), max(weight) FROM shelf_part;
CREATE VIEW portions AS SELECT SaleId AS sale_no, Total / Parts AS quotient FROM Sale;
CREATE VIEW upon_daily AS SELECT max(SoldOn) AS latest FROM daily;

CREATE TRIGGER dating AFTER INSERT ON Sale BEGIN
  INSERT INTO sale_day VALUES (new.SaleId, new.Sold::date, new.Total / 3);
END;
CREATE FUNCTION day_of(t TIMESTAMPTZ) RETURNS DATE LANGUAGE sql STABLE AS 'SELECT t::date';
CREATE FUNCTION greet() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO visit (guest) VALUES (NEW.Buyer); RETURN NULL; END $$;
CREATE TRIGGER greeting AFTER INSERT ON Sale FOR EACH ROW EXECUTE FUNCTION greet();

INSERT INTO Sale (Buyer, Total, Sold, Booked) VALUES
  ('Ann', 10, '2026-07-01 23:30:00+00', '2026-07-01 23:30:00');
INSERT INTO shelf_part VALUES (40, 7);
INSERT INTO part_name VALUES (7, 'bolt');
