package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Builds Calcite's identifiers. */
final class Identifiers {
  private Identifiers() {}

  /** Returns a quoted name, such as {@code t.a}. Leaves out the parts that are null. */
  static SqlIdentifier of(String... parts) {
    List<String> names = Stream.of(parts).filter(Objects::nonNull).toList();
    return new SqlIdentifier(
        names,
        null,
        SqlParserPos.QUOTED_ZERO,
        Collections.nCopies(names.size(), SqlParserPos.QUOTED_ZERO));
  }

  /** Returns a name without quotes, which Calcite prints as a keyword if it knows the word. */
  static SqlIdentifier word(String name) {
    return new SqlIdentifier(name, ZERO);
  }

  /** Returns {@code table.*}, or {@code *} if the table is null. */
  static SqlIdentifier star(String table) {
    return table == null ? SqlIdentifier.star(ZERO) : of(table, "");
  }

  static SqlNodeList list(List<String> names) {
    return new SqlNodeList(names.stream().map(Identifiers::of).toList(), ZERO);
  }
}
