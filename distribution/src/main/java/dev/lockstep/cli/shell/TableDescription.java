package dev.lockstep.cli.shell;

import dev.lockstep.importer.shared.TypedNames;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Prints what {@code \d TABLE} shows of a table or view. */
final class TableDescription {
  private static final String COLUMNS =
      """
      SELECT name, type, iif("notnull", 'not null', ''), CASE pk WHEN 0 THEN '' WHEN 1 THEN
        'primary key' ELSE 'primary key (' || pk || ')' END FROM pragma_table_xinfo(?)
      """;

  private static final String SPELLING =
      "SELECT name FROM sqlite_schema WHERE type IN ('table', 'view') AND name = ? COLLATE NOCASE";

  private static final String DEFINITION =
      "SELECT sql FROM sqlite_schema WHERE type IN ('table', 'view') AND name = ? COLLATE NOCASE";

  private static final String FOREIGN_KEYS =
      """
      SELECT group_concat("from", ', ') || ' references ' || "table"
        || iif(on_delete = 'NO ACTION', '', ' on delete ' || lower(on_delete))
      FROM pragma_foreign_key_list(?) GROUP BY id ORDER BY id
      """;

  private static final String INDEXES_AND_TRIGGERS =
      """
      SELECT sql FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE AND sql IS NOT NULL
        AND type IN ('index', 'trigger') AND name NOT GLOB 'sqlite_*'
      AND name NOT GLOB 'lockstep_before_*' ORDER BY type, name
      """;

  private final Shell shell;
  private final TypedNames names;

  /** The stored name. */
  private final String table;

  /** The table's schema and name as patterns of {@link DatabaseMetaData}. */
  private final String schemaPattern;

  private final String pattern;

  TableDescription(Shell shell, String typed) throws SQLException {
    this.shell = shell;
    this.names = new TypedNames(shell.connection());
    // The metadata tells upper from lower case.
    String named = names.relation(typed);
    this.table = rows(SPELLING, named).stream().map(List::getFirst).findAny().orElse(named);
    QualifiedName name = QualifiedName.ofStored(table);
    // In SQLite's mode, the metadata does not know the schema public.
    try (ResultSet known =
        shell.connection().getMetaData().getSchemas(null, exactly(name.schema()))) {
      this.schemaPattern = known.next() ? exactly(name.schema()) : null;
    }
    this.pattern = exactly(schemaPattern == null ? table : name.name());
  }

  private static String exactly(String name) {
    return name.replaceAll("[\\\\%_]", "\\\\$0");
  }

  /** Prints the description. Formats for programs, such as CSV, get only the columns. */
  void print() throws SQLException, CommandException {
    List<String> definition = texts(DEFINITION);
    if (definition.isEmpty()) {
      throw new CommandException(
          "there is no table or view " + QualifiedName.inMessage(table) + "; \\d lists them");
    }
    printColumns();
    if (shell.format().isForPeople()) {
      printSection("Comment:", comment());
      printSection("Definition:", List.of(names.inSql(withoutTypeChecks(definition.get(0)))));
      printSection(
          "Foreign keys:", texts(FOREIGN_KEYS).stream().map(QualifiedName::inMessage).toList());
      List<String> attached = new ArrayList<>(texts(INDEXES_AND_TRIGGERS));
      attached.addAll(new RoutineDescriptions(shell, names).triggersOn(table));
      printSection("Indexes and triggers:", attached.stream().map(names::inSql).toList());
    }
  }

  private void printColumns() throws SQLException {
    Map<String, String> defaults = new HashMap<>();
    Map<String, String> comments = new HashMap<>();
    try (ResultSet column =
        shell.connection().getMetaData().getColumns(null, schemaPattern, pattern, "%")) {
      while (column.next()) {
        defaults.put(column.getString("COLUMN_NAME"), column.getString("COLUMN_DEF"));
        comments.put(column.getString("COLUMN_NAME"), column.getString("REMARKS"));
      }
    }
    List<String> headings = new ArrayList<>(List.of("column", "type", "null", "default", "key"));
    if (shell.format().isForPeople() && comments.values().stream().anyMatch(Objects::nonNull)) {
      headings.add("comment");
    }
    List<List<String>> columns = rows(COLUMNS, table);
    RowPrinter printer = shell.format().printer(shell.out());
    printer.columns(headings);
    for (List<String> column : columns) {
      List<Object> cells = new ArrayList<>(column);
      cells.set(
          headings.indexOf("type"), QualifiedName.inMessage(StoredTypeName.shown(column.get(1))));
      cells.add(headings.indexOf("default"), Objects.toString(defaults.get(column.get(0)), ""));
      cells.add(Objects.toString(comments.get(column.get(0)), ""));
      printer.row(cells.subList(0, headings.size()));
    }
    printer.end();
  }

  private List<String> comment() throws SQLException {
    try (ResultSet found =
        shell.connection().getMetaData().getTables(null, schemaPattern, pattern, null)) {
      String comment = found.next() ? found.getString("REMARKS") : null;
      return comment == null ? List.of() : List.of(comment);
    }
  }

  /** Removes the checks that enforce types, which a table without its written text still shows. */
  static String withoutTypeChecks(String sql) {
    Words words = Words.of(sql);
    StringBuilder kept = new StringBuilder();
    int copied = 0;
    for (int i = 1; i < words.size(); i++) {
      if (words.are(i, "CHECK") && words.isSymbol(i + 1, '(')) {
        int close = words.close(i + 1);
        if (TypeCheck.isTypeCheck(words.text(i, close))) {
          kept.append(
              sql.substring(copied, words.tokens().get(i).start()).replaceFirst(" \\z", ""));
          copied = words.tokens().get(close).end();
        }
      }
    }
    return kept + sql.substring(copied);
  }

  private void printSection(String title, List<String> texts) {
    if (!texts.isEmpty()) {
      shell.out().println(title);
      texts.stream()
          .flatMap(String::lines)
          .forEach(line -> shell.out().println("  " + ValueTexts.shown(line.replace("\t", "  "))));
    }
  }

  private List<String> texts(String query) throws SQLException {
    return rows(query, table).stream().map(row -> row.get(0)).toList();
  }

  /** Runs a query whose parameter is the table's name. */
  private List<List<String>> rows(String query, String name) throws SQLException {
    try (PreparedStatement statement = shell.connection().prepareStatement(query)) {
      statement.setString(1, name);
      try (ResultSet result = statement.executeQuery()) {
        List<List<String>> rows = new ArrayList<>();
        while (result.next()) {
          List<String> row = new ArrayList<>();
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(result.getString(i));
          }
          rows.add(row);
        }
        return rows;
      }
    }
  }
}
