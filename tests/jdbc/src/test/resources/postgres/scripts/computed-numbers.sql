-- A query without FROM may compute with the next value of a sequence.
CREATE SEQUENCE invoice START WITH 7
SELECT TO_CHAR(nextval('INVOICE'),'FM00000000') AS invoiceCode
> invoicecode text
> 00000007
SELECT 'A-' || nextval('invoice'), nextval('invoice') + 100
> ?column? text | ?column? int8
> A-8 | 109
SELECT CASE WHEN false THEN nextval('invoice') ELSE 0 END AS skipped
> skipped int8
> 0
SELECT nextval('invoice')::text
> nextval text
> 10
BEGIN
SELECT lpad(nextval('invoice')::text, 4, '0')
> lpad text
> 0011
COMMIT
SELECT nextval('invoice')
> nextval int8
> 12
refused 0AL01: SELECT nextval('invoice') + n FROM (VALUES (1), (2)) v (n)
refused 0AL01: SELECT nextval('invoice') + ?
? integer 100
