package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Consumer;
import org.hibernate.JDBCException;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.community.dialect.SQLiteDialect;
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
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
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

/**
 * The dialect for Hibernate 6.6 and 7. Extends the SQLite dialect with identity columns that work
 * in every entity, date functions for the driver's storage format, and schema updates that can add
 * any column.
 */
public class LockstepDialect extends SQLiteDialect {
  /**
   * The setting for how a {@link java.time.LocalDateTime} is stored. By default it is stored
   * unchanged. The value {@code instant} selects the behavior of plain Hibernate and of Lockstep
   * 0.1.0, which converts it to the connection's time zone.
   */
  public static final String LOCAL_DATE_TIME = "hibernate.dialect.lockstep.local_date_time";

  private static final String INSTANT = "instant";

  private final UniqueDelegate uniqueKeys = new UniqueIndexes(this);

  private final boolean standardMode;

  public LockstepDialect() {
    standardMode = false;
  }

  /** Creates the dialect from the driver's database metadata. */
  public LockstepDialect(DialectResolutionInfo info) {
    super(info);
    standardMode = isStandardMode(info.getDatabaseMetadata());
  }

  /**
   * Whether the database is in the standard SQL mode. Returns false if Hibernate starts without a
   * connection.
   */
  private static boolean isStandardMode(DatabaseMetaData database) {
    try {
      return database != null
          && "standard".equals(database.getConnection().getClientInfo("sqlMode"));
    } catch (SQLException e) {
      throw new JDBCException("cannot read the database's SQL mode", e);
    }
  }

  /**
   * Also treats BLOB as equivalent to UUID, so that schema validation accepts UUID columns created
   * as BLOB before the database was switched to the standard mode.
   */
  @Override
  public boolean equivalentTypes(int expected, int found) {
    return super.equivalentTypes(expected, found)
        || (expected == SqlTypes.UUID && found == SqlTypes.BLOB);
  }

  @Override
  public void contributeTypes(TypeContributions contributions, ServiceRegistry services) {
    super.contributeTypes(contributions, services);
    Uuids.contribute(contributions, this, standardMode);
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
    return standardMode ? NullOrdering.GREATEST : super.getNullOrdering();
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
        return new LockstepSqlAstTranslator<>(sessions, statement);
      }
    };
  }

  @Override
  public void initializeFunctionRegistry(FunctionContributions contributions) {
    super.initializeFunctionRegistry(contributions);
    ExtractedTime.register(contributions.getFunctionRegistry());
    // SQLite's dialect writes right() as substr(s, -n). The standard SQL mode accepts a negative
    // start only inside likely().
    contributions
        .getFunctionRegistry()
        .patternDescriptorBuilder("right", "substr(?1,likely(-(?2)),?2)")
        .setInvariantType(
            contributions.getTypeConfiguration().getBasicTypeForJavaType(String.class))
        .setExactArgumentCount(2)
        .setParameterTypes(FunctionParameterType.STRING, FunctionParameterType.INTEGER)
        .register();
    // Let HQL's trunc() truncate dates, as in trunc(d, month), as well as numbers.
    // LockstepSqlAstTranslator generates the SQL for both.
    new CommonFunctionFactory(contributions).trunc_dateTrunc();
    contributions
        .getFunctionRegistry()
        .patternDescriptorBuilder("date_trunc", "date_trunc(?1,?2)")
        .setReturnTypeResolver(StandardFunctionReturnTypeResolvers.useArgType(2))
        .setExactArgumentCount(2)
        .setArgumentListSignature("(STRING field, TEMPORAL datetime)")
        .register();
  }

  @Override
  public String castPattern(CastType from, CastType to) {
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

  /**
   * Appends a date or time literal as a quoted string. Hibernate's SQLite dialect omits the quotes,
   * and would write {@code datetime(2026-07-31 …)}.
   */
  private static void appendQuoted(SqlAppender appender, Consumer<SqlAppender> literal) {
    StringBuilderSqlAppender sql = new StringBuilderSqlAppender();
    literal.accept(sql);
    appender.appendSql(DateSql.literal(sql.toString()));
  }
}
