-- A copy of portable.sql must answer these statements as the original does.
SET TIME ZONE 'Asia/Tokyo';
SELECT * FROM team ORDER BY id;
SELECT * FROM person ORDER BY id;
SELECT * FROM item;
SELECT * FROM sale;
SELECT * FROM journal;
SELECT * FROM kinds ORDER BY id;
SELECT * FROM legacy;
SELECT * FROM "Odd ""table""; \. $$ 😀" ORDER BY 1;
SELECT * FROM daily;
SELECT * FROM a_total;
SELECT twice(4), twice('a'::text);
SELECT id FROM person WHERE mail = 'ANN@X.ORG' AND feels > 'it''s ok';
SELECT nextval('ticket'), nextval('unused'), nextval('from_zero');
INSERT INTO team (name) VALUES ('green') RETURNING id;
INSERT INTO old_item DEFAULT VALUES RETURNING id;
INSERT INTO person (team) VALUES (1)
  RETURNING id, badge, ticket, feels, joined = localtimestamp;
INSERT INTO item (stock, code) VALUES (1, 'z') RETURNING *;
INSERT INTO sale (item, qty) VALUES (1, 3) RETURNING id;
CALL restock(5);
SELECT * FROM item ORDER BY id;
SELECT * FROM journal ORDER BY line;
INSERT INTO "Odd ""table""; \. $$ 😀" DEFAULT VALUES RETURNING *;
SELECT pg_get_serial_sequence('item', 'id'), pg_get_serial_sequence('old_item', 'id'),
  pg_get_serial_sequence('person', 'badge');
SELECT obj_description('item'::regclass, 'pg_class'), col_description('item'::regclass, 2),
  obj_description('daily'::regclass, 'pg_class'), col_description('daily'::regclass, 1);
SELECT conname, contype, condeferred, confdeltype FROM pg_constraint
  WHERE conrelid IN ('team'::regclass, 'person'::regclass, 'item'::regclass, 'sale'::regclass,
    'legacy'::regclass, 'old_item'::regclass) ORDER BY 1;
SELECT indexname FROM pg_indexes WHERE tablename IN ('team', 'person', 'item', 'sale') ORDER BY 1;
SELECT tgname, tgenabled FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1;

-- Each of these fails.
INSERT INTO team (name) VALUES ('RED');
INSERT INTO item (price, code) VALUES (-1, 'n');
INSERT INTO item DEFAULT VALUES;
UPDATE person SET stance = 'sad';
UPDATE person SET team = 99;
UPDATE team SET captain = 99;
INSERT INTO legacy VALUES (9, NULL);
INSERT INTO legacy VALUES (1, 99);
SELECT * FROM booking;
SELECT conname, contype FROM pg_constraint WHERE contype = 'x' ORDER BY conname;
INSERT INTO booking (id, stay) VALUES (2, '[2027-01-01,)');
