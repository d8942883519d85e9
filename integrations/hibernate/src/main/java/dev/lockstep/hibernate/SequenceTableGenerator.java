package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.Generator;
import org.hibernate.id.BulkInsertionCapableIdentifierGenerator;
import org.hibernate.id.IdentifierGenerationException;
import org.hibernate.id.IdentifierGeneratorHelper;
import org.hibernate.id.IntegralDataTypeHolder;
import org.hibernate.id.PersistentIdentifierGenerator;
import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.DatabaseStructure;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.id.enhanced.TableGenerator;
import org.hibernate.jdbc.AbstractReturningWork;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;

/**
 * Generates ids from a table that emulates a sequence. Reserves each block of ids with one
 * autocommit statement, where Hibernate uses a two-statement transaction. The statement neither
 * waits for nor conflicts with other transactions, survives a rollback of the caller, and is
 * applied exactly once across a failover.
 */
final class SequenceTableGenerator
    implements PersistentIdentifierGenerator, BulkInsertionCapableIdentifierGenerator {
  private static final long serialVersionUID = 1;

  private final transient SequenceStyleGenerator hibernates;

  /**
   * The name of the sequence table's only column, which holds the counter. Null before the column
   * is looked up, or if the table has several columns.
   */
  private transient String column;

  /** The SQL that reserves a block of ids, built on first use. */
  private transient volatile String takeBlock;

  private SequenceTableGenerator(SequenceStyleGenerator hibernates) {
    this.hibernates = hibernates;
  }

  /** Wraps Hibernate's generators that count in a table. Returns other generators unchanged. */
  static Generator inPlaceOf(Generator generator) {
    if (generator.getClass() == TableGenerator.class) {
      return new SideTableGenerator((TableGenerator) generator);
    }
    return generator.getClass() == SequenceStyleGenerator.class
            && !structure(generator).isPhysicalSequence()
        ? new SequenceTableGenerator((SequenceStyleGenerator) generator)
        : generator;
  }

  private static DatabaseStructure structure(Generator generator) {
    return ((SequenceStyleGenerator) generator).getDatabaseStructure();
  }

  @Override
  public void registerExportables(Database database) {
    hibernates.registerExportables(database);
    findColumn(database);
  }

  /** Looks up the counter column. The table must already be registered in {@code database}. */
  void findColumn(Database database) {
    String name = structure(hibernates).getPhysicalName().render();
    for (Namespace namespace : database.getNamespaces()) {
      for (Table table : namespace.getTables()) {
        if (table.getQualifiedTableName().render().equals(name) && table.getColumnSpan() == 1) {
          Column only = table.getColumns().iterator().next();
          column = only.getQuotedName(database.getDialect());
        }
      }
    }
  }

  @Override
  public void initialize(SqlStringGenerationContext context) {
    hibernates.initialize(context);
  }

  @Override
  public Optimizer getOptimizer() {
    return hibernates.getOptimizer();
  }

  /** Returns the Java type of the ids. Called by Hibernate 7. */
  public Class<?> getGeneratedType() {
    return hibernates.getIdentifierType().getReturnedClass();
  }

  @Override
  public boolean supportsBulkInsertionIdentifierGeneration() {
    return hibernates.supportsBulkInsertionIdentifierGeneration();
  }

  @Override
  public String determineBulkInsertionIdentifierGenerationSelectFragment(
      SqlStringGenerationContext context) {
    return hibernates.determineBulkInsertionIdentifierGenerationSelectFragment(context);
  }

  @Override
  public Object generate(SharedSessionContractImplementor session, Object entity) {
    return SideSession.generate(
        session,
        side ->
            column == null
                ? hibernates.generate(side, entity)
                : getOptimizer().generate(new Blocks(side)));
  }

  /**
   * Returns the statement that reserves a block of ids. The sequence table may have several rows if
   * several applications initialized it. Like Hibernate, the UPDATE uses the first row.
   */
  private String takeBlock(SharedSessionContractImplementor session, Connection connection)
      throws SQLException {
    if (takeBlock == null) {
      String table =
          session
              .getFactory()
              .getSqlStringGenerationContext()
              .format(structure(hibernates).getPhysicalName());
      int step =
          getOptimizer().applyIncrementSizeToSourceValues()
              ? structure(hibernates).getIncrementSize()
              : 1;
      String name = structure(hibernates).getPhysicalName().getObjectName().getText();
      takeBlock =
          SerialSequences.exists(name, connection)
              ? nextOfSerial(name, step)
              : "update %1$s set %2$s = %2$s + (%3$d) where rowid = (select min(rowid) from %1$s) returning %2$s - (%3$d)"
                  .formatted(table, column, step);
    }
    return takeBlock;
  }

  private static String nextOfSerial(String sequence, int step) {
    if (step != 1) {
      throw new IdentifierGenerationException(
          "The sequence " + sequence + " of a serial key counts by 1: set allocationSize = 1");
    }
    return "select nextval('" + sequence.replace("'", "''") + "')";
  }

  private IntegralDataTypeHolder firstOfBlock(
      SharedSessionContractImplementor session, Connection connection) throws SQLException {
    String sql = takeBlock(session, connection);
    session.getFactory().getJdbcServices().getSqlStatementLogger().logStatement(sql);
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      if (!rows.next() || rows.getObject(1) == null) {
        throw new IdentifierGenerationException(
            "There is no value to take ids from: a row must be put into the table first. " + sql);
      }
      return IdentifierGeneratorHelper.getIntegralDataTypeHolder(getGeneratedType())
          .initialize(rows, 1);
    }
  }

  /**
   * Reserves id blocks for a session on a separate connection, normally that of a {@link
   * SideSession}.
   */
  private final class Blocks extends AbstractReturningWork<IntegralDataTypeHolder>
      implements AccessCallback {
    private final SharedSessionContractImplementor session;

    Blocks(SharedSessionContractImplementor session) {
      this.session = session;
    }

    @Override
    public IntegralDataTypeHolder getNextValue() {
      return session
          .getTransactionCoordinator()
          .createIsolationDelegate()
          .delegateWork(this, false);
    }

    /**
     * Reserves a block of ids and returns its first value. Uses autocommit, because a connection
     * pool would otherwise roll the reservation back.
     */
    @Override
    public IntegralDataTypeHolder execute(Connection connection) throws SQLException {
      if (connection.getAutoCommit()) {
        return firstOfBlock(session, connection);
      }
      connection.setAutoCommit(true);
      try {
        return firstOfBlock(session, connection);
      } finally {
        // A closed connection would throw here and mask the original error.
        if (!connection.isClosed()) {
          connection.setAutoCommit(false);
        }
      }
    }

    @Override
    public String getTenantIdentifier() {
      return session.getTenantIdentifier();
    }
  }
}
