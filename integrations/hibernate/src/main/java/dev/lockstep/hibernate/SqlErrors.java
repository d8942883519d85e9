package dev.lockstep.hibernate;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;
import org.hibernate.JDBCException;
import org.hibernate.PessimisticLockException;
import org.hibernate.exception.DataException;
import org.hibernate.exception.LockTimeoutException;
import org.hibernate.exception.spi.TemplatedViolatedConstraintNameExtractor;
import org.hibernate.internal.util.JdbcExceptionHelper;

/** Converts the errors that Hibernate does not recognize by their SQLSTATE. */
final class SqlErrors {
  private static final String BEFORE_CONSTRAINT = "constraint failed: ";

  private SqlErrors() {}

  /** Returns Hibernate's exception, or null to leave the error to the standard conversion. */
  static JDBCException convert(SQLException error, String message, String sql) {
    return switch (Objects.toString(JdbcExceptionHelper.extractSqlState(error), "")) {
      // JPA promises that the transaction survives a LockTimeoutException.
      case "55P03" ->
          error instanceof SQLTransactionRollbackException
              ? new PessimisticLockException(message, error, sql)
              : new LockTimeoutException(message, error, sql);
      case "40P01" -> new PessimisticLockException(message, error, sql);
      case "54000" -> new DataException(message, error, sql);
      default -> null;
    };
  }

  /** Returns the violated constraint's name or columns, or null if the error has neither. */
  static String constraintName(SQLException error) {
    return TemplatedViolatedConstraintNameExtractor.extractUsingTemplate(
        BEFORE_CONSTRAINT, "\n", String.valueOf(error.getMessage()));
  }
}
