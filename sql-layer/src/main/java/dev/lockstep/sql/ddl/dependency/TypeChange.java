package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.plan.TableDefinition;
import dev.lockstep.sql.ddl.plan.Widening;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.source.WrittenTable;
import dev.lockstep.sql.ddl.type.DeclaredTypes;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Surrounds {@code ALTER COLUMN … TYPE} with the statements that recompile what relies on the old
 * type. The table's checks and generated columns are replaced before the ALTER, so that its one
 * rebuild of the table validates and computes them.
 */
public final class TypeChange {
  private final StoredDefinition definition;
  private final Alteration.SetType action;
  private final Workspace workspace;
  private final String text;
  private final WrittenTable table;
  private final Definition.Column column;
  private final Recompilation dependents;

  public TypeChange(
      StoredDefinition definition,
      Alteration.SetType action,
      TextChanges texts,
      Workspace workspace)
      throws StatementException, SQLException {
    this.definition = definition;
    this.action = action;
    this.workspace = workspace;
    this.text = texts.find(definition);
    this.table = new WrittenTable(definition.sql(), text);
    this.column = table.stored.column(action.column());
    this.dependents =
        new Recompilation(
            "change the type of " + definition.name() + "." + column.name(), texts, workspace);
  }

  /** Whether the table has the column, and the action changes its type or values. */
  public static boolean isNeeded(StoredDefinition definition, Alteration.SetType action) {
    if (!(SqlParser.tryParse(definition.sql()) instanceof Definition.CreateTable tree)) {
      return false;
    }
    Definition.Column column = new TableText(definition.sql(), tree).column(action.column());
    if (column == null
        || action.using() != null
        || !action.constraints().isEmpty()
        || TableModel.of(definition.sql()).orderOf(column.name()) != null) {
      return column != null;
    }
    boolean staysRowid =
        column.name().equals(TableModel.of(definition.sql()).rowidAlias())
            && ColumnType.ofColumn(action.type().text(), true).kind() == ColumnType.Kind.INTEGER;
    // An older column may have the name of a custom type without having that type.
    String type = action.type().text();
    String stored = column.type().text();
    boolean isSame =
        StoredTypeName.isWide(stored)
            ? ColumnType.of(stored).equals(ColumnType.of(type).widened())
            : stored.equals(type) && !DeclaredTypes.becomesWide(action.type());
    return !staysRowid && (!isSame || TypeNames.mayBeCustom(type));
  }

  /**
   * Adds all statements to the workspace.
   *
   * @return the table's old text, as far as its expressions still hold; null if it had none
   */
  public String run(String alter) throws StatementException, SQLException {
    dependents.dropUsersOf(
        definition.name(),
        column.name(),
        Widening.isOfText(TableModel.of(definition.sql()), column, action));
    List<WrittenTable.Computation> outdated = outdatedComputations();
    if (!outdated.isEmpty()) {
      replace(outdated);
    }
    workspace.add(workspace.compile(alter));
    String valid = recompileDefault();
    dependents.create();
    return valid;
  }

  /** Leaves out what is stored as it was written, because the ALTER itself translates that. */
  private List<WrittenTable.Computation> outdatedComputations() throws StatementException {
    List<WrittenTable.Computation> outdated = new ArrayList<>();
    for (TableText.Place place : table.computations.keySet()) {
      boolean generated = place.rule() == Constraint.Generated.class;
      for (WrittenTable.Computation each : table.at(place)) {
        if (place.rule() == Constraint.Default.class
            || !(names(TableText.expression(each.constraint()), column.name())
                || (generated && SqlNames.same(column.name(), place.column())))) {
          continue;
        }
        boolean differs = !SqlTexts.areAlike(each.stored(), each.written());
        boolean lacksText =
            differs
                ? SqlTexts.hasGeneratedCode(each.written())
                : Dependents.mayBeRewritten(each.stored());
        // USING would compute the replaced expression from values of the old type.
        boolean feedsUsing =
            differs && generated && action.using() != null && names(action.using(), place.column());
        if (lacksText || feedsUsing) {
          throw dependents.refusal(label(place, each.constraint()));
        } else if (differs || changesCollation()) {
          outdated.add(each);
        }
      }
    }
    return outdated;
  }

  private boolean changesCollation() {
    return action.collation() != null
        || TableModel.of(definition.sql()).orderOf(column.name()) != null;
  }

  private static boolean names(Expression expression, String column) {
    return expression.contains(
        node -> node.form() == Form.COLUMN && SqlNames.same(column, node.name()));
  }

  private String label(TableText.Place place, Constraint constraint) {
    return constraint.rule() instanceof Constraint.Generated
        ? "the generated column " + table.stored.column(place.column()).name()
        : "the constraint "
            + Objects.requireNonNullElse(constraint.name(), constraint.span().in(definition.sql()));
  }

  private void replace(List<WrittenTable.Computation> outdated)
      throws StatementException, SQLException {
    WrittenZone zones = new WrittenZone(definition, table, outdated, workspace);
    Map<ZoneId, TableText> translations = new HashMap<>();
    EditedText changed = new EditedText(definition.sql());
    for (TableText.Place place : table.computations.keySet()) {
      List<WrittenTable.Computation> computations = table.at(place);
      for (int i = 0; i < computations.size(); i++) {
        if (outdated.contains(computations.get(i))) {
          ZoneId zone = zones.of(place, i);
          if (!translations.containsKey(zone)) {
            translations.put(zone, workspace.inZone(zone, () -> compileForNewType(outdated)));
          }
          TableText fresh = translations.get(zone);
          changed.replace(
              spanOf(computations.get(i)),
              fresh.expressionText(fresh.computations().get(place).get(i)));
        }
      }
    }
    if (changed.current().equals(definition.sql())) {
      return;
    }
    try {
      new TableDefinition(definition.name(), definition.sql())
          .replacedBy(changed.current())
          .forEach(workspace::addVerbatim);
    } catch (InvalidStatementException e) {
      throw Refusal.of(e.sqlState(), e.getMessage());
    }
  }

  private TableText compileForNewType(List<WrittenTable.Computation> outdated)
      throws StatementException, SQLException {
    EditedText source = new EditedText(definition.sql());
    outdated.forEach(each -> source.replace(spanOf(each), each.written()));
    ColumnType type = TypeNames.resolve(action.type().text(), workspace.catalog());
    source.replace(
        column.type().span(),
        " "
            + (type.custom() == null && !DeclaredTypes.becomesWide(action.type())
                ? action.type().text()
                : DeclaredTypes.storedName(action.type(), type))
            + " "
            + (action.collation() == null
                ? ""
                : "COLLATE " + SqlNames.quoted(action.collation()) + " "));
    TableModel.Clause old = TableModel.of(definition.sql()).orderOf(column.name());
    if (old != null) {
      source.replace(old.span(), "");
    }
    try {
      return TableText.stored(workspace.compileAnew(definition.name(), source.current()));
    } catch (StatementException e) {
      throw dependents.misfit("a check or generated column", e);
    }
  }

  private static Span spanOf(WrittenTable.Computation computation) {
    return TableText.expression(computation.constraint()).span();
  }

  /**
   * Sets the written default again, and returns the table's old text. If that default does not fit
   * the new type, the converted one stays, and takes its place in the text.
   */
  private String recompileDefault() throws SQLException {
    TableText.Place place = TableText.Place.ofDefault(column.name());
    int last = table.at(place).size() - 1;
    WrittenTable.Computation value = last < 0 ? null : table.at(place).get(last);
    if (value == null || SqlTexts.areAlike(value.stored(), value.written())) {
      return text;
    }
    try {
      workspace.add(
          workspace.compile(
              "ALTER TABLE %s ALTER COLUMN %s SET DEFAULT %s"
                  .formatted(
                      Words.name(definition.name()), Words.name(column.name()), value.written())));
      return text;
    } catch (StatementException misfit) {
      EditedText edited = new EditedText(text);
      edited.replace(
          TableText.expression(table.written.computations().get(place).get(last)).span(),
          value.stored());
      return edited.current();
    }
  }
}
