CREATE TYPE state AS ENUM ('new', 'paid', 'sent');

CREATE TABLE customer (
  id BIGINT PRIMARY KEY, mail VARCHAR(255) UNIQUE, name VARCHAR(255), city TEXT, active BOOLEAN,
  tags TEXT[]);
CREATE INDEX customer_lower ON customer (lower(mail));
CREATE INDEX customer_name ON customer (name);
CREATE INDEX customer_tags ON customer USING gin (tags);

CREATE TABLE orders (
  id BIGINT PRIMARY KEY, token UUID UNIQUE, customer_id BIGINT REFERENCES customer, state state,
  total NUMERIC(12,2), created TIMESTAMPTZ, due DATE, priority INT, doc JSONB);
CREATE INDEX orders_customer ON orders (customer_id, created);
CREATE INDEX orders_created ON orders (created, id);
CREATE INDEX orders_queue ON orders (state, priority, created);
CREATE INDEX orders_due ON orders (due);
CREATE INDEX orders_ref ON orders ((doc->>'ref'));
CREATE INDEX orders_doc ON orders USING gin (doc);

CREATE TABLE line (
  id BIGINT PRIMARY KEY, order_id BIGINT REFERENCES orders ON DELETE CASCADE, product INT, qty INT,
  price NUMERIC(10,2));
CREATE INDEX line_order ON line (order_id);
