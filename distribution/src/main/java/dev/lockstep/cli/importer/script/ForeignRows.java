package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.sql.text.SqlNames;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** An INSERT in another database's dump. */
final class ForeignRows {
  /** Numbers with fewer digits are kept exactly. */
  private static final int DIGITS_SAFE = 15;

  private static final List<String> DOUBTFUL =
      List.of("X'", "'\\x", "_binary ", "Infinity'", "'NaN'", "DEFAULT");

  private ForeignRows() {}

  /**
   * The same INSERT with values as SQLite writes them, and none for columns that it computes.
   *
   * @param columns those of the table; empty if it is not known
   * @param zone in which connections store moments
   */
  static String inSqlite(String sql, List<ForeignColumn> columns, ZoneId zone)
      throws ImportException {
    if (columns.stream().noneMatch(ForeignColumn::isGenerated) && !isDoubtful(sql)) {
      return sql;
    }
    DumpWords words = new DumpWords(sql);
    words.skipTo("INTO");
    int table = sql.length() - words.rest().length();
    String name = words.name();
    List<ForeignColumn> given = new ArrayList<>();
    for (DumpWords column : words.items()) {
      given.add(column(column.take(), columns));
    }
    int values = sql.length() - words.rest().length();
    if (!words.skip("VALUES")) {
      return sql;
    }
    List<ForeignColumn> taken = given.isEmpty() ? columns : given;
    StringBuilder text = new StringBuilder(sql.length());
    if (taken.stream().anyMatch(ForeignColumn::isGenerated)) {
      text.append(sql, 0, table).append(ImportSql.quoted(name)).append(' ').append(names(taken));
    } else {
      text.append(sql, 0, values);
    }
    text.append("VALUES ");
    while (words.isNext('(')) {
      text.append(row(words.items(), taken, name, zone));
      if (words.isNext(',')) {
        text.append(words.take());
      }
    }
    return text.append(' ').append(words.rest()).toString();
  }

  private static String names(List<ForeignColumn> columns) {
    return columns.stream()
        .filter(column -> !column.isGenerated())
        .map(column -> ImportSql.quoted(column.name()))
        .collect(Collectors.joining(", ", "(", ") "));
  }

  private static String row(
      List<DumpWords> values, List<ForeignColumn> columns, String table, ZoneId zone)
      throws ImportException {
    if (!columns.isEmpty() && values.size() != columns.size()) {
      throw new ImportException(
          values.size() + " values for the " + columns.size() + " columns of " + table);
    }
    List<String> row = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      ForeignColumn column = columns.isEmpty() ? column("", columns) : columns.get(i);
      if (!column.isGenerated()) {
        row.add(ForeignValue.inSqlite(values.get(i).rest(), column, table, zone));
      }
    }
    return "(" + String.join(",", row) + ")";
  }

  private static ForeignColumn column(String name, List<ForeignColumn> columns) {
    return columns.stream()
        .filter(column -> SqlNames.same(column.name(), name))
        .findFirst()
        .orElse(new ForeignColumn(name, ColumnKind.TEXT, false));
  }

  /** Whether a value may mean something else to SQLite; most rows have none. */
  private static boolean isDoubtful(String sql) {
    int digits = 0;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      digits = c >= '0' && c <= '9' || c == '.' ? digits + 1 : 0;
      if (digits > DIGITS_SAFE || c < ' ' && !Character.isWhitespace(c)) {
        return true;
      }
    }
    return DOUBTFUL.stream().anyMatch(sql::contains) || DumpedMoment.isIn(sql);
  }
}
