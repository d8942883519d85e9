-- div cuts off the fraction of the exact quotient, which a division would round first.
SELECT div(999999999999999999999, 1000000000000000000000) AS below, div(-7.5, 2) AS negative, div(7, 2) AS whole,
  div(12345678901234567890123, 123) AS large, div(NULL::numeric, 2) AS none
> below numeric | negative numeric | whole numeric | large numeric | none numeric
> 0 | -3 | 3 | 100371373180768844635 | NULL
CREATE TABLE wallet (wei NUMERIC(78,0), price NUMERIC(10,2))
INSERT INTO wallet VALUES (2999999999999999999999, 0.30)
> 1 changed
SELECT div(wei, 1000000000000000000) AS ether, div(price, 0.1) AS dimes FROM wallet
> ether numeric | dimes numeric
> 2999 | 3
SELECT div(wei, ?) AS ether FROM wallet
? decimal 1000000000000000000
> ether numeric
> 2999
fails 22012: SELECT div(price, 0) FROM wallet
