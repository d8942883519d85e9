package dev.lockstep.sql.syntax;

/** {@code [schema.]name}, without quotes. */
public record ObjectName(Span span, String schema, String name) {}
