package dev.lockstep.sql.syntax;

/**
 * A part of a definition that the parser has skipped. Only {@link Dialect#DUMP} has such parts.
 *
 * @param keyword the first word of the text, in upper case
 */
public record Unparsed(String keyword, String text) implements Constraint.Rule, Clause {}
