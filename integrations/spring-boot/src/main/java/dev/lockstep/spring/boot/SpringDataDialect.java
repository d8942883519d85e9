package dev.lockstep.spring.boot;

import java.time.ZoneId;
import java.util.Collection;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.relational.core.dialect.AbstractDialect;
import org.springframework.data.relational.core.dialect.IdGeneration;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.dialect.LockClause;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.relational.core.sql.IdentifierProcessing.LetterCasing;
import org.springframework.data.relational.core.sql.IdentifierProcessing.Quoting;
import org.springframework.data.relational.core.sql.LockOptions;

/** The Spring Data JDBC dialect for Lockstep's SQLite syntax. */
final class SpringDataDialect extends AbstractDialect implements JdbcDialect {
  private static final IdentifierProcessing IDENTIFIERS =
      IdentifierProcessing.create(Quoting.ANSI, LetterCasing.AS_IS);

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
    return IDENTIFIERS;
  }

  @Override
  public LimitClause limit() {
    return Limit.INSTANCE;
  }

  @Override
  public LockClause lock() {
    return NoLock.INSTANCE;
  }

  @Override
  public IdGeneration getIdGeneration() {
    return Keys.INSTANCE;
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

  /**
   * Makes Spring Data omit locking clauses such as FOR UPDATE. Transactions are serializable
   * without them: a transaction that writes fails with SQLSTATE 40001 if data that it read has
   * changed.
   */
  private enum NoLock implements LockClause {
    INSTANCE;

    @Override
    public String getLock(LockOptions options) {
      return "";
    }

    @Override
    public Position getClausePosition() {
      return Position.AFTER_ORDER_BY;
    }
  }

  private enum Keys implements IdGeneration {
    INSTANCE;

    @Override
    public boolean sequencesSupported() {
      return false;
    }
  }
}
