package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.ViewOption;
import dev.lockstep.sql.syntax.ViewOptions;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks and stores the options of CREATE VIEW, and of ALTER VIEW with SET or RESET. */
final class ChangedViewOptions {
  private ChangedViewOptions() {}

  /** Returns a CREATE VIEW whose options have the stored form. */
  static String created(String createView, List<ViewOption> options)
      throws InvalidStatementException {
    return applied(options, ViewOptions.NONE).storedIn(createView);
  }

  /** Returns the statements that overwrite the definition of a view. */
  static List<String> altered(String name, List<ViewOption> changes, Catalog catalog)
      throws InvalidStatementException, SQLException {
    SchemaObject view = catalog.schema().relation(name);
    if (view == null) {
      throw new InvalidStatementException(SqlState.UNDEFINED_TABLE.code(), "no such view: " + name);
    } else if (view.kind() != SchemaObject.Kind.VIEW) {
      throw new InvalidStatementException(
          SqlState.WRONG_OBJECT_TYPE.code(), name + " is not a view");
    }
    String old = view.stored().sql();
    String scratch = Words.name(catalog.scratchName(name + "_check"));
    // The scratch table increments the schema version, so that other connections see the change.
    return List.of(
        "CREATE TABLE " + scratch + " (found)",
        "DROP TABLE " + scratch,
        "PRAGMA writable_schema = ON",
        ("UPDATE sqlite_schema SET sql = CASE sql WHEN %s THEN %s ELSE lockstep_error(%s) END"
                + " WHERE type = 'view' AND name = %s")
            .formatted(
                Words.string(old),
                Words.string(applied(changes, view.viewOptions()).storedIn(old)),
                Words.string(view.stored().label() + " was altered meanwhile; try again"),
                Words.string(view.stored().name())),
        "PRAGMA writable_schema = RESET");
  }

  private static ViewOptions applied(List<ViewOption> changes, ViewOptions present)
      throws InvalidStatementException {
    List<ViewOption> options = new ArrayList<>(present.all());
    Set<String> named = new HashSet<>();
    for (ViewOption change : changes) {
      options.removeIf(option -> option.name().equals(change.name()));
      if (change.value() != null) {
        check(change);
        if (!named.add(change.name())) {
          throw invalid("parameter \"" + change.name() + "\" specified more than once");
        }
        options.add(change);
      }
    }
    return new ViewOptions(options);
  }

  private static void check(ViewOption option) throws InvalidStatementException {
    String name = option.name();
    if (name.equals(ViewOption.CHECK)) {
      throw new InvalidStatementException(
          Refusal.UNSUPPORTED, "check_option is not supported; use a check on the table");
    } else if (!name.equals(ViewOption.BARRIER) && !name.equals(ViewOption.INVOKER)) {
      throw invalid("unrecognized parameter \"" + name + "\"");
    } else if (option.truth() == null) {
      throw invalid("invalid value for boolean option \"" + name + "\": " + option.value());
    }
  }

  private static InvalidStatementException invalid(String message) {
    return new InvalidStatementException(SqlState.INVALID_PARAMETER_VALUE.code(), message);
  }
}
