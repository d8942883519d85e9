package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.AssumedType;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.types.SqlCatalog;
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
      for (Relation.Column column : schema.relation(table).columns()) {
        if (usesAll || names.contains(SqlNames.lower(column.name()))) {
          assumed.add(
              new AssumedType(
                  table, column.name(), column.type().toColumnType(), column.notNull()));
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
    SchemaTypes there = new SchemaTypes(new SqlCatalog(connection));
    for (AssumedType each : assumed) {
      Relation.Column column = find(each, there);
      if (column != null
          && (!column.type().toColumnType().equals(each.type())
              || (each.notNull() && !column.notNull()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns null for a missing column or a broken view, which SQLite reports by itself. */
  private static Relation.Column find(AssumedType assumed, SchemaTypes there) throws SQLException {
    try {
      return there.relation(assumed.table()).column(assumed.column());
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
