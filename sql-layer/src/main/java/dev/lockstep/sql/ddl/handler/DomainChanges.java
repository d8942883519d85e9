package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.type.DomainSql;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Creates and alters domains, and keeps the checks and defaults of their columns up to date. */
record DomainChanges(TypeStore store, Workspace workspace, Definer steps) {
  void create(Domain domain) throws StatementException, SQLException {
    if (store.catalog().types().domainNamedBy(domain.baseType()) != null) {
      throw Refusal.unsupported(
          "a domain over another domain is not supported; repeat its type and constraints");
    }
    refuseCalls(domain);
    store.create(domain.name(), domain.sql());
    sample(domain, "value");
  }

  void alter(String sql, Domain old, TypeAction action) throws StatementException, SQLException {
    Domain now = changed(sql, old, action);
    refuseCalls(now);
    String oldDefault = defaultOf(sample(old, "value"), "value");
    List<TypeStore.Column> columns = columnsOf(old);
    store.replace(old.name(), now.name(), now.sql());
    sample(now, "value");
    for (TypeStore.Column column : columns) {
      if (!(action instanceof TypeAction.SetDefault)) {
        setCheck(column, now);
      } else if (oldDefault.equals(defaultOf(tableOf(column), column.name()))) {
        inheritDefault(column, now);
      }
    }
  }

  /** Version 0.4.0 accepted a call in a default, and failed when a row needed it. */
  private void refuseCalls(Domain domain) throws StatementException, SQLException {
    Routines routines = store.catalog().routines();
    StatementTree tree =
        routines.isEmpty() ? null : SqlTexts.tryParse(domain.sql(), Dialect.EXTENDED);
    if (!(tree instanceof Definition.CreateDomain create)) {
      return;
    }
    for (Constraint each : create.constraints()) {
      if (each.rule() instanceof Constraint.Check check
          && check.condition().contains(node -> StoredCall.isCall(node, routines))) {
        throw Refusal.unsupported(
            "a domain's check cannot call a function of your own; write out its expression");
      }
    }
  }

  private static Domain changed(String sql, Domain domain, TypeAction action)
      throws StatementException {
    if (action instanceof TypeAction.RenameType rename) {
      return domain.withName(rename.newName());
    } else if (action instanceof TypeAction.SetDefault set) {
      return domain.withDefault(set.value() == null ? null : set.value().span().in(sql));
    } else if (action instanceof TypeAction.SetNotNull set) {
      return domain.withNotNull(set.notNull());
    } else if (action instanceof TypeAction.AddCheck add) {
      return domain.with(sql, add.check());
    } else if (action instanceof TypeAction.DropCheck drop) {
      Domain rest = domain.withCheck(drop.constraint(), null);
      if (rest.equals(domain) && !drop.ifExists()) {
        throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such constraint: " + drop.constraint());
      }
      return rest;
    }
    throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, domain.name() + " is not an enum");
  }

  List<TypeStore.Column> columnsOf(Domain domain) throws StatementException, SQLException {
    return store.columns(sql -> sql.contains(DomainSql.opening(domain)));
  }

  /**
   * Carries out ALTER COLUMN if the column has or gets a domain, and that matters.
   *
   * @return false if nothing was done
   */
  boolean alterColumn(String sql, String table, Alteration.OfColumn action)
      throws StatementException, SQLException {
    Catalog catalog = store.catalog();
    if (catalog.types().domains().isEmpty()
        || catalog.definition(table) == null
        || catalog.table(table).column(action.column()) == null) {
      return false;
    }
    TypeStore.Column column = new TypeStore.Column(table, action.column());
    TableText stored = tableOf(column);
    String definition = stored.column(column.name()).span().in(stored.sql());
    Domain old =
        catalog.types().domains().stream()
            .filter(each -> definition.contains(DomainSql.opening(each)))
            .findFirst()
            .orElse(null);
    if (action instanceof Alteration.SetDefault set
        && set.value() == null
        && old != null
        && old.defaultValue() != null) {
      inheritDefault(column, old);
      return true;
    } else if (action instanceof Alteration.SetType set) {
      Domain now = catalog.types().domainNamedBy(set.type().text());
      if (old != null || now != null) {
        setType(sql, column, set, old, now);
        return true;
      }
    }
    return false;
  }

  private void setType(
      String sql, TypeStore.Column column, Alteration.SetType set, Domain old, Domain now)
      throws StatementException, SQLException {
    if (old != null) {
      setCheck(column, null);
      if (old.defaultValue() != null
          && defaultOf(sample(old, "value"), "value")
              .equals(defaultOf(tableOf(column), column.name()))) {
        steps.define(column.alter() + " DROP DEFAULT");
      }
    }
    steps.define(
        now == null
            ? sql
            : new SourceText(sql).replace(set.type().span(), now.typeFor(set.constraints())));
    if (now != null) {
      setCheck(column, now);
      if (now.defaultValue() != null && defaultOf(tableOf(column), column.name()).isEmpty()) {
        inheritDefault(column, now);
      }
    }
  }

  private void inheritDefault(TypeStore.Column column, Domain domain)
      throws StatementException, SQLException {
    steps.define(
        column.alter()
            + (domain.defaultValue() == null
                ? " DROP DEFAULT"
                : " SET DEFAULT " + domain.defaultValue()));
  }

  /** Gives a column the check of a domain, or of none, and tests the rows. */
  private void setCheck(TypeStore.Column column, Domain domain)
      throws StatementException, SQLException {
    StoredDefinition table = store.catalog().definition(column.table());
    TableText stored = TableText.stored(table.sql());
    TypeName type = stored.column(column.name()).type();
    String check = "";
    if (domain != null) {
      TableText sample = sample(domain, column.name());
      Constraint fresh = checkOf(sample, column.name());
      check = fresh.span().in(sample.sql());
      workspace.addVerbatim(
          "SELECT count(*) FROM %s WHERE %s"
              .formatted(Words.name(table.name()), sample.expressionText(fresh)));
    }
    Constraint present = checkOf(stored, column.name());
    SourceText source = new SourceText(table.sql());
    String written = store.patch().texts().find(table);
    store
        .patch()
        .set(
            table,
            present == null
                ? source.replace(type.span(), type.text() + " " + check)
                : source.replace(present.span(), check),
            written == null
                ? null
                : new SourceText(written)
                    .replace(
                        TableText.written(written).column(column.name()).type().span(),
                        domain == null
                            ? StoredTypeName.shown(type.text())
                            : SqlNames.quoted(domain.name())));
  }

  /** Returns the stored form of a table with one column of the domain, which validates it. */
  private TableText sample(Domain domain, String column) throws StatementException, SQLException {
    String create =
        "CREATE TABLE %s (%s %s)"
            .formatted(
                Words.name(store.catalog().scratchName(domain.name())),
                SqlNames.quoted(column),
                SqlNames.quoted(domain.name()));
    return TableText.stored(workspace.compile(create).get(0).sql());
  }

  private TableText tableOf(TypeStore.Column column) throws StatementException, SQLException {
    return TableText.stored(store.catalog().definition(column.table()).sql());
  }

  private static Constraint checkOf(TableText table, String column) {
    return table.column(column).constraints().stream()
        .filter(each -> DomainSql.isCheck(each.span().in(table.sql())))
        .findFirst()
        .orElse(null);
  }

  /** Returns a column's stored default without parentheses, or an empty string. */
  private static String defaultOf(TableText table, String column) {
    return table.computations().getOrDefault(TableText.Place.ofDefault(column), List.of()).stream()
        .map(each -> TableText.expression(each).ungrouped().span().in(table.sql()))
        .collect(Collectors.joining());
  }
}
