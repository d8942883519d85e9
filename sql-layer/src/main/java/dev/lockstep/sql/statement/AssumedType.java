package dev.lockstep.sql.statement;

import dev.lockstep.sql.value.ColumnType;

/**
 * What the standard mode's translation of a query assumes about a column of a table or view.
 *
 * @param table the name in lower case
 * @param notNull whether the translation may rely on the absence of NULL
 */
public record AssumedType(String table, String column, ColumnType type, boolean notNull) {}
