package dev.lockstep.testkit.history;

import dev.lockstep.protocol.Isolation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Moves money between accounts, and looks whether the total is always the same. At READ COMMITTED
 * it does so in the ways that are safe on PostgreSQL. If it has a time zone, it also stamps
 * accounts with the time in its zone, and checks the stamps of others.
 */
public final class BankClient implements Clients.Client {
  private static final int BALANCE = 100;

  /** What the clients of one bank share. */
  public static final class Bank {
    private final String url;
    private final int accounts;
    private final Clients clients;
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();

    public Bank(String url, int accounts, Clients clients) {
      this.url = url;
      this.accounts = accounts;
      this.clients = clients;
    }

    public void open() throws SQLException {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER NOT NULL CHECK (balance"
                + " >= 0), zone_name TEXT, instant TIMESTAMPTZ, local_time TIMESTAMP)");
        statement.execute(
            "INSERT INTO account (id, balance) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i"
                + " + 1 FROM n WHERE i < "
                + accounts
                + ") SELECT i, "
                + BALANCE
                + " FROM n");
      }
    }

    /** The wrong totals and time stamps that somebody saw. */
    public Queue<String> wrongAnswers() {
      return wrong;
    }

    /** Records the total if it is wrong, and how it was read. */
    public void check(long total, String how) {
      if (total != (long) BALANCE * accounts) {
        wrong.add(total + " instead of " + (long) BALANCE * accounts + ", " + how);
      }
    }
  }

  private final Bank bank;
  private final Random random;
  private final ClientProfile profile;
  private Connection connection;

  public BankClient(Bank bank, Random random, ClientProfile profile) throws SQLException {
    this.bank = bank;
    this.random = random;
    this.profile = profile;
    connect();
  }

  private void connect() throws SQLException {
    connection = profile.connect(bank.url);
  }

  @Override
  public void act() throws SQLException {
    try {
      switch (random.nextInt(7)) {
        case 0 -> bank.check(sum("1 = 1"), "one statement");
        case 1 -> readInParts(true);
        case 2 -> readInParts(false);
        case 3 -> transferInSql();
        default -> transfer();
      }
    } catch (SQLException e) {
      bank.clients.outcomeOf(e, profile);
    }
    if (connection.isClosed()) {
      connect();
    } else {
      if (!connection.getAutoCommit()) {
        connection.rollback();
        connection.setAutoCommit(true);
      }
      connection.setReadOnly(false);
    }
  }

  private void readInParts(boolean readOnly) throws SQLException {
    connection.setReadOnly(readOnly);
    connection.setAutoCommit(false);
    long total = total(false);
    connection.commit();
    bank.check(total, readOnly ? "read-only transaction" : "transaction");
  }

  private void transfer() throws SQLException {
    int from = 1 + random.nextInt(bank.accounts);
    int to = otherThan(from);
    connection.setAutoCommit(false);
    long has = balance(from);
    long amount = Math.min(has, 1 + random.nextInt(BALANCE));
    long toHas = balance(to);
    set(from, has - amount);
    set(to, toHas + amount);
    connection.commit();
  }

  /**
   * Credits first, and leaves it to the CHECK to refuse an overdraft. Where that aborts the
   * transaction, the client commits all the same, which must not store the credit.
   */
  private void transferInSql() throws SQLException {
    int from = 1 + random.nextInt(bank.accounts);
    long amount = 1 + random.nextInt(BALANCE);
    connection.setAutoCommit(false);
    add(otherThan(from), amount);
    long halfway = total(true);
    try {
      add(from, -amount);
    } catch (SQLException e) {
      requireState("23514", e);
      if (profile.abortsAfterFailure()) {
        commitAborted();
      }
      return;
    }
    connection.commit();
    bank.check(halfway - amount, "inside a transfer");
  }

  private void commitAborted() throws SQLException {
    try {
      connection.commit();
      bank.wrong.add("half a transfer was committed after an error");
    } catch (SQLException e) {
      requireState("25P02", e);
    }
  }

  private static void requireState(String state, SQLException e) throws SQLException {
    if (!state.equals(e.getSQLState())) {
      throw e;
    }
  }

  private boolean isSerializable() {
    return profile.isolation() == Isolation.SERIALIZABLE;
  }

  private int otherThan(int account) {
    return 1 + (account + random.nextInt(bank.accounts - 1)) % bank.accounts;
  }

  /** Reads the total in two queries if the client is promised that both see the same state. */
  private long total(boolean hasWritten) throws SQLException {
    return profile.promise().certifiesQuery(hasWritten)
        ? sum("id % 2 = 0") + sum("id % 2 = 1")
        : sum("1 = 1");
  }

  private long sum(String which) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT sum(balance) FROM account WHERE " + which)) {
      row.next();
      return row.getLong(1);
    }
  }

  private long balance(int account) throws SQLException {
    String sql = "SELECT * FROM account WHERE id = ?" + (isSerializable() ? "" : " FOR UPDATE");
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, account);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        if (profile.zone().isPresent() && row.getString("zone_name") != null) {
          checkStamp(row);
        }
        return row.getLong("balance");
      }
    }
  }

  private void checkStamp(ResultSet account) throws SQLException {
    ZoneId zone = ZoneId.of(account.getString("zone_name"));
    OffsetDateTime instant = account.getObject("instant", OffsetDateTime.class);
    LocalDateTime local = account.getObject("local_time", LocalDateTime.class);
    if (!instant.atZoneSameInstant(zone).toLocalDateTime().equals(local)) {
      bank.wrong.add(local + " as the time in " + zone + " at " + instant);
    }
  }

  private void set(int account, long balance) throws SQLException {
    update(account, "balance = ?", balance);
  }

  private void add(int account, long amount) throws SQLException {
    update(account, "balance = balance + ?", amount);
  }

  private void update(int account, String assignment, long value) throws SQLException {
    String stamp =
        profile
            .zone()
            .map(zone -> ", zone_name = '" + zone + "', instant = now(), local_time = now()")
            .orElse("");
    try (PreparedStatement statement =
        connection.prepareStatement("UPDATE account SET " + assignment + stamp + " WHERE id = ?")) {
      statement.setLong(1, value);
      statement.setInt(2, account);
      statement.executeUpdate();
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
