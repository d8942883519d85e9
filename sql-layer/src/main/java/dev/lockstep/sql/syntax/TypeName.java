package dev.lockstep.sql.syntax;

import dev.lockstep.sql.text.Span;

/** A type as it was written, since SQLite accepts any words. Both parts are empty for no type. */
public record TypeName(Span span, String text) {}
