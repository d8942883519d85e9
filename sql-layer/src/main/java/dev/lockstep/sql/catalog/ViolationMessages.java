package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Words the violation of a constraint as PostgreSQL does, because libraries look for the name in
 * these words. The texts have no values, and only names that every user can read in the schema.
 */
public final class ViolationMessages {
  private static final String UNIQUE = "UNIQUE constraint failed: ";
  private static final String CHECK = "CHECK constraint failed: ";
  private static final String NOT_NULL = "NOT NULL constraint failed: ";

  /** A key or unique index. A column is null if an expression has its place. */
  private record Unique(String name, List<String> columns, boolean isPartial) {}

  private ViolationMessages() {}

  /**
   * Words the violation of a foreign key.
   *
   * @param ordinal the key's 0-based position among those of the child table
   */
  public static String ofForeignKey(StoredDefinition child, int ordinal, boolean byParent) {
    TableModel table = TableModel.of(child.sql());
    Clause key = table.clauses(Kind.FOREIGN_KEY).get(ordinal);
    String parent = ((Constraint.ForeignKey) key.rule()).parent().name();
    return byParent
        ? "update or delete on table \"%s\" violates foreign key constraint \"%s\" on table \"%s\""
            .formatted(
                SqlNames.lower(QualifiedName.localPart(parent)), nameOf(key, table), nameOf(table))
        : "insert or update on table \"%s\" violates foreign key constraint \"%s\""
            .formatted(nameOf(table), nameOf(key, table));
  }

  /**
   * Words another violation. Returns null unless SQLite's message fits exactly one constraint.
   *
   * @param definitions the tables that may be meant, and their indexes
   */
  public static String of(String message, List<StoredDefinition> definitions) {
    Set<String> found = new HashSet<>();
    for (StoredDefinition object : definitions) {
      if (isTable(object)) {
        TableModel table = TableModel.of(object.sql());
        if (message.startsWith(UNIQUE)) {
          found.addAll(ofUnique(message.substring(UNIQUE.length()), table, definitions));
        } else if (message.startsWith(CHECK)) {
          found.addAll(ofCheck(message.substring(CHECK.length()), table));
        } else if (message.startsWith(NOT_NULL)) {
          found.addAll(ofNotNull(message.substring(NOT_NULL.length()), table));
        }
      }
    }
    return found.size() == 1 ? found.iterator().next() : null;
  }

  /**
   * Puts the name of a violated check in place of its condition, if that has been translated beyond
   * recognition. Returns any other message as it is.
   */
  public static String withoutTranslatedSql(String message, List<StoredDefinition> definitions) {
    if (!message.startsWith(CHECK) || !SqlNames.lower(message).contains("lockstep_")) {
      return message;
    }
    Set<String> names = new HashSet<>();
    for (StoredDefinition object : definitions) {
      if (isTable(object)) {
        TableModel table = TableModel.of(object.sql());
        checks(message.substring(CHECK.length()), table)
            .forEach(check -> names.add(nameOf(check, table)));
      }
    }
    return names.size() == 1 ? CHECK + names.iterator().next() : message;
  }

  private static boolean isTable(StoredDefinition object) {
    return object.type().equals("table") && object.sql().startsWith("CREATE TABLE");
  }

  private static List<String> ofNotNull(String subject, TableModel table) {
    return table.columns().stream()
        .filter(column -> SqlNames.same(subject, table.name() + "." + column.name()))
        .map(column ->
            "null value in column \"%s\" violates not-null constraint"
                .formatted(folded(table.source().firstToken(column.span()), table)))
        .toList();
  }

  private static List<String> ofCheck(String subject, TableModel table) {
    return checks(subject, table).stream()
        .map(check ->
            "new row for relation \"%s\" violates check constraint \"%s\""
                .formatted(nameOf(table), nameOf(check, table)))
        .toList();
  }

  private static List<Clause> checks(String subject, TableModel table) {
    return new ConstraintNames(table)
        .constraints().stream()
            .filter(each -> each.rule() instanceof Constraint.Check)
            .filter(check -> isReportedAs(subject, check, table))
            .toList();
  }

  /**
   * SQLite reports a check by its name. For one without, it takes the name of an earlier clause of
   * the same column, or else the condition, of which it keeps only a quoted beginning.
   */
  private static boolean isReportedAs(String subject, Clause check, TableModel table) {
    if (check.name() != null) {
      return subject.equals(check.name());
    }
    Span condition = ((Constraint.Check) check.rule()).condition().span();
    Span first = table.source().firstToken(condition);
    Clause named = table.constraint(subject);
    return subject.equals(table.text(condition))
        || (isQuoted(first, table) && subject.equals(table.source().unquoted(first)))
        || (named != null
            && !check.columns().isEmpty()
            && named.columns().equals(check.columns())
            && named.span().start() < check.span().start());
  }

  private static List<String> ofUnique(
      String subject, TableModel table, List<StoredDefinition> definitions) {
    List<Unique> all = new ArrayList<>();
    for (Clause key : table.clauses()) {
      if (key.kind() == Kind.PRIMARY_KEY || key.kind() == Kind.UNIQUE) {
        all.add(new Unique(nameOf(key, table), key.columns(), false));
      }
    }
    String columns = subject;
    for (StoredDefinition index : definitions) {
      if (index.sql().startsWith("CREATE UNIQUE") && SqlNames.same(index.table(), table.name())) {
        boolean isCompanion = GeneratedNames.isCompanionIndex(index.name());
        Unique unique = unique(Words.of(index.sql()), isCompanion);
        boolean isNamed = subject.equals("index " + Words.string(index.name()));
        if (isNamed && !isCompanion) {
          return List.of(duplicate(unique));
        } else if (isNamed) {
          columns = qualified(unique.columns(), table);
        } else if (!isCompanion) {
          all.add(unique);
        }
      }
    }
    String violated = columns;
    all.removeIf(each -> !SqlNames.same(violated, qualified(each.columns(), table)));
    // A duplicate in a partial index is also one in a full index of the same columns.
    return all.stream()
        .filter(each -> !each.isPartial())
        .findFirst()
        .map(List::of)
        .orElse(all)
        .stream()
        .map(ViolationMessages::duplicate)
        .toList();
  }

  private static String duplicate(Unique key) {
    return "duplicate key value violates unique constraint \"" + key.name() + "\"";
  }

  private static String qualified(List<String> columns, TableModel table) {
    return columns.stream()
        .map(each -> table.name() + "." + each)
        .collect(Collectors.joining(", "));
  }

  /** Reads {@code CREATE UNIQUE INDEX name ON table (…)}. A companion wraps columns in a call. */
  private static Unique unique(Words index, boolean isCompanion) {
    int open = index.afterName(5);
    List<String> columns = new ArrayList<>();
    for (Words.Range key : index.items(open + 1, index.close(open))) {
      boolean isCall = index.isSymbol(key.begin() + 1, '(');
      columns.add(isCall && !isCompanion ? null : index.unquoted(key.begin() + (isCall ? 2 : 0)));
    }
    String name = QualifiedName.localPart(index.unquoted(3));
    return new Unique(
        index.is(3, SqlToken.Type.WORD) ? SqlNames.lower(name) : name,
        columns,
        index.contains(new Words.Range(0, index.size()), "WHERE"));
  }

  private static String nameOf(TableModel table) {
    return SqlNames.lower(QualifiedName.localPart(table.name()));
  }

  private static String nameOf(Clause constraint, TableModel table) {
    return constraint.name() == null
        ? new ConstraintNames(table).of(constraint)
        : GeneratedNames.clipped(folded(table.source().token(constraint.span(), 1), table));
  }

  /** Returns a name in lower case unless it is quoted, as PostgreSQL stores it. */
  private static String folded(Span name, TableModel table) {
    String text = table.source().unquoted(name);
    return isQuoted(name, table) ? text : SqlNames.lower(text);
  }

  private static boolean isQuoted(Span token, TableModel table) {
    return !table.text(token).equals(table.source().unquoted(token));
  }
}
