package dev.lockstep.spring.boot;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.relational.core.dialect.AbstractDialect;
import org.springframework.data.relational.core.dialect.IdGeneration;
import org.springframework.data.relational.core.dialect.InsertRenderContext;
import org.springframework.data.relational.core.dialect.InsertRenderContexts;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.dialect.LockClause;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.relational.core.sql.LockOptions;
import org.springframework.data.relational.core.sql.Select;
import org.springframework.data.relational.core.sql.SimpleFunction;
import org.springframework.data.relational.core.sql.SqlIdentifier;

/** The Spring Data JDBC dialect for Lockstep's SQLite syntax. */
final class SpringDataDialect extends AbstractDialect implements JdbcDialect {
  private final ZoneId zone;

  /** Creates the dialect for a connection that stores instants in the given zone. */
  SpringDataDialect(ZoneId zone) {
    this.zone = zone;
  }

  @Override
  public Collection<Object> getConverters() {
    return MomentConverters.of(zone);
  }

  @Override
  public String getName() {
    return "Lockstep";
  }

  @Override
  public IdentifierProcessing getIdentifierProcessing() {
    return Identifiers.INSTANCE;
  }

  @Override
  public LimitClause limit() {
    return Limit.INSTANCE;
  }

  @Override
  public LockClause lock() {
    return ForUpdate.INSTANCE;
  }

  @Override
  public IdGeneration getIdGeneration() {
    return Keys.INSTANCE;
  }

  /** Inserts an entity that has no column but its generated id with {@code DEFAULT VALUES}. */
  @Override
  public InsertRenderContext getInsertRenderContext() {
    return InsertRenderContexts.MS_SQL_SERVER;
  }

  /** Leaves the lock out of the query that counts a page's total, which cannot be FOR UPDATE. */
  @Override
  protected Function<Select, CharSequence> getAfterOrderBy() {
    Function<Select, CharSequence> limitAndLock = super.getAfterOrderBy();
    return select ->
        select.getLockMode() != null && counts(select) ? "" : limitAndLock.apply(select);
  }

  private static boolean counts(Select select) {
    List<String> functions = new ArrayList<>();
    select.visit(segment -> {
      if (segment instanceof SimpleFunction function) {
        functions.add(function.getFunctionName());
      }
    });
    return functions.contains("COUNT");
  }

  /** Quotes names and keeps their case. Spring Data's factory differs between versions 3 and 4. */
  private enum Identifiers implements IdentifierProcessing {
    INSTANCE;

    @Override
    public String quote(String identifier) {
      return IdentifierProcessing.ANSI.quote(identifier);
    }

    @Override
    public String standardizeLetterCase(String identifier) {
      return identifier;
    }
  }

  private enum Limit implements LimitClause {
    INSTANCE;

    @Override
    public String getLimit(long limit) {
      return "LIMIT " + limit;
    }

    @Override
    public String getOffset(long offset) {
      return getLimitOffset(-1, offset);
    }

    @Override
    public String getLimitOffset(long limit, long offset) {
      return "LIMIT " + limit + " OFFSET " + offset;
    }

    @Override
    public Position getClausePosition() {
      return Position.AFTER_ORDER_BY;
    }
  }

  /** Locks exclusively in both lock modes, because Lockstep's FOR SHARE locks no row. */
  private enum ForUpdate implements LockClause {
    INSTANCE;

    @Override
    public String getLock(LockOptions options) {
      return "FOR UPDATE";
    }

    @Override
    public Position getClausePosition() {
      return Position.AFTER_ORDER_BY;
    }
  }

  private enum Keys implements IdGeneration {
    INSTANCE;

    @Override
    public String createSequenceQuery(SqlIdentifier sequence) {
      return "SELECT NEXT VALUE FOR " + sequence.toSql(Identifiers.INSTANCE);
    }
  }
}
