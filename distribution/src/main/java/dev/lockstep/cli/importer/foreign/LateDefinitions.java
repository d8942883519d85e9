package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.DialectConnection;
import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The definitions that the target translates itself, after the rows are imported: views, and the
 * defaults, checks and indexes that plain SQLite cannot express. Each is created in a transaction
 * of its own, or reported as left out.
 */
final class LateDefinitions {
  private record Addition(String description, Supplier<String> statement, DumpTable table) {}

  private final DumpContext context;
  private Connection target;
  private final List<Addition> additions = new ArrayList<>();
  private final Map<DumpName, ViewWriter.Imported> imported = new HashMap<>();

  LateDefinitions(DumpContext context, Connection target) {
    this.context = context;
    this.target = target;
  }

  /** Lets the definitions use each session's time zone, unless the nodes are too old for that. */
  void useDialect(DialectConnection withDialect) {
    try {
      target = withDialect.get();
    } catch (SQLException e) {
      context.report().changed("views and defaults compute in UTC", e.getMessage());
    }
  }

  /**
   * Notes an addition to a table.
   *
   * @param statement is asked once the columns' types are final; gives null if it has no
   *     translation
   */
  void add(String description, Supplier<String> statement, DumpTable table) {
    additions.add(new Addition(description, statement, table));
  }

  /** Creates what the target accepts, and returns the number of views among it. */
  int create() throws SQLException {
    for (Addition addition : additions) {
      String sql = addition.statement().get();
      if (sql == null) {
        context.report().leftOut(addition.description());
        continue;
      }
      try {
        // SQLite looks for the functions of a default or check only when it compiles an INSERT.
        execute(
            List.of(
                sql,
                "EXPLAIN QUERY PLAN INSERT INTO "
                    + addition.table().quotedName()
                    + " DEFAULT VALUES"));
      } catch (NotImportable e) {
        context.report().leftOut(addition.description() + ": " + e.getMessage());
      }
    }
    Map<DumpView, String> pending = targetNames();
    List<String> failures = new ArrayList<>();
    int before;
    // A view can read one that the dump defines later, so repeat while views are being added.
    do {
      before = pending.size();
      failures.clear();
      for (DumpView view : List.copyOf(pending.keySet())) {
        try {
          createView(view, pending.get(view));
          pending.remove(view);
        } catch (NotImportable e) {
          failures.add("view " + view.name() + ": " + e.getMessage());
        }
      }
    } while (pending.size() < before);
    failures.forEach(context.report()::leftOut);
    return imported.size();
  }

  /** Names the views after all tables, so that no table has to give way to a view. */
  private Map<DumpView, String> targetNames() {
    DumpSchema schema = context.schema();
    Map<String, Integer> uses = new TreeMap<>(SqlNames.ORDER);
    schema.views.keySet().forEach(name -> uses.merge(name.name(), 1, Integer::sum));
    Map<DumpView, String> names = new LinkedHashMap<>();
    schema.views.forEach(
        (name, view) -> {
          boolean collides = uses.get(name.name()) > 1 || schema.isTaken(name.name());
          names.put(
              view, schema.freeName(collides ? name.toString().replace('.', '_') : name.name()));
        });
    return names;
  }

  private void createView(DumpView view, String name) throws SQLException, NotImportable {
    ViewWriter writer = new ViewWriter(view, context, imported);
    List<String> statements = new ArrayList<>();
    if (view.replaces()) {
      statements.add("DROP VIEW IF EXISTS " + ImportSql.quoted(name));
    }
    statements.add(writer.write(name));
    // SQLite looks for the columns and functions of a view only when the view is read.
    statements.add("EXPLAIN QUERY PLAN SELECT * FROM " + ImportSql.quoted(name));
    execute(statements);
    imported.put(view.name(), new ViewWriter.Imported(name, writer.substituted));
    if (!name.equals(view.name().name())) {
      context.report().changed(DumpSchema.RENAMED, view.name() + " to " + name);
    }
  }

  void execute(List<String> statements) throws SQLException, NotImportable {
    target.setAutoCommit(false);
    try {
      try (Statement statement = target.createStatement()) {
        statement.setEscapeProcessing(false);
        for (String sql : statements) {
          statement.execute(sql);
        }
      }
      target.commit();
    } catch (SQLException e) {
      target.rollback();
      if (e.getSQLState() != null && e.getSQLState().matches("08.*|40003")) {
        throw e;
      }
      throw new NotImportable(e.getMessage().lines().findFirst().orElse(""));
    } finally {
      target.setAutoCommit(true);
    }
  }
}
