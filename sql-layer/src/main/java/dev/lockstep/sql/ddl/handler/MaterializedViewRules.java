package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Collection;
import java.util.regex.Pattern;

/** Refuses what SQLite would let a client do with the table of a materialized view. */
public final class MaterializedViewRules {
  private static final Pattern AS_FOR_TABLES =
      Pattern.compile("(?is)(ALTER|COMMENT)\\b.*?MATERIALIZED");

  private MaterializedViewRules() {}

  /** Respells ALTER and COMMENT ON, which mean the same for the table. Names are not resolved. */
  public static String withTableKeyword(String sql, Namespace namespace) throws StatementException {
    Words words = Words.of(AS_FOR_TABLES.matcher(sql).lookingAt() ? sql : "");
    boolean alters = words.are(0, "ALTER");
    int kind = alters ? 1 : 2;
    int first = kind + (words.are(kind + 2, "IF", "EXISTS") ? 4 : 2);
    int last = words.isSymbol(first + 1, '.') ? first + 2 : first;
    if (!words.are(kind, "MATERIALIZED", "VIEW") || last >= words.size()) {
      return sql;
    }
    String name = namespace.findAt(Namespace.Space.RELATION, words, last);
    boolean isOne = name != null && namespace.schema().materializedView(name) != null;
    if (alters && name != null && !isOne) {
      throw notOne(name);
    }
    return alters || isOne ? words.replace(new Words.Range(kind, kind + 2), "TABLE") : sql;
  }

  static MaterializedView require(ObjectName name, Catalog catalog)
      throws StatementException, SQLException {
    MaterializedView view = name.isInMain() ? catalog.schema().materializedView(name.name()) : null;
    if (view != null) {
      return view;
    }
    throw name.isInMain() && catalog.isUsed(name.name())
        ? notOne(name.name())
        : Refusal.of(SqlState.UNDEFINED_TABLE, "no such materialized view: " + name.name());
  }

  private static StatementException notOne(String name) {
    return Refusal.of(SqlState.WRONG_OBJECT_TYPE, name + " is not a materialized view");
  }

  /** Returns the view of a REFRESH, if that is valid. */
  public static MaterializedView refreshedBy(Definition.Refresh refresh, Catalog catalog)
      throws StatementException, SQLException {
    ObjectName name = refresh.name();
    if (catalog.isTable(name.name()) && catalog.schema().materializedView(name.name()) == null) {
      throw Refusal.of(SqlState.NOT_SUPPORTED, name.name() + " is not a materialized view");
    }
    MaterializedView view = require(name, catalog);
    if (!refresh.concurrently()) {
      return view;
    } else if (!view.isPopulated()) {
      throw Refusal.of(
          SqlState.NOT_SUPPORTED,
          "materialized view %s is not populated; refresh it without CONCURRENTLY"
              .formatted(view.name()));
    } else if (!refresh.withData()) {
      throw Refusal.of(Refusal.SYNTAX, "CONCURRENTLY cannot be used with WITH NO DATA");
    } else if (catalog.uniqueIndexes(view.name()).values().stream()
        .allMatch(columns -> columns.contains(""))) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE,
          "cannot refresh %s concurrently; create a unique index on its columns, without WHERE"
              .formatted(view.name()));
    }
    return view;
  }

  /** Refuses a query or change that writes to a materialized view, or reads an unpopulated one. */
  public static void checkUse(Collection<String> read, Collection<String> written, Schema schema)
      throws StatementException {
    for (String table : written) {
      refuse("change", table, "use REFRESH MATERIALIZED VIEW", schema);
    }
    for (String table : read) {
      MaterializedView view = schema.materializedView(table);
      if (view != null && !view.isPopulated()) {
        throw Refusal.of(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            "materialized view %s has not been populated; use REFRESH MATERIALIZED VIEW"
                .formatted(table));
      }
    }
  }

  /** Checks a client's definition or TRUNCATE. */
  static void check(String sql, StatementTree tree, Workspace workspace)
      throws StatementException, SQLException {
    Schema schema = workspace.model();
    if (tree == null || schema.materializedViews().isEmpty()) {
      return;
    } else if (tree instanceof StatementTree.Truncate truncate) {
      for (ObjectName table : truncate.tables()) {
        refuse("truncate", table.name(), "use REFRESH … WITH NO DATA", schema);
      }
    } else if (tree instanceof Definition.Drop drop) {
      checkDrop(drop, workspace.catalog());
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      checkTrigger(trigger.table().name(), schema);
    } else if (tree instanceof Definition.CreateTableAs table) {
      checkQuery(table.query().span().in(sql), workspace);
    } else if (tree instanceof Definition.AlterTable alter
        && !alter.actions().stream().allMatch(MaterializedViewRules::isRename)) {
      refuse("alter", alter.name().name(), "drop it, and create it again", schema);
    }
    new TreeWalker<StatementException>() {
      @Override
      protected void constraint(Constraint constraint) throws StatementException {
        if (constraint.rule() instanceof Constraint.ForeignKey key) {
          refuse("refer to", key.parent().name(), "a foreign key needs a table", schema);
        }
      }
    }.statement(tree);
  }

  static void checkTrigger(String table, Schema schema) throws StatementException {
    refuse("create a trigger on", table, "create it on a table", schema);
  }

  private static boolean isRename(Alteration action) {
    return action instanceof Alteration.RenameTable || action instanceof Alteration.RenameColumn;
  }

  /** The tools that empty a schema drop views in any order, and qualify them with {@code main}. */
  private static void checkDrop(Definition.Drop drop, Catalog catalog)
      throws StatementException, SQLException {
    boolean isView = drop.kind() == Definition.ObjectKind.VIEW;
    for (ObjectName name : drop.names()) {
      if (isView || drop.kind() == Definition.ObjectKind.TABLE) {
        refuse("drop", name.name(), "use DROP MATERIALIZED VIEW", catalog.schema());
      }
      if (isView && drop.behavior() == null && name.schema() == null) {
        for (MaterializedView user : catalog.schema().materializedViews()) {
          if (new Dependents(catalog).uses(user.query().stored(), name.name())) {
            throw Dependents.refusal(
                "drop view " + name.name(), "materialized view " + user.name());
          }
        }
      }
    }
  }

  /** CREATE TABLE … AS reports the other errors of its query, with their places. */
  private static void checkQuery(String query, Workspace workspace)
      throws StatementException, SQLException {
    try {
      workspace.compile(query);
    } catch (StatementException e) {
      if (e.error().sqlState().equals(SqlState.NOT_IN_PREREQUISITE_STATE.code())) {
        throw e.withoutPlace();
      }
    }
  }

  private static void refuse(String verb, String table, String remedy, Schema schema)
      throws StatementException {
    if (schema.materializedView(table) != null) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot %s materialized view %s; %s".formatted(verb, table, remedy));
    }
  }
}
