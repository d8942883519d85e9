package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.statement.AssumedType;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the column types on which a translated query relies, and checks them against another
 * schema. An instance is valid only until the schema changes, and is not thread-safe.
 */
public final class TypeAssumptions {
  private static final Set<String> BEFORE_STAR = Set.of("SELECT", "DISTINCT", "ALL");

  private final SchemaTypes schema;

  TypeAssumptions(SchemaTypes schema) {
    this.schema = schema;
  }

  /** Returns the types of those columns of the tables that the query may use. */
  public List<AssumedType> of(StatementShape query, Set<String> tables)
      throws StatementException, SQLException {
    Set<String> names = new HashSet<>();
    boolean usesAll = false;
    for (int i = 1; i < query.tokens().size(); i++) {
      names.add(SqlNames.lower(query.text(i)));
      usesAll |= usesUnnamedColumns(query, i);
    }
    List<AssumedType> assumed = new ArrayList<>();
    for (String table : tables) {
      Relation relation = schema.relation(table);
      for (Relation.Column column : relation.columns()) {
        boolean named = names.contains(SqlNames.lower(column.name()));
        if (usesAll || named) {
          assumed.add(
              new AssumedType(
                  table,
                  column.name(),
                  column.type(),
                  column.notNull(),
                  relation.primaryKey(),
                  named));
        }
      }
    }
    return assumed;
  }

  private static boolean usesUnnamedColumns(StatementShape query, int at) {
    if (query.isSymbol(at, '*')) {
      return BEFORE_STAR.contains(query.word(at - 1))
          || query.isSymbol(at - 1, ',')
          || query.isSymbol(at - 1, '.');
    }
    return query.word(at).equals("NATURAL")
        || (query.word(at - 1).equals("IN") && !query.isSymbol(at, '('));
  }

  /** Whether no column that the connection sees contradicts an assumption. */
  public static boolean hold(Collection<AssumedType> assumed, Connection connection)
      throws SQLException {
    SchemaTypes there = new SchemaTypes(new Catalog(connection));
    for (AssumedType each : assumed) {
      Relation relation = find(each, there);
      if (relation != null && !holds(each, relation)) {
        return false;
      }
    }
    return true;
  }

  private static boolean holds(AssumedType assumed, Relation relation) {
    Relation.Column column = relation.column(assumed.column());
    if (column == null) {
      return !assumed.named();
    }
    return column.type().equals(assumed.type())
        && (column.notNull() || !assumed.notNull())
        && (assumed.primaryKey().isEmpty() || assumed.primaryKey().equals(relation.primaryKey()));
  }

  /** Returns null for a missing table or a broken view, which SQLite reports by itself. */
  private static Relation find(AssumedType assumed, SchemaTypes there) throws SQLException {
    try {
      return there.relation(assumed.table());
    } catch (StatementException missing) {
      return null;
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    }
  }
}
