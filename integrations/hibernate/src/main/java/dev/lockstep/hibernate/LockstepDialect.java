package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Consumer;
import org.hibernate.JDBCException;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.dialect.identity.IdentityColumnSupport;
import org.hibernate.dialect.temptable.TemporaryTableExporter;
import org.hibernate.dialect.unique.UniqueDelegate;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.ForeignKey;
import org.hibernate.query.sqm.CastType;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.StringBuilderSqlAppender;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.tool.schema.spi.Exporter;
import org.hibernate.tool.schema.spi.SchemaManagementTool;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.BlobJdbcType;
import org.hibernate.type.descriptor.jdbc.ClobJdbcType;

/**
 * The dialect for Hibernate 6.6 and 7. It adapts Hibernate to the database's SQL mode and to the
 * form in which the driver stores dates.
 */
public class LockstepDialect extends BaseDialect {
  /**
   * The setting for how a {@link java.time.LocalDateTime} is stored. By default it is stored
   * unchanged. The value {@code instant} selects the behavior of plain Hibernate and of Lockstep
   * 0.1.0, which converts it to the connection's time zone.
   */
  public static final String LOCAL_DATE_TIME = "hibernate.dialect.lockstep.local_date_time";

  private static final String INSTANT = "instant";

  private final UniqueDelegate uniqueKeys = new UniqueIndexes(this);

  // If Hibernate starts without a connection, the mode is unknown and both are false.
  private final boolean standardMode;
  private final boolean sqliteMode;
  private final boolean actsAsPostgresql;

  /** The zone in which the driver stores a {@link java.sql.Timestamp}. */
  private final ZoneId connectionZone;

  /** The columns that {@link ClockDefaults} has found. */
  private volatile Set<String> clockDefaults = Set.of();

  public LockstepDialect() {
    standardMode = false;
    sqliteMode = false;
    actsAsPostgresql = false;
    connectionZone = ZoneOffset.UTC;
    HibernateVersion.check(false);
  }

  /** Creates the dialect from the driver's database metadata. */
  public LockstepDialect(DialectResolutionInfo info) {
    super(info);
    actsAsPostgresql = LockstepDialectResolver.actsAsPostgresql(info);
    String mode = clientInfo(info, "sqlMode", "unknown");
    standardMode = mode.equals("standard");
    sqliteMode = mode.equals("sqlite");
    connectionZone = ZoneId.of(clientInfo(info, "timeZone", "UTC"));
    HibernateVersion.check(standardMode);
  }

  /**
   * Refuses a connection with {@code dialect=postgresql}. This dialect converts between zones
   * itself, and the session would convert once more. The constructor cannot refuse it, because
   * Hibernate would then use the other constructor.
   */
  void checkConnection() {
    if (actsAsPostgresql) {
      throw new IllegalStateException(
          "LockstepDialect does not work with dialect=postgresql; remove the setting"
              + " hibernate.dialect, so that Hibernate uses its PostgreSQLDialect");
    }
  }

  boolean hasSeenDatabase() {
    return standardMode || sqliteMode;
  }

  void setClockDefaults(Set<String> columns) {
    clockDefaults = Set.copyOf(columns);
  }

  boolean hasClockDefault(String table, String column) {
    return clockDefaults.contains(ClockDefaults.key(table, column));
  }

  /** Returns a property of the connection, or the fallback if Hibernate starts without one. */
  private static String clientInfo(DialectResolutionInfo info, String name, String fallback) {
    DatabaseMetaData database = info.getDatabaseMetadata();
    try {
      return database == null
          ? fallback
          : Objects.toString(database.getConnection().getClientInfo(name), fallback);
    } catch (SQLException e) {
      throw new JDBCException("cannot read the connection's " + name, e);
    }
  }

  /**
   * Also treats BLOB as equivalent to UUID, so that schema validation accepts UUID columns created
   * as BLOB before the database was switched to the standard mode. JSON and long texts are mapped
   * to CLOB, and may be in JSON, JSONB or TEXT columns, which the driver reports as VARCHAR. Binary
   * columns may hold {@linkplain SqlArrays serialized arrays}.
   */
  @Override
  public boolean equivalentTypes(int expected, int found) {
    return super.equivalentTypes(expected, found)
        || (expected == SqlTypes.UUID && found == SqlTypes.BLOB)
        || (expected == SqlTypes.ARRAY && (found == SqlTypes.BLOB || found == SqlTypes.VARBINARY))
        || (found == SqlTypes.VARCHAR && super.equivalentTypes(expected, SqlTypes.CLOB));
  }

  @Override
  public void contributeTypes(TypeContributions contributions, ServiceRegistry services) {
    super.contributeTypes(contributions, services);
    contributions.contributeJdbcType(BlobJdbcType.PRIMITIVE_ARRAY_BINDING);
    contributions.contributeJdbcType(ClobJdbcType.STRING_BINDING);
    Uuids.contribute(contributions, this, standardMode);
    if (standardMode) {
      contributions.contributeJdbcTypeConstructor(SqlArrays.CONSTRUCTOR);
      NamedEnums.contribute(contributions, this);
    }
    Map<String, Object> settings =
        services.requireService(ConfigurationService.class).getSettings();
    if (!INSTANT.equals(settings.get(LOCAL_DATE_TIME))) {
      LocalDateTimes.contribute(contributions);
    }
  }

  /**
   * Returns where NULLs sort by default: after all other values in the standard SQL mode. Hibernate
   * omits a NULLS FIRST or NULLS LAST clause that matches this default.
   */
  @Override
  public NullOrdering getNullOrdering() {
    return standardMode ? NullOrdering.GREATEST : NullOrdering.SMALLEST;
  }

  @Override
  public boolean supportsStandardArrays() {
    return standardMode;
  }

  /** Keeps IN lists for loading by ids, whose UUIDs may have to be bound as bytes. */
  @Override
  public boolean useArrayForMultiValuedParameters() {
    return false;
  }

  @Override
  public String getEnumTypeDeclaration(String name, String[] labels) {
    return standardMode ? name : null;
  }

  @Override
  public String[] getCreateEnumTypeCommand(String name, String[] labels) {
    return standardMode ? new String[] {NamedEnums.definition(name, labels)} : new String[0];
  }

  @Override
  public String[] getDropEnumTypeCommand(String name) {
    return standardMode ? new String[] {"drop type if exists " + name + " cascade"} : new String[0];
  }

  @Override
  public IdentityColumnSupport getIdentityColumnSupport() {
    return LockstepIdentity.INSTANCE;
  }

  /** Lets the leader draw identities. With {@code last_insert_rowid()}, inserts would conflict. */
  @Override
  public boolean getDefaultUseGetGeneratedKeys() {
    return true;
  }

  /** Whether foreign keys are created. Programs for SQLite's mode may rely on their absence. */
  @Override
  public boolean hasAlterTable() {
    return standardMode;
  }

  @Override
  public boolean dropConstraints() {
    return standardMode;
  }

  @Override
  public boolean supportsIfExistsAfterAlterTable() {
    return standardMode;
  }

  @Override
  public boolean supportsIfExistsBeforeConstraintName() {
    return standardMode;
  }

  @Override
  public String getDropForeignKeyString() {
    return "drop constraint";
  }

  @Override
  public String getAddForeignKeyConstraintString(
      String name, String[] columns, String parent, String[] parentColumns, boolean isPrimaryKey) {
    return " add constraint %s foreign key (%s) references %s (%s)"
        .formatted(
            quote(name), String.join(", ", columns), parent, String.join(", ", parentColumns));
  }

  @Override
  public Exporter<ForeignKey> getForeignKeyExporter() {
    return new IndexedForeignKeys(this);
  }

  @Override
  public TemporaryTableExporter getTemporaryTableExporter() {
    return new HelperTables(this);
  }

  @Override
  public UniqueDelegate getUniqueDelegate() {
    return uniqueKeys;
  }

  @Override
  public SchemaManagementTool getFallbackSchemaManagementTool(
      Map<String, Object> settings, ServiceRegistryImplementor services) {
    return new SchemaTool(services);
  }

  @Override
  public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
    return new StandardSqlAstTranslatorFactory() {
      @Override
      protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
          SessionFactoryImplementor sessions, Statement statement) {
        return new LockstepSqlAstTranslator<>(sessions, statement, connectionZone, sqliteMode);
      }
    };
  }

  @Override
  public void initializeFunctionRegistry(FunctionContributions contributions) {
    super.initializeFunctionRegistry(contributions);
    HqlFunctions.register(contributions);
    if (sqliteMode) {
      new CommonFunctionFactory(contributions).leastGreatest_minMax();
    } else if (standardMode) {
      HqlFunctions.registerArrays(contributions);
    }
  }

  /** Returns the time in UTC. In SQLite's mode, CURRENT_TIMESTAMP has only whole seconds. */
  @Override
  public String currentTimestamp() {
    return standardMode
        ? "current_timestamp"
        : "replace(strftime('%Y-%m-%d %H:%M:%f','now'),'.000','')";
  }

  @Override
  public String castPattern(CastType from, CastType to) {
    if (from == CastType.BOOLEAN && to == CastType.STRING) {
      return "case ?1 when true then 'true' when false then 'false' end";
    }
    String pattern = DateSql.cast(from, to);
    return pattern != null ? pattern : super.castPattern(from, to);
  }

  @Override
  public void appendDateTimeLiteral(
      SqlAppender appender, TemporalAccessor value, TemporalType precision, TimeZone zone) {
    appendQuoted(appender, sql -> super.appendDateTimeLiteral(sql, value, precision, zone));
  }

  @Override
  public void appendDateTimeLiteral(
      SqlAppender appender, Date value, TemporalType precision, TimeZone zone) {
    appendQuoted(appender, sql -> super.appendDateTimeLiteral(sql, value, precision, zone));
  }

  @Override
  public void appendDateTimeLiteral(
      SqlAppender appender, Calendar value, TemporalType precision, TimeZone zone) {
    appendQuoted(appender, sql -> super.appendDateTimeLiteral(sql, value, precision, zone));
  }

  /** Appends a date or time literal as a string, where Hibernate writes a JDBC escape. */
  private static void appendQuoted(SqlAppender appender, Consumer<SqlAppender> literal) {
    StringBuilderSqlAppender sql = new StringBuilderSqlAppender();
    literal.accept(sql);
    appender.appendSql(DateSql.literal(sql.toString()));
  }
}
