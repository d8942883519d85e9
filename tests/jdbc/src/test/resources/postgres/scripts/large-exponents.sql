-- A literal that is too large or too small for a floating-point number is a decimal.
CREATE TABLE measure (id int PRIMARY KEY, amount numeric, rounded numeric(6,2), ratio float8)
INSERT INTO measure VALUES (1, 3e-500, 3e-500, 1e-300), (2, 1e400, 0e-500, 1e308), (3, -2.5E+400, 1, 4.9e-324)
> 3 changed
SELECT id, amount = 0 AS zero, length(amount::text) AS digits, rounded, ratio > 0 AS positive FROM measure ORDER BY id
> id int4 | zero bool | digits int4 | rounded numeric | positive bool
> 1 | f | 502 | 0.00 | t
> 2 | f | 401 | 0.00 | t
> 3 | f | 402 | 1.00 | t
SELECT id FROM measure WHERE amount = 3e-500
> id int4
> 1
SELECT id FROM measure WHERE amount >= 1e400
> id int4
> 2
SELECT id FROM measure WHERE amount > 3e-500 OR amount < -1e400 ORDER BY id
> id int4
> 2
> 3
SELECT id FROM measure WHERE rounded < 1e400 AND id < 1e400 ORDER BY id
> id int4
> 1
> 2
> 3
SELECT 3e-500 > 0 AS a, 3e-500 * 1e500 = 3 AS b, 1e400 < 1e401 AS c, (1e400 + 1) - 1e400 = 1 AS d
> a bool | b bool | c bool | d bool
> t | t | t | t
UPDATE measure SET amount = amount + 1e400 WHERE id = 3
> 1 changed
SELECT amount = -1.5e400 AS same FROM measure WHERE id = 3
> same bool
> t
fails 22003: UPDATE measure SET rounded = 1e400
