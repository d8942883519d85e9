package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates and alters enums. RENAME VALUE updates rows, and new ranks rebuild companion indexes. */
record EnumChanges(TypeStore store, Workspace workspace, Definer steps) {
  /** PostgreSQL's limit. */
  private static final int LABEL_BYTES_MAX = 63;

  /** Each label is two operands of the CASE that gives its rank, which SQLite limits. */
  private static final int LABELS_MAX = 998;

  void create(EnumType type) throws StatementException, SQLException {
    store.create(type.name(), definition(type));
  }

  void alter(EnumType type, TypeAction action) throws StatementException, SQLException {
    if (action instanceof TypeAction.RenameType rename) {
      replace(type, new EnumType(rename.newName(), type.labels()));
    } else if (action instanceof TypeAction.RenameValue rename) {
      List<StoredDefinition> companions = dropCompanions(type);
      rebuild(companions, type, renameValue(type, rename.label(), rename.newLabel()));
    } else if (!(action instanceof TypeAction.AddValue add)) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, type.name() + " is not a domain");
    } else if (add.ifNotExists() && type.labels().contains(add.label())) {
      store.patch().doNothing();
    } else {
      int last = type.labels().size();
      int rank =
          add.neighbor() == null ? last : rank(type, add.neighbor()) + (add.before() ? 0 : 1);
      // A label at the end leaves all stored ranks as they are.
      List<StoredDefinition> companions = rank == last ? List.of() : dropCompanions(type);
      rebuild(companions, type, addValue(type, rank, add.label()));
    }
  }

  /** Drops and returns the indexes that store the ranks of an enum. */
  private List<StoredDefinition> dropCompanions(EnumType type)
      throws StatementException, SQLException {
    List<StoredDefinition> companions =
        workspace.objects().stream()
            .filter(each -> CompanionIndexes.holdsRanks(each) && EnumSql.mentions(each.sql(), type))
            .toList();
    for (StoredDefinition companion : companions) {
      steps.define(companion.drop());
    }
    return companions;
  }

  private void rebuild(List<StoredDefinition> companions, EnumType old, EnumType now)
      throws StatementException, SQLException {
    for (StoredDefinition companion : companions) {
      steps.define(EnumSql.renewed(companion.sql(), old, now));
    }
  }

  private static int rank(EnumType type, String label) throws StatementException {
    if (!type.labels().contains(label)) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          Words.string(label) + " is not a label of the enum " + type.name());
    }
    return type.labels().indexOf(label);
  }

  private EnumType addValue(EnumType type, int rank, String label)
      throws StatementException, SQLException {
    List<String> labels = new ArrayList<>(type.labels());
    labels.add(rank, label);
    EnumType extended = new EnumType(type.name(), labels);
    replace(type, extended);
    return extended;
  }

  private void replace(EnumType old, EnumType now) throws StatementException, SQLException {
    store.replace(old.name(), now.name(), definition(now));
    store.patch().editAll(stored -> EnumSql.renewed(stored, old, now), written -> written);
  }

  private static String definition(EnumType type) throws StatementException {
    Set<String> seen = new HashSet<>();
    for (String label : type.labels()) {
      if (!seen.add(label)) {
        throw Refusal.of(
            SqlState.DUPLICATE_OBJECT, "the enum label " + Words.string(label) + " already exists");
      } else if (label.getBytes(StandardCharsets.UTF_8).length > LABEL_BYTES_MAX) {
        throw Refusal.of(
            SqlState.INVALID_NAME, "an enum label has at most " + LABEL_BYTES_MAX + " bytes");
      } else if (seen.size() > LABELS_MAX) {
        throw Refusal.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "an enum has at most " + LABELS_MAX + " labels");
      }
    }
    return "CREATE TYPE %s AS ENUM (%s)"
        .formatted(
            SqlNames.quoted(type.name()),
            type.labels().stream().map(Words::string).collect(Collectors.joining(", ")));
  }

  /** Returns the columns that have the enum, or an array of it, as their type. */
  List<TypeStore.Column> columnsOf(EnumType type) throws StatementException, SQLException {
    List<TypeStore.Column> columns = new ArrayList<>();
    for (TypeStore.Column column : store.columns(sql -> EnumSql.mentions(sql, type))) {
      if (EnumSql.mentions(factsOf(column).declaration(), type)) {
        columns.add(column);
      }
    }
    return columns;
  }

  private CatalogTable.Column factsOf(TypeStore.Column column)
      throws StatementException, SQLException {
    return store.catalog().table(column.table()).column(column.name());
  }

  /** Adds the new label, moves the rows and defaults to it, and removes the old one. */
  private EnumType renameValue(EnumType type, String label, String newLabel)
      throws StatementException, SQLException {
    EnumType both = addValue(type, rank(type, label), newLabel);
    List<TypeStore.Column> columns = columnsOf(type);
    for (TypeStore.Column column : columns) {
      if (Words.string(label).equals(factsOf(column).defaultText())) {
        steps.define(column.alter() + " SET DEFAULT " + Words.string(newLabel));
      }
    }
    moveRows(columns, label, newLabel);
    EnumType renamed =
        new EnumType(
            type.name(), both.labels().stream().filter(each -> !each.equals(label)).toList());
    replace(both, renamed);
    requireUnused(type, label);
    return renamed;
  }

  /** For the application, the rows stay the same. So no trigger fires, not even by a cascade. */
  private void moveRows(List<TypeStore.Column> columns, String label, String newLabel)
      throws StatementException, SQLException {
    Set<SchemaObject> triggers = new LinkedHashSet<>();
    List<TypeStore.Column> independent = new ArrayList<>(columns);
    for (TypeStore.Column column : columns) {
      triggers.addAll(store.catalog().triggers(column.table()));
      for (TypeStore.Column follower : followersOf(column)) {
        independent.removeIf(each ->
            each.table().equals(follower.table()) && SqlNames.same(each.name(), follower.name()));
      }
    }
    triggers.forEach(trigger -> workspace.addVerbatim(trigger.drop()));
    // Parents go first. Their cascades miss the children whose key has a NULL in another column.
    for (TypeStore.Column column :
        Stream.concat(independent.stream(), columns.stream()).distinct().toList()) {
      CatalogTable.Column facts = factsOf(column);
      if (!facts.generated()) {
        update(
            column,
            ColumnType.of(facts.declaration()).custom() instanceof ArrayType,
            label,
            newLabel);
      }
    }
    triggers.forEach(trigger -> workspace.addVerbatim(trigger.stored().sql()));
  }

  /**
   * Returns the columns of the foreign keys to a column. Refuses those that an update would clear.
   */
  private List<TypeStore.Column> followersOf(TypeStore.Column parent)
      throws StatementException, SQLException {
    Catalog catalog = store.catalog();
    List<TypeStore.Column> followers = new ArrayList<>();
    for (ForeignKey key : catalog.referencesTo(parent.table())) {
      boolean hasColumn =
          key.parentColumns().isEmpty()
              ? catalog
                      .storedTable(parent.table())
                      .clause(TableModel.Kind.PRIMARY_KEY, parent.name())
                  != null
              : key.parentColumns().stream().anyMatch(name -> SqlNames.same(name, parent.name()));
      if (hasColumn && key.onUpdate().startsWith("SET")) {
        throw Dependents.refusal(
            "rename a label",
            "a foreign key of " + key.child() + " with ON UPDATE " + key.onUpdate());
      } else if (hasColumn) {
        key.columns().forEach(name -> followers.add(new TypeStore.Column(key.child(), name)));
      }
    }
    return followers;
  }

  private void update(TypeStore.Column column, boolean isArray, String label, String newLabel)
      throws StatementException, SQLException {
    String update =
        isArray
            ? "UPDATE %1$s SET %2$s = array_replace(%2$s, %3$s, %4$s) WHERE %3$s = ANY (%2$s)"
            : "UPDATE OR ABORT %1$s SET %2$s = %4$s WHERE %2$s = %3$s";
    workspace.addVerbatim(
        workspace
            .compileWithoutTriggers(
                update.formatted(
                    Words.name(column.table()),
                    Words.name(column.name()),
                    Words.string(label),
                    Words.string(newLabel)))
            .sql());
  }

  /** Refuses if a definition that can see the enum has the label in a literal. */
  private void requireUnused(EnumType type, String label) throws StatementException, SQLException {
    String change = "rename the label " + Words.string(label);
    for (Domain domain : store.domainsUsing(type.name())) {
      if (hasLiteral(domain.sql(), label)) {
        throw Dependents.refusal(change, "domain " + domain.name());
      }
    }
    Dependents dependents = new Dependents(workspace.catalog());
    List<StoredDefinition> others = new ArrayList<>(workspace.objects());
    List<StoredDefinition> users =
        new ArrayList<>(
            others.stream().filter(object -> EnumSql.mentions(object.sql(), type)).toList());
    for (int i = 0; i < users.size(); i++) {
      StoredDefinition user = users.get(i);
      if (hasLiteral(user.sql(), label)) {
        throw Dependents.refusal(change, "an expression in " + user.label());
      }
      others.removeAll(users);
      for (StoredDefinition other : others) {
        if (!other.type().equals("table")
            && (SqlNames.same(other.table(), user.name()) || dependents.uses(other, user.name()))) {
          users.add(other);
        }
      }
    }
  }

  private static boolean hasLiteral(String sql, String label) {
    Words words = Words.of(sql);
    return IntStream.range(0, words.size())
        .filter(i -> words.is(i, SqlToken.Type.STRING))
        .mapToObj(words::unquoted)
        .anyMatch(text -> text.equals(label) || (text.startsWith("{") && text.contains(label)));
  }
}
