package dev.lockstep.sql.type.paraphrase;

import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A name on its way into a paraphrase. It is always quoted there, so it cannot carry SQL. */
public final class Name {
  private final String sql;

  private Name(String sql) {
    this.sql = sql;
  }

  public static Name of(String name) {
    return new Name(Words.name(name));
  }

  /** Returns a column's name, after its table's unless that is null. */
  public static Name of(@Nullable String table, String column) {
    return new Name(prefix(table) + Words.name(column));
  }

  /** Returns the rowid of a table, or of the only table if that is null. */
  public static Name ofRowid(@Nullable String table) {
    return new Name(prefix(table) + "_rowid_");
  }

  public static List<Name> all(List<String> names) {
    return names.stream().map(Name::of).toList();
  }

  private static String prefix(@Nullable String table) {
    return table == null ? "" : Words.name(table) + ".";
  }

  static String list(List<Name> names) {
    return names.stream().map(Name::sql).collect(Collectors.joining(", "));
  }

  String sql() {
    return sql;
  }
}
