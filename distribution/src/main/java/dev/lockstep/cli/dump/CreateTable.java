package dev.lockstep.cli.dump;

import dev.lockstep.cli.dump.DumpedTable.Column;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the CREATE TABLE of a dump from a table's written text, without the {@link
 * LateConstraints}. The text itself would not do: after an ALTER or an import, it has SQLite's
 * words, and says nothing about changes to its sequences.
 */
final class CreateTable {
  private final DumpedTable table;
  private final TableModel written;
  private final ConstraintNames names;
  private final boolean hasWideKey;
  private final ColumnTypes types;
  private final PostgresText text;
  private final Sequences sequences;
  private final DumpReport report;

  CreateTable(
      DumpedTable table,
      boolean hasWideKey,
      ColumnTypes types,
      PostgresText text,
      Sequences sequences,
      DumpReport report) {
    this.table = table;
    this.written = table.written();
    this.names = new ConstraintNames(written);
    this.hasWideKey = hasWideKey;
    this.types = types;
    this.text = text;
    this.sequences = sequences;
    this.report = report;
  }

  /** Returns the statement for one of the two systems, and reports what PostgreSQL lacks. */
  String sql(boolean forPostgres) {
    List<String> elements = new ArrayList<>();
    table.columns().forEach(column -> elements.add(column(column, forPostgres)));
    for (Constraint constraint : written.tree().constraints()) {
      elements.add(constraint(clauseOf(constraint), null, forPostgres));
    }
    elements.removeIf(String::isEmpty);
    List<String> options = new ArrayList<>();
    if (written.isStrict() && !forPostgres) {
      options.add(" STRICT");
    }
    if (!written.hasRowid() && !forPostgres) {
      options.add(" WITHOUT ROWID");
    }
    return "CREATE TABLE %s (\n  %s\n)%s"
        .formatted(
            name(table.name(), table.stored().name(), forPostgres),
            String.join(",\n  ", elements),
            String.join(",", options));
  }

  /** Lockstep may have kept the capitals of a name without quotes, which PostgreSQL folds. */
  private static String name(String folded, String asWritten, boolean forPostgres) {
    return SqlNames.quoted(forPostgres ? folded : asWritten);
  }

  private String column(Column column, boolean forPostgres) {
    List<String> parts = new ArrayList<>();
    parts.add(name(column.name(), column.written().name(), forPostgres));
    String type = type(column, forPostgres);
    Sequences.Sequence sequence = sequences.ownedBy(table, column);
    boolean isSerial = sequence != null && sequence.isSerial() && !keepsAutoincrement(forPostgres);
    parts.add(isSerial ? ColumnTypes.serial(type) : type);
    if (sequence != null && sequence.identity() != null) {
      parts.add(sequence.identityClause());
    } else if (ColumnTypes.isSerial(column) || Sequences.identityOf(column) != null) {
      parts.addAll(isSerial ? List.of() : impliedBySerial(column));
    }
    if (table.isImpliedKey(column)) {
      parts.add("PRIMARY KEY");
    }
    for (Constraint constraint : column.written().constraints()) {
      parts.add(constraint(clauseOf(constraint), column, forPostgres));
    }
    return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
  }

  private String type(Column column, boolean forPostgres) {
    String type = types.of(table, column, forPostgres);
    boolean isWide =
        written.isStrict()
            || (hasWideKey && SqlNames.same(column.name(), table.stored().rowidAlias()));
    return forPostgres && isWide && ColumnType.of(type).kind() == ColumnType.Kind.INTEGER
        ? "BIGINT"
        : type;
  }

  /** A STRICT table allows only SQLite's own types. */
  private boolean keepsAutoincrement(boolean forPostgres) {
    return !forPostgres && written.isStrict() && written.hasAutoincrement();
  }

  /** Returns the clauses of a serial column whose sequence is a statement of its own. */
  private List<String> impliedBySerial(Column column) {
    List<String> clauses = new ArrayList<>();
    String stored = column.stored().defaultText();
    if (stored != null && written.clause(TableModel.Kind.DEFAULT, column.name()) == null) {
      clauses.add("DEFAULT " + sequences.inPostgres(stored));
    }
    if (column.isNotNull() && !written.isNotNull(column.name())) {
      clauses.add("NOT NULL");
    }
    return clauses;
  }

  private Clause clauseOf(Constraint constraint) {
    return written.clauses().stream()
        .filter(clause -> clause.span().equals(constraint.span()))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns a clause, or an empty text if it has no place here.
   *
   * @param column null for a constraint of the table
   */
  private String constraint(Clause clause, Column column, boolean forPostgres) {
    String asWritten = clause.rule() == null ? "" : written.text(written.ruleSpan(clause));
    if (asWritten.isEmpty()
        || TypeCheck.isTypeCheck(asWritten)
        || LateConstraints.isLate(clause, written)
        || clause.rule() instanceof Constraint.Identity
        || (forPostgres && column != null && ignoresPadding(column, asWritten))) {
      return "";
    }
    String clock = forPostgres && column != null ? clockDefault(clause, column) : null;
    if (clock != null) {
      return "DEFAULT " + clock;
    }
    String obstacle = forPostgres ? text.obstacleIn(asWritten) : null;
    String place = column == null ? table.name() : table.label(column);
    if (obstacle != null && clause.kind() == TableModel.Kind.GENERATED) {
      report.refused("generated column " + place + ", which uses " + obstacle);
    } else if (obstacle != null) {
      report.onlyLockstep(Excerpt.of(asWritten) + " of " + place);
      if (clause.kind() != TableModel.Kind.PRIMARY_KEY && clause.kind() != TableModel.Kind.UNIQUE) {
        return "";
      }
    }
    String name = LateConstraints.nameClause(clause, written, names);
    return name + rule(clause, column, text.respelled(asWritten), forPostgres);
  }

  /** Returns null unless the clause fills a text column with the present time in SQLite's way. */
  private String clockDefault(Clause clause, Column column) {
    return clause.rule() instanceof Constraint.Default given
            && ColumnType.of(type(column, true)).kind() == ColumnType.Kind.TEXT
        ? PostgresText.clockText(written.text(given.value().span()))
        : null;
  }

  /** Whether the clause only makes a CHAR compare as it does anyway in PostgreSQL. */
  private static boolean ignoresPadding(Column column, String clause) {
    return clause.matches("(?i)COLLATE\\s+RTRIM")
        && column.written().type().text().matches("(?i)CHAR(ACTER)?\\s*(\\(.*)?");
  }

  private String rule(Clause clause, Column column, String asWritten, boolean forPostgres) {
    Constraint.Rule rule = clause.rule();
    boolean hasConflictClause = asWritten.matches("(?is).*\\bON\\s+CONFLICT\\s+\\w+\\s*\\w*");
    if (rule instanceof Constraint.Default given) {
      return "DEFAULT " + defaultValue(given.value(), column, forPostgres);
    } else if (rule instanceof Constraint.Generated generated) {
      String storage = generated.stored() || forPostgres ? " STORED" : " VIRTUAL";
      return "GENERATED ALWAYS AS (" + respelled(generated.value().span()) + ")" + storage;
    } else if (rule instanceof Constraint.Check check) {
      return "CHECK (" + respelled(check.condition().span()) + ")";
    } else if (!forPostgres && (hasConflictClause || text.obstacleIn(asWritten) != null)) {
      return withoutAutoincrement(asWritten);
    } else if (hasConflictClause) {
      report.onlyLockstep("ON CONFLICT in the definition of " + table.name());
    }
    String columns = column == null ? " " + table.list(clause.columns()) : "";
    if (rule instanceof Constraint.PrimaryKey) {
      return keepsAutoincrement(forPostgres) ? asWritten : "PRIMARY KEY" + columns;
    } else if (rule instanceof Constraint.Nullable nullable) {
      return nullable.allowed() ? "NULL" : "NOT NULL";
    }
    return rule instanceof Constraint.Unique
        ? "UNIQUE" + EqualNulls.clauseOf(written.text(clause.span())) + columns
        : asWritten;
  }

  /** The column's type says that it is numbered. */
  private String withoutAutoincrement(String key) {
    return keepsAutoincrement(false) ? key : key.replaceFirst("(?i)\\s+AUTOINCREMENT\\b", "");
  }

  private String defaultValue(Expression value, Column column, boolean forPostgres) {
    String sql = respelled(value.span());
    boolean isBoolean = ColumnType.of(column.stored().declaration()).equals(ColumnType.BOOLEAN);
    if (isBoolean && sql.matches("\\(?[01]\\)?")) {
      return sql.contains("1") ? "true" : "false";
    }
    return forPostgres && sql.matches("(?i)x'\\p{XDigit}*'") ? "'\\x" + sql.substring(2) : sql;
  }

  private String respelled(Span span) {
    return text.respelled(written.text(span));
  }
}
