package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientDialect;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the dialect in which an object was written, so that its text means the same whichever
 * client causes its recompilation. The stored catalog records it. For an object from before that,
 * the stored form is the evidence.
 */
final class WrittenDialect {
  private WrittenDialect() {}

  /**
   * Returns the dialect that translates the text to the stored form. If none does, as for an older
   * translation, it is the one that gives a view its columns, or else that of the present client.
   */
  static ClientDialect of(StoredDefinition object, String text, Workspace workspace)
      throws StatementException, SQLException {
    ClientDialect known = workspace.model().object(object).dialect();
    if (known != null) {
      return known;
    }
    List<ClientDialect> dialects = new ArrayList<>(List.of(ClientDialect.values()));
    dialects.sort(Comparator.comparing(dialect -> dialect != workspace.dialect()));
    Map<ClientDialect, String> translations = new LinkedHashMap<>();
    for (ClientDialect dialect : dialects) {
      String stored = translated(object, text, dialect, workspace);
      if (stored != null && SqlTexts.areAlike(stored, object.sql())) {
        return dialect;
      } else if (stored != null) {
        translations.put(dialect, stored);
      }
    }
    Catalog catalog = workspace.catalog();
    List<String> labels = labelsOf(object.sql(), catalog);
    for (Map.Entry<ClientDialect, String> translation : translations.entrySet()) {
      if (labels.equals(labelsOf(translation.getValue(), catalog))) {
        return translation.getKey();
      }
    }
    return workspace.dialect();
  }

  /** Returns the stored form that an existing object would get now, or null if that fails. */
  static String translated(
      StoredDefinition object, String text, ClientDialect dialect, Workspace workspace)
      throws SQLException {
    String copy = CreateText.of(text, Dialect.EXTENDED).withName(object.name() + SqlNames.SCRATCH);
    try {
      CreateText compiled =
          CreateText.of(workspace.compile(copy, dialect).get(0).sql(), Dialect.SQLITE);
      CreateText present = CreateText.of(object.sql(), Dialect.SQLITE);
      return compiled == null || present == null ? null : present.withBody(compiled.body());
    } catch (StatementException invalid) {
      return null;
    }
  }

  /** Returns the labels of a view's query, and none for any other object. */
  private static List<String> labelsOf(String stored, Catalog catalog) throws SQLException {
    try {
      return SqlTexts.tryParse(stored, Dialect.SQLITE) instanceof Definition.CreateView view
          ? catalog.labels(view.query().span().in(stored))
          : List.of();
    } catch (InvalidStatementException broken) {
      return List.of();
    }
  }
}
