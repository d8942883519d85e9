package dev.lockstep.sql.bind.tree;

/** A name that refers to a table's row, as in {@code to_jsonb(t)} or {@code to_jsonb(t.*)}. */
public record WholeRow(String alias, Relation relation) implements Meaning {}
