package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** The schema that a definition meets, with the texts that its users wrote. */
public interface SchemaObjects {
  /** How a view relies on a table or column. */
  enum Use {
    NONE,
    /** Only through a {@code *}, which SQLite expands anew for each query. */
    STAR,
    NAME
  }

  Catalog catalog();

  /** Returns the objects of a type, such as "view", in the order of their creation. */
  List<StoredDefinition> ofType(String type) throws SQLException;

  /** Returns an object's written text, or else its stored form. */
  String text(StoredDefinition object) throws SQLException;

  /** Returns the time zone in which an index was written. */
  ZoneId zoneOf(StoredDefinition index) throws StatementException, SQLException;

  /**
   * Returns the checks or generated columns of a table that were written in another time zone than
   * the session's, by their spans in its {@link #text}.
   */
  Map<Span, ZoneId> otherZonesIn(StoredDefinition table, Class<? extends Constraint.Rule> rule)
      throws StatementException, SQLException;

  /** Returns how a view uses a column, or the whole table or view if the column is null. */
  Use use(StoredDefinition view, String table, String column)
      throws StatementException, SQLException;

  /** Returns the stored form of an ordinary table, or null if there is none. */
  default TableModel table(String name) throws SQLException {
    return catalog().storedTable(name);
  }

  /** Returns the object of this type and name, or null. */
  default StoredDefinition find(String type, String name) throws SQLException {
    return ofType(type).stream()
        .filter(each -> SqlNames.same(name, each.name()))
        .findFirst()
        .orElse(null);
  }
}
