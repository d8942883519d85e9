CREATE TABLE region (r_regionkey INT PRIMARY KEY, r_name VARCHAR(25) NOT NULL, r_comment VARCHAR(152) NOT NULL);

CREATE TABLE nation (
  n_nationkey INT PRIMARY KEY, n_name VARCHAR(25) NOT NULL, n_regionkey INT NOT NULL,
  n_comment VARCHAR(152) NOT NULL);

CREATE TABLE part (
  p_partkey BIGINT PRIMARY KEY, p_name VARCHAR(55) NOT NULL, p_mfgr VARCHAR(25) NOT NULL,
  p_brand VARCHAR(10) NOT NULL, p_type VARCHAR(25) NOT NULL, p_size INT NOT NULL,
  p_container VARCHAR(10) NOT NULL, p_retailprice NUMERIC(12,2) NOT NULL,
  p_comment VARCHAR(23) NOT NULL);

CREATE TABLE supplier (
  s_suppkey BIGINT PRIMARY KEY, s_name VARCHAR(25) NOT NULL, s_address VARCHAR(40) NOT NULL,
  s_nationkey INT NOT NULL, s_phone VARCHAR(15) NOT NULL, s_acctbal NUMERIC(12,2) NOT NULL,
  s_comment VARCHAR(101) NOT NULL);
CREATE INDEX supplier_nation ON supplier (s_nationkey);

CREATE TABLE partsupp (
  ps_partkey BIGINT, ps_suppkey BIGINT, ps_availqty INT NOT NULL,
  ps_supplycost NUMERIC(12,2) NOT NULL, ps_comment VARCHAR(199) NOT NULL,
  PRIMARY KEY (ps_partkey, ps_suppkey));
CREATE INDEX partsupp_supplier ON partsupp (ps_suppkey);

CREATE TABLE customer (
  c_custkey BIGINT PRIMARY KEY, c_name VARCHAR(25) NOT NULL, c_address VARCHAR(40) NOT NULL,
  c_nationkey INT NOT NULL, c_phone VARCHAR(15) NOT NULL, c_acctbal NUMERIC(12,2) NOT NULL,
  c_mktsegment VARCHAR(10) NOT NULL, c_comment VARCHAR(117) NOT NULL);
CREATE INDEX customer_nation ON customer (c_nationkey);

CREATE TABLE orders (
  o_orderkey BIGINT PRIMARY KEY, o_custkey BIGINT NOT NULL, o_orderstatus VARCHAR(1) NOT NULL,
  o_totalprice NUMERIC(12,2) NOT NULL, o_orderdate DATE NOT NULL,
  o_orderpriority VARCHAR(15) NOT NULL, o_clerk VARCHAR(15) NOT NULL, o_shippriority INT NOT NULL,
  o_comment VARCHAR(79) NOT NULL);
CREATE INDEX orders_customer ON orders (o_custkey);

CREATE TABLE lineitem (
  l_orderkey BIGINT, l_partkey BIGINT NOT NULL, l_suppkey BIGINT NOT NULL, l_linenumber INT,
  l_quantity NUMERIC(12,2) NOT NULL, l_extendedprice NUMERIC(12,2) NOT NULL,
  l_discount NUMERIC(12,2) NOT NULL, l_tax NUMERIC(12,2) NOT NULL,
  l_returnflag VARCHAR(1) NOT NULL, l_linestatus VARCHAR(1) NOT NULL, l_shipdate DATE NOT NULL,
  l_commitdate DATE NOT NULL, l_receiptdate DATE NOT NULL, l_shipinstruct VARCHAR(25) NOT NULL,
  l_shipmode VARCHAR(10) NOT NULL, l_comment VARCHAR(44) NOT NULL,
  PRIMARY KEY (l_orderkey, l_linenumber));
CREATE INDEX lineitem_part_supplier ON lineitem (l_partkey, l_suppkey);
