package dev.lockstep.sql.type.paraphrase;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.Collectors;

/** Paraphrases the error of an unknown name as a statement that fails while the name is unknown. */
public final class NameProbes {
  private NameProbes() {}

  public static String ofTable(String name) {
    return "EXPLAIN SELECT * FROM " + SqlNames.quoted(name);
  }

  public static String ofFunction(String name) {
    return "EXPLAIN SELECT " + SqlNames.quoted(name) + "()";
  }

  public static String ofColumn(String name, List<String> tables) {
    // SQLite would take an unknown name in double quotes for a string.
    return "EXPLAIN SELECT "
        + Words.name(name)
        + " FROM "
        + tables.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
  }
}
