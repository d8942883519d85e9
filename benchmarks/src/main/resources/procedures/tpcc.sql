-- The five transactions of TPC-C. They read and write the same rows as TpccStatements.
CREATE OR REPLACE PROCEDURE bench_place_order(
  w int, d int, c int, items int[], suppliers int[], quantities int[], all_local int,
  millis bigint, OUT o int)
LANGUAGE plpgsql AS $$
DECLARE
  warehouse_tax int;
  district_tax int;
  customer record;
  item record;
  stock record;
  item_id int;
  supplier int;
  quantity int;
BEGIN
  SELECT w_tax INTO STRICT warehouse_tax FROM bench_warehouse WHERE w_id = w;
  UPDATE bench_district SET d_next_o_id = d_next_o_id + 1 WHERE d_w_id = w AND d_id = d
    RETURNING d_next_o_id - 1, d_tax INTO STRICT o, district_tax;
  SELECT c_discount, c_last, c_credit INTO STRICT customer FROM bench_customer
    WHERE c_w_id = w AND c_d_id = d AND c_id = c;
  INSERT INTO bench_orders VALUES (w, d, o, c, millis, NULL, cardinality(items), all_local);
  INSERT INTO bench_new_order VALUES (w, d, o);
  FOR n IN 1 .. cardinality(items) LOOP
    SELECT items[n], suppliers[n], quantities[n] INTO item_id, supplier, quantity;
    -- An unknown item raises P0002, which undoes the order.
    SELECT i_price, i_name, i_data INTO STRICT item FROM bench_item WHERE i_id = item_id;
    SELECT s_quantity, s_data,
        CASE d WHEN 1 THEN s_dist_1 WHEN 2 THEN s_dist_2 WHEN 3 THEN s_dist_3 WHEN 4 THEN s_dist_4
          WHEN 5 THEN s_dist_5 WHEN 6 THEN s_dist_6 WHEN 7 THEN s_dist_7 WHEN 8 THEN s_dist_8
          WHEN 9 THEN s_dist_9 ELSE s_dist_10 END AS info
      INTO STRICT stock FROM bench_stock WHERE s_w_id = supplier AND s_i_id = item_id;
    UPDATE bench_stock
      SET s_quantity = s_quantity - quantity
          + CASE WHEN s_quantity - quantity < 10 THEN 91 ELSE 0 END,
        s_ytd = s_ytd + quantity, s_order_cnt = s_order_cnt + 1,
        s_remote_cnt = s_remote_cnt + CASE WHEN supplier = w THEN 0 ELSE 1 END
      WHERE s_w_id = supplier AND s_i_id = item_id;
    INSERT INTO bench_order_line
      VALUES (w, d, o, n, item_id, supplier, NULL, quantity, quantity * item.i_price, stock.info);
  END LOOP;
END $$;

-- Finds the middle one of the customers with a last name.
CREATE OR REPLACE PROCEDURE bench_find_customer(w int, d int, last_name text, INOUT c int)
LANGUAGE plpgsql AS $$
DECLARE
  namesakes int;
BEGIN
  SELECT count(*) INTO namesakes FROM bench_customer
    WHERE c_w_id = w AND c_d_id = d AND c_last = last_name;
  SELECT c_id INTO STRICT c FROM bench_customer
    WHERE c_w_id = w AND c_d_id = d AND c_last = last_name
    ORDER BY c_first LIMIT 1 OFFSET (namesakes - 1) / 2;
END $$;

CREATE OR REPLACE PROCEDURE bench_pay(
  w int, d int, payer_w int, payer_d int, c int, last_name text, amount int, millis bigint,
  OUT balance bigint)
LANGUAGE plpgsql AS $$
DECLARE
  warehouse record;
  district record;
  customer record;
BEGIN
  UPDATE bench_warehouse SET w_ytd = w_ytd + amount WHERE w_id = w
    RETURNING w_name, w_street_1, w_street_2, w_city, w_state, w_zip INTO STRICT warehouse;
  UPDATE bench_district SET d_ytd = d_ytd + amount WHERE d_w_id = w AND d_id = d
    RETURNING d_name, d_street_1, d_street_2, d_city, d_state, d_zip INTO STRICT district;
  IF last_name IS NOT NULL THEN
    CALL bench_find_customer(payer_w, payer_d, last_name, c);
  END IF;
  UPDATE bench_customer
    SET c_balance = c_balance - amount, c_ytd_payment = c_ytd_payment + amount,
      c_payment_cnt = c_payment_cnt + 1
    WHERE c_w_id = payer_w AND c_d_id = payer_d AND c_id = c
    RETURNING c_credit, c_first, c_middle, c_last, c_street_1, c_street_2, c_city, c_state, c_zip,
      c_phone, c_since, c_credit_lim, c_discount, c_balance INTO STRICT customer;
  IF customer.c_credit = 'BC' THEN
    UPDATE bench_customer
      SET c_data = left(concat_ws(' ', c, payer_d, payer_w, d, w, amount, c_data), 500)
      WHERE c_w_id = payer_w AND c_d_id = payer_d AND c_id = c;
  END IF;
  INSERT INTO bench_history VALUES
    (payer_w, payer_d, c, w, d, millis, amount, warehouse.w_name || '    ' || district.d_name);
  balance := customer.c_balance;
END $$;

CREATE OR REPLACE FUNCTION bench_order_status(w int, d int, c int, last_name text)
RETURNS TABLE (item int, supplier int, quantity int, amount int, delivered bigint)
LANGUAGE plpgsql AS $$
DECLARE
  customer record;
  latest record;
BEGIN
  IF last_name IS NOT NULL THEN
    CALL bench_find_customer(w, d, last_name, c);
  END IF;
  SELECT c_balance, c_first, c_middle, c_last INTO STRICT customer FROM bench_customer
    WHERE c_w_id = w AND c_d_id = d AND c_id = c;
  SELECT o_id, o_entry_d, o_carrier_id INTO STRICT latest FROM bench_orders
    WHERE o_w_id = w AND o_d_id = d AND o_c_id = c ORDER BY o_id DESC LIMIT 1;
  RETURN QUERY SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d
    FROM bench_order_line WHERE ol_w_id = w AND ol_d_id = d AND ol_o_id = latest.o_id;
END $$;

CREATE OR REPLACE PROCEDURE bench_deliver(w int, carrier int, millis bigint)
LANGUAGE plpgsql AS $$
DECLARE
  o int;
  c int;
  total bigint;
BEGIN
  FOR d IN 1 .. 10 LOOP
    SELECT no_o_id INTO o FROM bench_new_order WHERE no_w_id = w AND no_d_id = d
      ORDER BY no_o_id LIMIT 1 FOR UPDATE;
    CONTINUE WHEN NOT FOUND;
    DELETE FROM bench_new_order WHERE no_w_id = w AND no_d_id = d AND no_o_id = o;
    UPDATE bench_orders SET o_carrier_id = carrier WHERE o_w_id = w AND o_d_id = d AND o_id = o
      RETURNING o_c_id INTO STRICT c;
    UPDATE bench_order_line SET ol_delivery_d = millis
      WHERE ol_w_id = w AND ol_d_id = d AND ol_o_id = o;
    SELECT sum(ol_amount) INTO total FROM bench_order_line
      WHERE ol_w_id = w AND ol_d_id = d AND ol_o_id = o;
    UPDATE bench_customer SET c_balance = c_balance + total, c_delivery_cnt = c_delivery_cnt + 1
      WHERE c_w_id = w AND c_d_id = d AND c_id = c;
  END LOOP;
END $$;

CREATE OR REPLACE PROCEDURE bench_stock_level(w int, d int, threshold int, OUT low int)
LANGUAGE plpgsql AS $$
DECLARE
  next_order int;
BEGIN
  SELECT d_next_o_id INTO STRICT next_order FROM bench_district WHERE d_w_id = w AND d_id = d;
  SELECT count(DISTINCT s_i_id) INTO low
    FROM bench_order_line JOIN bench_stock ON s_w_id = ol_w_id AND s_i_id = ol_i_id
    WHERE ol_w_id = w AND ol_d_id = d AND ol_o_id >= next_order - 20 AND ol_o_id < next_order
      AND s_quantity < threshold;
END $$;
