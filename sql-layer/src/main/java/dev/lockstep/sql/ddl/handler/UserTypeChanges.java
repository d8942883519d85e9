package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Carries out the statements on enums and domains. */
final class UserTypeChanges {
  private final SchemaPatch patch;
  private final Definer steps;
  private final TypeStore store;
  private final RoutineDependencies routines;
  private final EnumChanges enums;
  private final DomainChanges domains;

  UserTypeChanges(SchemaPatch patch, Definer steps, RoutineDependencies routines) {
    this.patch = patch;
    this.steps = steps;
    this.store = new TypeStore(patch);
    this.routines = routines;
    this.enums = new EnumChanges(store, patch.workspace(), steps);
    this.domains = new DomainChanges(store, patch.workspace(), steps);
  }

  void createEnum(String sql, Definition.CreateEnum create)
      throws StatementException, SQLException {
    try {
      enums.create(new EnumType(newName(sql, create.name()), create.labels()));
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  void createDomain(String sql, Definition.CreateDomain create)
      throws StatementException, SQLException {
    try {
      Domain domain = withCheckedCollation(Domain.of(sql, create));
      domains.create(domain.withName(newName(sql, create.name())));
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** Leaves out a collation that changes nothing, so that earlier releases can read it. */
  private Domain withCheckedCollation(Domain domain) throws StatementException, SQLException {
    String name = domain.collation();
    Collations collations = store.catalog().collations();
    if (name == null) {
      return domain;
    } else if (Collations.isOfSqlite(name)) {
      throw Refusal.unsupported(
          "COLLATE " + name + " is not supported in a domain; declare it with the columns");
    } else if (Collations.isDefault(name)
        || !(collations.named(name).isIcu() || collations.ofDatabase().isIcu())) {
      return domain.withCollation(null);
    }
    return domain;
  }

  void change(String sql, Definition.ChangeType change) throws StatementException, SQLException {
    try {
      change(sql, nameOf(change.name()), change.action());
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** Carries out ALTER COLUMN, or returns false if no domain has a part in it. */
  boolean alterColumn(String sql, String table, Alteration.OfColumn action)
      throws StatementException, SQLException {
    try {
      return domains.alterColumn(sql, table, action);
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** As in PostgreSQL, a name without quotes is stored in lower case. */
  private static String newName(String sql, ObjectName type) throws StatementException {
    return type.span().in(sql).endsWith("\"") ? nameOf(type) : SqlNames.lower(nameOf(type));
  }

  private static String nameOf(ObjectName type) throws StatementException {
    if (!type.isInMain()) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "no such schema: " + type.schema());
    }
    return type.name();
  }

  private void change(String sql, String name, TypeAction action)
      throws StatementException, SQLException {
    UserTypes types = store.catalog().types();
    if (action instanceof TypeAction.DropType drop) {
      for (ObjectName each : drop.names()) {
        drop(nameOf(each), drop.ifExists(), drop.behavior() == Definition.DropBehavior.CASCADE);
      }
    } else if (action instanceof TypeAction.TextCast) {
      // A text converts to the type of its column anyway.
      patch.doNothing();
    } else if (types.enumType(name) != null) {
      enums.alter(types.enumType(name), action);
    } else if (types.domain(name) != null) {
      domains.alter(sql, types.domain(name), action);
    } else {
      throw noSuchType(name);
    }
    routines.follow(name, action);
  }

  private static StatementException noSuchType(String name) {
    return Refusal.of(SqlState.UNDEFINED_OBJECT, "no such type: " + name);
  }

  private void drop(String name, boolean ifExists, boolean cascades)
      throws StatementException, SQLException {
    UserTypes types = store.catalog().types();
    if (!types.contains(name)) {
      if (!ifExists) {
        throw noSuchType(name);
      }
      patch.doNothing();
      return;
    }
    routines.dropType(name, cascades);
    EnumType type = types.enumType(name);
    for (Domain domain : store.domainsUsing(name)) {
      require(cascades && !SqlNames.same(name, domain.name()), name, "domain " + domain.name());
      drop(domain.name(), true, true);
    }
    if (cascades) {
      dropMaterializedViewsWith(columnsOf(name, types));
    }
    for (TypeStore.Column column : columnsOf(name, types)) {
      require(cascades, name, "column " + column.table() + "." + column.name());
      steps.define(
          "ALTER TABLE %s DROP COLUMN IF EXISTS %s CASCADE"
              .formatted(Words.name(column.table()), Words.name(column.name())));
    }
    for (StoredDefinition object : patch.workspace().objects()) {
      if (type == null
          ? !TypeStore.usesIn(Objects.toString(patch.texts().find(object), ""), name).isEmpty()
          : EnumSql.mentions(object.sql(), type)) {
        require(
            cascades && !object.type().equals("table"), name, "an expression in " + object.label());
        steps.define(
            "DROP %s IF EXISTS %s CASCADE".formatted(object.type(), Words.name(object.name())));
      }
    }
    store.drop(name);
  }

  private List<TypeStore.Column> columnsOf(String name, UserTypes types)
      throws StatementException, SQLException {
    EnumType type = types.enumType(name);
    return type == null ? domains.columnsOf(types.domain(name)) : enums.columnsOf(type);
  }

  /** A materialized view cannot lose a column, so it goes as a whole. */
  private void dropMaterializedViewsWith(List<TypeStore.Column> columns)
      throws StatementException, SQLException {
    Schema schema = patch.workspace().model();
    List<String> views =
        columns.stream()
            .map(TypeStore.Column::table)
            .filter(table -> schema.materializedView(table) != null)
            .distinct()
            .map(Words::name)
            .toList();
    if (!views.isEmpty()) {
      steps.define("DROP MATERIALIZED VIEW " + String.join(", ", views) + " CASCADE");
    }
  }

  private static void require(boolean cascades, String type, String dependent)
      throws StatementException {
    if (!cascades) {
      throw Dependents.refusal("drop type " + type, dependent);
    }
  }
}
