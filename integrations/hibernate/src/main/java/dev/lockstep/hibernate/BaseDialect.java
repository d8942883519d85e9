package dev.lockstep.hibernate;

import org.hibernate.LockOptions;
import org.hibernate.ScrollMode;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.NationalizationSupport;
import org.hibernate.dialect.pagination.LimitHandler;
import org.hibernate.dialect.pagination.LimitOffsetLimitHandler;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.TemplatedViolatedConstraintNameExtractor;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.query.sqm.TrimSpec;
import org.hibernate.type.SqlTypes;

/** Tells Hibernate which SQL Lockstep understands in both SQL modes. */
abstract class BaseDialect extends Dialect {
  private static final int IN_LIST_MAX = 1_000;

  BaseDialect() {
    super(DatabaseVersion.make(3));
  }

  BaseDialect(DialectResolutionInfo info) {
    super(info);
  }

  // ---- definitions

  @Override
  protected String columnType(int code) {
    return switch (code) {
      case SqlTypes.BINARY, SqlTypes.VARBINARY -> "blob";
      case SqlTypes.FLOAT -> "float";
      case SqlTypes.TIME_WITH_TIMEZONE -> "time";
      case SqlTypes.TIMESTAMP, SqlTypes.TIMESTAMP_WITH_TIMEZONE -> "timestamp";
      default -> super.columnType(code);
    };
  }

  /** Makes every binary column a BLOB, whatever its length. */
  @Override
  public int getMaxVarbinaryLength() {
    return -1;
  }

  @Override
  public NationalizationSupport getNationalizationSupport() {
    return NationalizationSupport.IMPLICIT;
  }

  @Override
  public boolean canCreateSchema() {
    return false;
  }

  @Override
  public boolean qualifyIndexName() {
    return false;
  }

  @Override
  public boolean supportsCommentOn() {
    return true;
  }

  @Override
  public boolean supportsIfExistsBeforeTableName() {
    return true;
  }

  // ---- queries and changes

  @Override
  public LimitHandler getLimitHandler() {
    return LimitOffsetLimitHandler.INSTANCE;
  }

  @Override
  public int getInExpressionCountLimit() {
    return IN_LIST_MAX;
  }

  @Override
  public ScrollMode defaultScrollMode() {
    return ScrollMode.FORWARD_ONLY;
  }

  @Override
  public String getNoColumnsInsertString() {
    return "default values";
  }

  @Override
  public String getSelectGUIDString() {
    return "select hex(randomblob(16))";
  }

  @Override
  public boolean supportsWindowFunctions() {
    return true;
  }

  @Override
  public boolean supportsRecursiveCTE() {
    return true;
  }

  @Override
  public boolean supportsDistinctFromPredicate() {
    return true;
  }

  @Override
  public boolean supportsOffsetInSubquery() {
    return true;
  }

  @Override
  public boolean supportsLateral() {
    return true;
  }

  @Override
  public boolean supportsTupleDistinctCounts() {
    return false;
  }

  /** Overrides a method of Hibernate 7. Hibernate 6 asks the translator. */
  public boolean supportsFilterClause() {
    return true;
  }

  /** Overrides a method of Hibernate 7. SQLite has no parentheses around the parts of a UNION. */
  public boolean supportsSimpleQueryGrouping() {
    return false;
  }

  @Override
  public String trimPattern(TrimSpec side, boolean isWhitespace) {
    String end = isWhitespace ? ")" : ",?2)";
    return switch (side) {
      case LEADING -> "ltrim(?1" + end;
      case TRAILING -> "rtrim(?1" + end;
      // Standard SQL has no trim(a, b), so the nodes could not translate a statement with it.
      case BOTH -> isWhitespace ? "trim(?1)" : "ltrim(rtrim(?1,?2),?2)";
    };
  }

  // ---- locks and errors

  @Override
  public boolean supportsNoWait() {
    return true;
  }

  @Override
  public boolean supportsSkipLocked() {
    return true;
  }

  @Override
  public String getForUpdateString(LockOptions options) {
    return LockingClause.of(options);
  }

  @Override
  public String getForUpdateNowaitString() {
    return LockingClause.NO_WAIT;
  }

  @Override
  public String getForUpdateSkipLockedString() {
    return LockingClause.SKIP_LOCKED;
  }

  @Override
  public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
    return SqlErrors::convert;
  }

  @Override
  public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
    return new TemplatedViolatedConstraintNameExtractor(SqlErrors::constraintName);
  }
}
