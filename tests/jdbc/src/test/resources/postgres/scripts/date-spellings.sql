SET datestyle TO 'MDY'
CREATE TABLE parade (id int PRIMARY KEY, held timestamp, due date)
INSERT INTO parade VALUES (1, '3/9/14', '12/31/70'), (2, '3/9/69 7:05', '1-2-2020'), (3, 'Jan 8, 1999 04:05:06', '20200229')
> 3 changed
INSERT INTO parade VALUES (4, '08-JAN-99 10:00', 'September 3 2021'), (5, '2020.1.5', '3 sept 2021'), (6, '1999-Jan-08', 'Feb-03-05')
> 3 changed
SELECT id, held::text, due::text FROM parade ORDER BY id
> id int4 | held text | due text
> 1 | 2014-03-09 00:00:00 | 1970-12-31
> 2 | 2069-03-09 07:05:00 | 2020-01-02
> 3 | 1999-01-08 04:05:06 | 2020-02-29
> 4 | 1999-01-08 10:00:00 | 2021-09-03
> 5 | 2020-01-05 00:00:00 | 2021-09-03
> 6 | 1999-01-08 00:00:00 | 2005-02-03
SELECT id FROM parade WHERE due = '2/29/20' OR held = DATE '03.09.2014' ORDER BY id
> id int4
> 1
> 3
refused 22007: SELECT DATE '3 Janu 2020'
refused 22007: SELECT DATE '1/2/3'
