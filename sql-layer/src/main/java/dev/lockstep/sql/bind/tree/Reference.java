package dev.lockstep.sql.bind.tree;

/**
 * A name that refers to a column.
 *
 * @param notNull whether a constraint or the query's WHERE clause excludes NULL
 */
public record Reference(Relation.Column column, boolean notNull) implements Meaning {}
