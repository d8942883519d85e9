package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpSession;
import dev.lockstep.importer.foreign.DumpType;
import dev.lockstep.importer.foreign.LargeObjects;
import dev.lockstep.importer.foreign.ValueTranslator;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One pass over the statements of a dump that write rows. A dry run only converts the values, and
 * so finds what would be lost.
 */
final class DumpRows {
  /** Receives the statements of a pass. */
  interface Sink {
    /** Takes an INSERT of one row. */
    void insert(String sql, List<Object> values, SourcePosition place)
        throws SQLException, ImportException;

    /** Takes any other statement. */
    void execute(String sql, boolean insertsRows, SourcePosition place)
        throws SQLException, ImportException;
  }

  /** The table of an INSERT or COPY, and the column of each value in a row. */
  private record Destination(
      DumpName table, List<ImportPlan.Column> columns, List<String> labels) {}

  private final DumpOutline outline;
  private final TargetNames names;
  private final ImportPlan plan;
  private final UnaryOperator<QualifiedName> staged;
  private final ImportReport report;
  private final DumpSession session = new DumpSession(DumpDialect.postgresql);

  /** The new columns, as TABLE.COLUMN, that have a value which only a TEXT can hold. */
  final Set<String> needText = new HashSet<>();

  private ValueTranslator translator;

  /**
   * Prepares a pass.
   *
   * @param staged gives the name that a table has while it is filled
   */
  DumpRows(
      DumpOutline outline,
      TargetNames names,
      ImportPlan plan,
      UnaryOperator<QualifiedName> staged,
      ImportReport report) {
    this.outline = outline;
    this.names = names;
    this.plan = plan;
    this.staged = staged;
    this.report = report;
  }

  void read(DumpSplitter in, TargetSettings target, LargeObjects largeObjects, Sink sink)
      throws IOException, SQLException, ImportException {
    translator =
        new ValueTranslator(false, target, largeObjects, session, in.byteCharset(), report);
    for (DumpTokens next = in.nextStatement(); next != null; next = in.nextStatement()) {
      report.setLine(in.place().line());
      if (next.skip("COPY")) {
        copy(next, in, sink);
      } else if (next.skip("INSERT", "INTO")) {
        insert(next, in.place(), sink);
      } else {
        for (String sql : other(next)) {
          sink.execute(sql, false, in.place());
        }
      }
    }
    report.setLine(0);
  }

  private void copy(DumpTokens statement, DumpSplitter in, Sink sink)
      throws IOException, SQLException, ImportException {
    DumpName table = session.qualified(statement.copy().foldedName());
    if (outline.tablesWithoutColumns.contains(table)) {
      while (in.nextCopyRow() != null) {
        report.lost("the rows of " + table);
      }
      return;
    }
    Destination into = destination(statement, in.place());
    if (!statement.skip("FROM", "STDIN") || !statement.isEnd()) {
      throw new ImportException(
              "only COPY FROM stdin without options can be imported; import these rows as a CSV"
                  + " file")
          .at(in.place());
    }
    String sql = null;
    for (List<DumpTokens> row = in.nextCopyRow(); row != null; row = in.nextCopyRow()) {
      report.setLine(in.place().line());
      List<Object> values = new ArrayList<>(row.size());
      List<String> expressions = convert(into, row, values, in.place());
      sql = sql == null ? insertSql(into, expressions) : sql;
      sink.insert(sql, values, in.place());
    }
  }

  private void insert(DumpTokens statement, SourcePosition place, Sink sink)
      throws SQLException, ImportException {
    DumpName table = session.qualified(statement.copy().foldedName());
    if (outline.tablesWithoutColumns.contains(table)) {
      report.lost("the rows of " + table);
      return;
    }
    DumpTokens whole = statement.copy();
    Destination into = destination(statement, place);
    statement.skip("OVERRIDING", "SYSTEM", "VALUE");
    if (!statement.skip("VALUES")) {
      whole.name();
      sink.execute("INSERT INTO " + tableSql(into.table) + " " + names.sql(whole), true, place);
      return;
    }
    List<DumpTokens> rows = new ArrayList<>();
    do {
      rows.add(statement.group());
    } while (statement.skip(","));
    String onConflict = statement.isEnd() ? "" : " " + names.sql(statement.until("RETURNING"));
    for (DumpTokens row : rows) {
      List<Object> values = new ArrayList<>();
      List<String> expressions = convert(into, row.items(), values, place);
      sink.insert(insertSql(into, expressions) + onConflict, values, place);
    }
  }

  private Destination destination(DumpTokens statement, SourcePosition place)
      throws ImportException {
    DumpName name = session.qualified(statement.foldedName());
    DumpedTable dumped = outline.tables.get(name);
    DumpName root = dumped == null ? name : dumped.root().name;
    List<ImportPlan.Column> all = plan.columns.getOrDefault(root, List.of());
    boolean hasList = statement.isAt("(") && !statement.peek(1).is("SELECT");
    // A partition may have its columns in another order than its parent.
    List<String> listed =
        hasList
            ? statement.group().items().stream().map(item -> item.take().text()).toList()
            : name.equals(root)
                ? all.stream().map(ImportPlan.Column::name).toList()
                : List.copyOf(dumped.columns.keySet());
    List<ImportPlan.Column> columns = new ArrayList<>();
    for (String column : listed) {
      columns.add(
          all.stream()
              .filter(each -> SqlNames.same(each.name(), column))
              .findFirst()
              .orElseThrow(() ->
                  new ImportException("table " + name + " has no column " + column).at(place)));
    }
    String prefix = names.of(root) + ".";
    return new Destination(
        root, columns, columns.stream().map(each -> prefix + each.name()).toList());
  }

  /**
   * Converts the literals of a row, and adds them to a list.
   *
   * @return for each column a parameter or an expression, or null if the target supplies its value
   */
  private List<String> convert(
      Destination into, List<DumpTokens> row, List<Object> values, SourcePosition place)
      throws ImportException {
    if (row.size() != into.columns.size()) {
      throw new ImportException(
              row.size() + " values for the " + into.columns.size() + " columns of " + into.table)
          .at(place);
    }
    List<String> expressions = new ArrayList<>(row.size());
    for (int i = 0; i < row.size(); i++) {
      DumpToken literal = ValueTranslator.literalOf(row.get(i));
      if (into.columns.get(i).isComputed() || row.get(i).isAt("DEFAULT")) {
        expressions.add(null);
      } else if (literal == null) {
        expressions.add(names.sql(row.get(i)));
      } else {
        expressions.add("?");
        try {
          values.add(value(literal, into, i));
        } catch (ImportException e) {
          throw e.at(place);
        }
      }
    }
    return expressions;
  }

  private Object value(DumpToken literal, Destination into, int index) throws ImportException {
    DumpType type = into.columns.get(index).type();
    String label = into.labels.get(index);
    Object value = translator.convert(literal, type, label);
    if (value == null
        && !literal.is("NULL")
        && type.isCustomText()
        && outline.tables.containsKey(into.table)) {
      needText.add(label);
    }
    return value;
  }

  private String insertSql(Destination into, List<String> expressions) {
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < expressions.size(); i++) {
      if (expressions.get(i) != null) {
        columns.add(into.columns.get(i).name());
      }
    }
    for (ImportPlan.Column column : plan.columns.get(into.table)) {
      String label =
          plan.withoutDefault.isEmpty() ? "" : names.of(into.table) + "." + column.name();
      if (plan.withoutDefault.contains(label) && !columns.contains(column.name())) {
        report.lost(
            "values of "
                + label
                + " become NULL: the dump omits them, and their expression is left out");
      }
    }
    return "INSERT INTO "
        + tableSql(into.table)
        + (columns.isEmpty()
            ? " DEFAULT VALUES"
            : " (%s) VALUES (%s)"
                .formatted(
                    columns.stream().map(ImportSql::quoted).collect(Collectors.joining(", ")),
                    expressions.stream()
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(", "))));
  }

  /** Returns what the target runs for a statement that inserts nothing. */
  private List<String> other(DumpTokens statement) {
    DumpTokens in = statement.copy();
    if (in.skip("SELECT") && in.foldedName().name().equals("setval")) {
      String sql = names.sql(withQualifiedSequence(statement));
      return plan.refusedCalls.contains(sql) ? List.of() : List.of(sql);
    } else if (statement.skip("UPDATE")) {
      return change("UPDATE ", statement);
    } else if (statement.skip("DELETE", "FROM")) {
      return change("DELETE FROM ", statement);
    } else if (statement.skip("TRUNCATE")) {
      statement.skip("TABLE");
      List<String> deletions = new ArrayList<>();
      for (DumpTokens item : statement.items()) {
        deletions.addAll(
            change("DELETE FROM ", item.until("RESTART", "CONTINUE", "CASCADE", "RESTRICT")));
        if (!item.isEnd()) {
          report.leftOut(item + " of TRUNCATE");
        }
      }
      return deletions;
    } else if (statement.skip("ALTER", "TABLE")) {
      return switchTriggers(session.qualified(statement.foldedName()), statement);
    }
    session.follow(statement);
    return List.of();
  }

  private DumpTokens withQualifiedSequence(DumpTokens call) {
    List<DumpToken> tokens = new ArrayList<>(call.toList());
    int first = call.copy().until("(").toList().size() + 1;
    if (first < tokens.size() && tokens.get(first).type() == DumpToken.Type.STRING) {
      DumpName sequence = session.qualified(DumpName.parse(tokens.get(first).text()));
      tokens.set(first, DumpToken.string(sequence.sql()));
    }
    return DumpTokens.of(tokens);
  }

  private List<String> change(String verb, DumpTokens statement) {
    boolean isOnly = statement.skip("ONLY");
    DumpName name = session.qualified(statement.foldedName());
    for (DumpedTable table : outline.tables.values()) {
      // In the merged table, the statement would also affect the rows of other partitions.
      if (table.partitionOf != null
          && (table.name.equals(name) || (isOnly && table.partitionOf.name.equals(name)))) {
        report.lostEffect(verb + name + " " + statement);
        return List.of();
      }
    }
    return List.of(verb + tableSql(name) + " " + names.sql(statement));
  }

  /** Follows {@code pg_dump --disable-triggers}, whose rows already have the triggers' effects. */
  private List<String> switchTriggers(DumpName table, DumpTokens action) {
    String verb = action.keyword();
    return action.skip("TRIGGER", "ALL") && outline.otherTables.contains(table)
        ? List.of("ALTER TABLE " + tableSql(table) + " " + verb + " TRIGGER USER")
        : List.of();
  }

  private String tableSql(DumpName table) {
    return TargetNames.sql(staged.apply(names.of(table)));
  }
}
