package dev.lockstep.sql.bind.tree;

/**
 * A name that refers to a column.
 *
 * @param source for the alias of a result, the list of results
 * @param notNull whether a constraint or the query's WHERE clause excludes NULL
 * @param isOuter whether the source belongs to an enclosing query or to a trigger
 */
public record Reference(Source source, Relation.Column column, boolean notNull, boolean isOuter)
    implements Meaning {}
