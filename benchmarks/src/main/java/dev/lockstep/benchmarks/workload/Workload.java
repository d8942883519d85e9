package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** The operations that benchmark clients can repeat. */
public enum Workload {
  /** Inserts one row of three columns, about 120 bytes, in autocommit mode. */
  INSERT(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new InsertOperation(connection, nextId, 1);
    }
  },
  /** Updates a random account in autocommit mode. */
  UPDATE(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new AccountOperation(connection, scale.rows(), 1.0);
    }
  },
  /** Inserts a JDBC batch of 100 rows in autocommit mode. */
  BATCH100(100) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new InsertOperation(connection, nextId, 100);
    }
  },
  /** Reads a random account by key in autocommit mode. */
  READ(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new AccountOperation(connection, scale.rows(), 0.0);
    }
  },
  /** 95 % {@link #READ} and 5 % {@link #UPDATE}. */
  MIXED(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new AccountOperation(connection, scale.rows(), 0.05);
    }
  },
  /** A transaction: reads a random account by key, commits. */
  QUERY(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new WebOperation(connection, scale.rows(), 1, 0.0);
    }
  },

  /** Four of five transactions read one to three accounts. The fifth reads and updates one. */
  WEB(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new WebOperation(connection, scale.rows(), 3, 0.2);
    }
  },

  /** A transaction: reads the newest posts, waits 20 ms, adds a post, commits. */
  FORUM(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new ForumOperation(connection);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      ForumOperation.createTable(connection);
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      ForumOperation.dropTable(connection);
    }
  },

  /** A transaction: reads a balance, moves money from that account to another one, commits. */
  TRANSFER(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new TransferOperation(connection, scale.rows());
    }
  },
  /**
   * Inserts an order with a generated key and three order lines, and charges three accounts, in one
   * transaction.
   */
  ORDER(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new OrderOperation(connection, scale.rows());
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      super.createTables(connection, scale);
      BenchmarkTables.createOrders(connection);
    }
  },
  /** An order of five lines, as a transaction of 18 calls. */
  PURCHASE(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new PurchaseOperation(connection, false);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      PurchaseOperation.createTables(connection);
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      PurchaseOperation.checkAndDropTables(connection);
    }
  },
  /** {@link #PURCHASE} as one call of a procedure. */
  PURCHASE_CALL(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new PurchaseOperation(connection, true);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      PURCHASE.createTables(connection, scale);
      Procedures.create(connection, "purchase.sql");
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      PURCHASE.checkAndDropTables(connection);
    }
  },
  /** Reads all rows of the account table. */
  SCAN(0) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new ScanOperation(connection, scale.rows());
    }
  },
  /** The five transactions of TPC-C. */
  TPCC(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new TpccOperation(connection, scale, nextId.getAndIncrement(), false);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      TpccTables.create(connection, scale);
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      TpccConsistency.check(connection);
      TpccTables.drop(connection);
    }
  },
  /** {@link #TPCC} as stored routines, on the same tables. */
  TPCC_CALL(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new TpccOperation(connection, scale, nextId.getAndIncrement(), true);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      TPCC.createTables(connection, scale);
      Procedures.create(connection, "tpcc.sql");
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      TPCC.checkAndDropTables(connection);
    }
  },
  /** Short transactions like YCSB's, with scans. */
  YCSB(1) {
    @Override
    public TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
        throws SQLException {
      return new YcsbOperation(connection, scale.records(), nextId);
    }

    @Override
    public void createTables(Connection connection, Scale scale) throws SQLException {
      YcsbTable.create(connection, scale.records());
    }

    @Override
    public void checkAndDropTables(Connection connection) throws SQLException {
      YcsbTable.drop(connection);
    }
  };

  private final int rowsEach;

  Workload(int rowsEach) {
    this.rowsEach = rowsEach;
  }

  /** Prepares the statements of one thread. */
  public abstract TimedOperation prepare(Connection connection, Scale scale, AtomicInteger nextId)
      throws SQLException;

  /** Recreates and populates the workload's tables. */
  public void createTables(Connection connection, Scale scale) throws SQLException {
    BenchmarkTables.create(connection, scale.rows());
  }

  /**
   * Checks the workload's consistency conditions, if it has any, and drops its tables.
   *
   * @throws IllegalStateException if the tables are inconsistent
   */
  public void checkAndDropTables(Connection connection) throws SQLException {
    BenchmarkTables.drop(connection);
  }

  /** Whether several runs may share the tables, which are slow to fill. */
  public boolean reusesTables() {
    return this == TPCC || this == TPCC_CALL || this == YCSB;
  }

  /** How many rows one operation reads or writes. */
  public int rowsEach(int tableRows) {
    return rowsEach == 0 ? tableRows : rowsEach;
  }

  /** Returns the name used on the command line and in the JSON file. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
