package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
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

/**
 * Creates the views of a dump after its rows, each in a transaction of its own, or reports them as
 * left out.
 */
final class LateViews {
  private final DumpContext context;
  private final Connection target;
  private final Map<DumpName, ViewWriter.Imported> imported = new HashMap<>();

  LateViews(DumpContext context, Connection target) {
    this.context = context;
    this.target = target;
  }

  /** Creates the views that the target accepts, and returns their number. */
  int create() throws SQLException {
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
    schema.views.forEach((name, view) -> {
      boolean collides = uses.get(name.name()) > 1 || schema.isTaken(name.name());
      names.put(view, schema.freeName(collides ? name.toString().replace('.', '_') : name.name()));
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

  private void execute(List<String> statements) throws SQLException, NotImportable {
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
