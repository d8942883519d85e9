CREATE TABLE account (id int PRIMARY KEY, balance numeric(10, 2));
INSERT INTO account VALUES (1, 100), (2, 5);
CREATE PROCEDURE pay(who int, amount numeric, OUT rest numeric) LANGUAGE plpgsql AS $$
BEGIN
  UPDATE account SET balance = balance - amount WHERE id = who
    RETURNING balance INTO STRICT rest;
  IF rest < 0 THEN RAISE 'account % is overdrawn', who; END IF;
END $$;
CREATE PROCEDURE credit(who int, amount numeric DEFAULT 1) LANGUAGE sql
  AS 'UPDATE account SET balance = balance + amount WHERE id = who';
CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT 2 * n';
CREATE FUNCTION above(low numeric) RETURNS TABLE (who int) LANGUAGE sql
  AS 'SELECT id FROM account WHERE balance > low ORDER BY id';
