CREATE OR REPLACE PROCEDURE bench_purchase(buyer int, items int[], OUT number int)
LANGUAGE plpgsql AS $$
DECLARE
  item int;
  item_price int;
BEGIN
  UPDATE bench_shop SET orders = orders + 1 WHERE id = buyer;
  SELECT orders INTO STRICT number FROM bench_shop WHERE id = buyer;
  FOREACH item IN ARRAY items LOOP
    SELECT price INTO STRICT item_price FROM bench_article WHERE id = item;
    UPDATE bench_article SET sold = sold + 1 WHERE id = item;
    INSERT INTO bench_sale VALUES (buyer, number, item, item_price);
  END LOOP;
END $$;
