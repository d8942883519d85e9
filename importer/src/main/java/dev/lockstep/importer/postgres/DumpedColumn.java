package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The definition of a column or domain, cut into clauses that can be left out one by one.
 *
 * @param clauses such as {@code NOT NULL}, each with its {@code CONSTRAINT name}
 */
record DumpedColumn(String name, DumpTokens type, List<DumpTokens> clauses) {
  private static final String[] CLAUSES = {
    "CONSTRAINT", "CHECK", "UNIQUE", "PRIMARY", "REFERENCES", "GENERATED", "COLLATE"
  };

  /** Reads a type and its clauses. */
  static DumpedColumn of(String name, DumpTokens in) {
    List<DumpTokens> parts = new ArrayList<>();
    do {
      parts.add(takePart(in));
    } while (!in.isEnd());
    return new DumpedColumn(name, parts.remove(0), parts);
  }

  private static DumpTokens takePart(DumpTokens in) {
    DumpTokens start = in.copy();
    if (in.skip("CONSTRAINT")) {
      in.take();
    }
    int cases = 0;
    DumpToken previous;
    do {
      previous = in.peek();
      cases += previous.is("CASE") ? 1 : previous.is("END") ? -1 : 0;
      if (in.isAt("(", "[")) {
        in.group();
      } else {
        in.take();
      }
    } while (!in.isEnd() && (cases > 0 || !beginsClause(previous, in)));
    return start.before(in.copy());
  }

  private static boolean beginsClause(DumpToken previous, DumpTokens in) {
    boolean continues = Stream.of("NOT", "IS", "SET", "BY", "DEFAULT").anyMatch(previous::is);
    return in.isAt(CLAUSES)
        || in.copy().skip("NOT", "NULL") && !previous.is("IS")
        || in.isAt("NULL", "DEFAULT") && !continues;
  }

  /** Returns a clause or a table's constraint without its name. */
  static DumpTokens rule(DumpTokens clause) {
    DumpTokens in = clause.copy();
    if (in.skip("CONSTRAINT")) {
      in.take();
    }
    return in.copy();
  }

  /** Returns a copy that another table can inherit, and change. */
  DumpedColumn inherited() {
    List<DumpTokens> kept = new ArrayList<>(clauses);
    kept.removeIf(clause -> rule(clause).isAt("PRIMARY", "UNIQUE"));
    return new DumpedColumn(name, type, kept);
  }

  /** Returns the name of the type, without its size. */
  DumpName typeName() {
    return type.copy().foldedName().withDefaultSchema("public");
  }
}
