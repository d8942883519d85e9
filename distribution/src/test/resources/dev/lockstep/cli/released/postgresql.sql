-- The objects that meant something else with dialect=postgresql, up to 0.5.0.
CREATE TABLE Rental (
  Ticket_No SERIAL, Fee NUMERIC(10,2), Nights INT, Taken TIMESTAMPTZ, Noted TIMESTAMP DEFAULT now()
);
CREATE TABLE rental_day (of_day DATE, nightly NUMERIC(10,4));
CREATE INDEX by_nightly ON rental ((fee / nights));

CREATE VIEW rental_joined AS SELECT * FROM shelf_part JOIN part_name USING (part_no);
CREATE VIEW rental_daily AS SELECT Ticket_No, taken::date AS TakenOn, fee / nights AS nightly FROM rental;
CREATE VIEW rental_counted AS SELECT count(*) FROM rental;
CREATE TRIGGER rental_dating AFTER INSERT ON rental BEGIN
  INSERT INTO rental_day VALUES (new.taken::date, new.fee / new.nights);
END;

INSERT INTO rental (fee, nights, taken, noted) VALUES
  (10, 3, '2026-07-01 23:30:00+00', '2026-07-01 23:30:00');
