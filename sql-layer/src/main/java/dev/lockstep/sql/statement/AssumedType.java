package dev.lockstep.sql.statement;

import java.util.List;

/**
 * What the standard mode's translation of a query assumes about a column of a table or view.
 *
 * @param table the name in lower case
 * @param type the rewriter's description of the type, including the collation; only for comparison
 * @param notNull whether the translation may rely on the absence of NULL
 * @param primaryKey the table's key, on whose uniqueness the translation may rely
 * @param named whether the query names the column. In a schema without the column, that name could
 *     refer to another table.
 */
public record AssumedType(
    String table,
    String column,
    Record type,
    boolean notNull,
    List<String> primaryKey,
    boolean named) {}
