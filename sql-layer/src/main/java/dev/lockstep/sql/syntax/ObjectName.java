package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;

/** {@code [schema.]name}, without quotes. */
public record ObjectName(Span span, String schema, String name) {

  /** Whether the name is unqualified, or in the schema that holds all stored objects. */
  public boolean isInMain() {
    return schema == null || SqlNames.same("main", schema);
  }
}
