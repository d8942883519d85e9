package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.legacy.schema.SequenceNotes;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the written text of an altered table by a three-way merge. The new stored form gives the
 * columns, constraints and comments, so this class need not know what an ALTER does. The old text
 * and the ALTER give the spelling of declarations and expressions.
 */
public final class TableMerge {
  private static final Map<ColumnType, String> SERIAL_TYPES =
      Map.of(
          ColumnType.SMALLINT, "SMALLSERIAL",
          ColumnType.INTEGER, "SERIAL",
          ColumnType.BIGINT, "BIGSERIAL");

  private final WrittenTable before;
  private final TableText after;
  private final EditedText merged;

  /** The expressions and column declarations that the ALTER has written. */
  private final Map<TableText.Place, String> newExpressions = new HashMap<>();

  private final Map<String, String> newDeclarations = new HashMap<>();

  /** The ALTER's change of a type, or null. The stored form of a serial key does not show it. */
  private Alteration.SetType newType;

  /**
   * Begins a merge.
   *
   * @param oldText null if the table had no written text
   */
  public TableMerge(String oldStored, String oldText, String newStored) throws StatementException {
    before = new WrittenTable(TableText.withoutTypeChecks(oldStored), oldText);
    after = TableText.stored(TableText.withoutTypeChecks(newStored));
    merged = new EditedText(after.sql());
  }

  /** Takes over what an action of the statement {@code sql} has written. It may be null. */
  public TableMerge with(Alteration action, String sql) {
    if (action instanceof Alteration.AddColumn add) {
      declare(add.column(), sql);
    } else if (action instanceof Alteration.Redefine redefine) {
      declare(redefine.definition(), sql);
    } else if (action instanceof Alteration.SetType set) {
      newType = set;
    } else if (action instanceof Alteration.AddConstraint add
        && add.constraint().rule() instanceof Constraint.Check check) {
      newExpressions.put(
          new TableText.Place(null, Constraint.Check.class), check.condition().span().in(sql));
    } else if (action instanceof Alteration.SetDefault set && set.value() != null) {
      String value = set.value().span().in(sql);
      boolean standsAlone =
          set.value().form() == Form.GROUP
              || set.value().form() == Form.NUMBER
              || Words.of(value).size() == 1;
      newExpressions.put(
          TableText.Place.ofDefault(set.column()), standsAlone ? value : "(" + value + ")");
    }
    return this;
  }

  private void declare(Definition.Column column, String sql) {
    newDeclarations.put(SqlNames.lower(column.name()), TableText.declaration(column).in(sql));
  }

  public String text() {
    String renamed = withNewNames();
    if (renamed != null) {
      return renamed;
    }
    after.computations().forEach(this::restoreExpressions);
    // A key is translated as a whole: it makes its columns NOT NULL, and takes over their
    // numbering.
    boolean keepsKey = keyOf(before.stored).equals(keyOf(after));
    if (keepsKey && after.tableKey() != null && before.written.tableKey() != null) {
      merged.replace(
          after.tableKey().span(), before.written.tableKey().span().in(before.written.sql()));
    }
    after.tree().columns().forEach(column -> restoreDeclaration(column, keepsKey));
    return merged.current();
  }

  /** Returns the old text with the new names of its constraints, or null if more has changed. */
  private String withNewNames() {
    String stored = namedLike(before.stored, after);
    return !before.stored.sql().equals(after.sql()) && after.sql().equals(stored)
        ? namedLike(before.written, after)
        : null;
  }

  /** Gives a table's constraints the names of another's. Returns null unless they pair up. */
  private static String namedLike(TableText table, TableText other) {
    TableModel model = modelOf(table);
    List<Clause> own = new ConstraintNames(model).constraints();
    List<Clause> named = new ConstraintNames(TableModel.of(other.sql())).constraints();
    if (!own.stream()
        .map(Clause::kind)
        .toList()
        .equals(named.stream().map(Clause::kind).toList())) {
      return null;
    }
    Map<Clause, String> names = new HashMap<>();
    for (int i = 0; i < own.size(); i++) {
      String name = named.get(i).name();
      if (name != null && !name.equals(own.get(i).name())) {
        names.put(own.get(i), name);
      }
    }
    return new TableEditor(model).withNames(names);
  }

  private void restoreExpressions(TableText.Place place, List<Constraint> constraints) {
    List<WrittenTable.Computation> old = before.at(place);
    for (int i = 0; i < constraints.size(); i++) {
      String stored = after.expressionText(constraints.get(i));
      String name = constraints.get(i).name();
      String written;
      if (i == constraints.size() - 1 && newExpressions.containsKey(place)) {
        written = newExpressions.get(place);
      } else if (old.size() == constraints.size()) {
        written = old.get(i).written();
      } else {
        written =
            old.stream()
                .filter(each ->
                    each.constraint().name() == null || each.constraint().name().equals(name))
                .filter(each -> SqlTexts.areAlike(each.stored(), stored))
                .map(WrittenTable.Computation::written)
                .findFirst()
                .orElse(stored);
      }
      merged.replace(TableText.expression(constraints.get(i)).span(), written);
    }
  }

  private void restoreDeclaration(Definition.Column column, boolean keepsKey) {
    String declared = newDeclarations.get(SqlNames.lower(column.name()));
    if (declared != null) {
      merged.replace(TableText.declaration(column), declared);
      return;
    }
    Definition.Column stored = before.stored.column(column.name());
    Definition.Column written = before.written.column(column.name());
    if (stored == null || written == null) {
      return;
    } else if (!keepsKey && before.stored.isInKey(stored)) {
      if (hasCounter(before.stored) && isRowid(column)) {
        restoreKeyType(column, written);
      }
      return;
    }
    boolean hasNewDefault = newExpressions.containsKey(TableText.Place.ofDefault(column.name()));
    if (!hasNewDefault
        && collationsOf(stored).equals(collationsOf(column))
        && SqlTexts.areAlike(declarationOf(stored, before.stored), declarationOf(column, after))) {
      merged.replace(TableText.declaration(column), withNewKeyType(written));
    } else if (stored.type().text().equals(column.type().text())) {
      merged.replace(column.type().span(), written.type().span().in(before.written.sql()));
    }
  }

  /** Keeps the range of a serial key whose clauses have changed. Its stored type does not tell. */
  private void restoreKeyType(Definition.Column key, Definition.Column written) {
    ColumnType type = hasCounter(before.written) ? ColumnType.BIGINT : typeOf(written.type());
    if (!hasCounter(after)) {
      merged.replace(key.type().span(), type.sql());
    } else if (!hasCounter(before.written)) {
      // As after any rename, only the stored form knows the name that the counter has kept.
      Span name = new Span(key.span().start(), key.type().span().start());
      merged.replace(name, SequenceNotes.withoutOwned(name.in(after.sql())));
      merged.replace(
          key.type().span(),
          written.constraints().stream()
              .filter(each -> each.rule() instanceof Constraint.Identity)
              .map(identity -> type.sql() + " " + identity.span().in(before.written.sql()))
              .findFirst()
              .orElse(SERIAL_TYPES.get(type)));
      SourceText text = new SourceText(after.sql());
      Words words = Words.of(after.sql());
      IntStream.range(0, words.size())
          .filter(i -> words.are(i, "AUTOINCREMENT"))
          .forEach(i -> merged.replace(text.withLeadingSpace(text.token(i)), ""));
    }
  }

  /** Returns a written declaration, with the integer type that the ALTER gives to a serial key. */
  private String withNewKeyType(Definition.Column written) {
    if (newType == null
        || !SqlNames.same(newType.column(), written.name())
        || !isRowid(written)
        || !hasCounter(after)
        || hasCounter(before.written)) {
      return declarationOf(written, before.written);
    }
    ColumnType type = typeOf(newType.type());
    boolean isSerial = SqlNames.upper(written.type().text()).contains("SERIAL");
    EditedText edited = new EditedText(before.written.sql());
    edited.replace(written.type().span(), isSerial ? SERIAL_TYPES.get(type) : type.sql());
    return edited.current(TableText.declaration(written));
  }

  /** Returns the integer type of a key. Any other name stands for the rowid's 64 bits. */
  private static ColumnType typeOf(TypeName name) {
    ColumnType type = ColumnType.of(name.text());
    return SERIAL_TYPES.containsKey(type) ? type : ColumnType.BIGINT;
  }

  private boolean isRowid(Definition.Column column) {
    return column.name().equals(modelOf(after).rowidAlias());
  }

  private static boolean hasCounter(TableText table) {
    return modelOf(table).hasAutoincrement();
  }

  private static TableModel modelOf(TableText table) {
    return new TableModel(new SourceText(table.sql()), table.tree());
  }

  /** The tokens do not tell the stored clauses of collations apart. */
  private static List<Constraint.Rule> collationsOf(Definition.Column column) {
    return column.constraints().stream()
        .map(Constraint::rule)
        .filter(Constraint.Collation.class::isInstance)
        .toList();
  }

  /** Returns the tokens that declare the primary key and its columns. */
  private static List<String> keyOf(TableText table) {
    return Stream.concat(
            table.tree().columns().stream().filter(table::isInKey).map(Definition.Column::span),
            Stream.ofNullable(table.tableKey()).map(Constraint::span))
        .flatMap(span -> SqlTexts.tokens(span.in(table.sql())).stream())
        .toList();
  }

  private static String declarationOf(Definition.Column column, TableText table) {
    return TableText.declaration(column).in(table.sql());
  }
}
