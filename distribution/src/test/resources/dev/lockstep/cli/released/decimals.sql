-- Up to 0.4.0, each decimal column had 15 digits.
CREATE TABLE old (
  id INT PRIMARY KEY, amount NUMERIC(38,2) UNIQUE CHECK (amount > -5), rate NUMERIC(20,10), n NUMERIC
);
CREATE TABLE log (amount NUMERIC(38,2));
CREATE INDEX positive ON old (id) WHERE amount > 0;
CREATE VIEW small AS SELECT id, amount * 2 AS doubled FROM old WHERE amount < 2;
CREATE TRIGGER logged AFTER UPDATE OF amount ON old WHEN new.amount < 0 BEGIN
  INSERT INTO log VALUES (-1);
END;
INSERT INTO old VALUES (1, 1, 1.0834567891, 1), (2, 1234567.89, 1.0834567891, 2);
UPDATE old SET n = amount / 3 WHERE id = 1;
CREATE TABLE copied AS SELECT amount / 7 AS seventh FROM old;
