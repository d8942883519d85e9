package dev.lockstep.sql.syntax;

import dev.lockstep.sql.text.Span;

/** {@code [schema.]name}, without quotes. */
public record ObjectName(Span span, String schema, String name) {}
