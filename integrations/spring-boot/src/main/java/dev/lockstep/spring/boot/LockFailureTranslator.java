package dev.lockstep.spring.boot;

import java.sql.SQLException;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.support.SQLExceptionTranslator;

/** Translates SQLSTATE 55P03, "lock not available", if the delegate leaves it uncategorized. */
record LockFailureTranslator(SQLExceptionTranslator delegate) implements SQLExceptionTranslator {
  @Override
  public DataAccessException translate(String task, String sql, SQLException failure) {
    DataAccessException translated = delegate.translate(task, sql, failure);
    if (translated != null || !"55P03".equals(failure.getSQLState())) {
      return translated;
    }
    String statement = sql == null ? "" : "SQL [" + sql + "]; ";
    return new CannotAcquireLockException(task + "; " + statement + failure.getMessage(), failure);
  }
}
