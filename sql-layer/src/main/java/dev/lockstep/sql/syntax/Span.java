package dev.lockstep.sql.syntax;

/**
 * A part of a statement's text.
 *
 * @param start the index of the first character
 * @param end the index after the last character
 */
public record Span(int start, int end) {}
