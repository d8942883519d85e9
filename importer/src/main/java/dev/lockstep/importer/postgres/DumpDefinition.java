package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.shared.Excerpt;
import java.util.ArrayList;
import java.util.List;

/**
 * Statements of a dump that are imported together or not at all.
 *
 * @param kind the kind of the object that they create, such as "view"; empty if they create none
 * @param name the name of that object, or null
 * @param description how the report names the definition
 */
record DumpDefinition(String kind, DumpName name, String description, List<DumpTokens> statements) {
  static DumpDefinition creating(String kind, DumpName name, DumpTokens statement) {
    return new DumpDefinition(kind, name, kind + " " + name, new ArrayList<>(List.of(statement)));
  }

  static DumpDefinition other(DumpTokens statement) {
    return new DumpDefinition("", null, describe(statement), List.of(statement));
  }

  /** Quotes a statement without its options, which may contain another server's password. */
  static String describe(DumpTokens statement) {
    return Excerpt.of(statement.copy().until("OPTIONS", "CONNECTION", "TO", "=", "IS").toString());
  }

  /** Returns a copy of the first statement, to read from. */
  DumpTokens first() {
    return statements.get(0).copy();
  }

  boolean isRoutine() {
    return kind.equals("function") || kind.equals("procedure");
  }

  boolean isView() {
    return kind.endsWith("view");
  }
}
