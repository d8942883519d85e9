package dev.lockstep.testkit.history;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.testkit.history.ListTransaction.Outcome;
import dev.lockstep.testkit.history.Micro.Append;
import dev.lockstep.testkit.history.Micro.Read;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs random transactions over lists and writes down what it saw. The lists with even keys are
 * texts in one row, the others have a row for each value, so that an append is a phantom for a
 * reader. Some queries read a range of lists.
 */
public final class ListClient implements Clients.Client {
  private static final int STEPS_MAX = 4;

  /** An append reads and then writes, so it loses values unless the call is atomic. */
  private static final String ROUTINES =
      """
      CREATE OR REPLACE PROCEDURE append_to(list int, item int) LANGUAGE plpgsql AS $$
      DECLARE items text; length int; revision int := %d;
      BEGIN
        IF mod(list, 2) = 0 THEN
          INSERT INTO list_text VALUES (list, item::text);
        ELSE
          SELECT count(*) INTO length FROM list_row WHERE k = list;
          INSERT INTO list_row VALUES (list, length + 1, item);
        END IF;
      EXCEPTION WHEN unique_violation THEN
        SELECT v INTO STRICT items FROM list_text WHERE k = list;
        UPDATE list_text SET v = items || ',' || item WHERE k = list;
      END $$;
      CREATE OR REPLACE FUNCTION items_of(list int) RETURNS SETOF text LANGUAGE plpgsql AS $$
      DECLARE item int;
      BEGIN
        RETURN QUERY SELECT v FROM list_text WHERE k = list;
        FOR item IN SELECT v FROM list_row WHERE k = list ORDER BY position LOOP
          RETURN NEXT item::text;
        END LOOP;
      END $$
      """;

  /** What the clients of one history share. */
  public static final class Lists {
    private final String url;
    private final int firstKey;
    private final int keys;
    private final Clients clients;
    private volatile boolean hasRoutines;
    private final AtomicInteger lastTransaction = new AtomicInteger();
    private final AtomicInteger lastValue = new AtomicInteger();
    private final Queue<ListTransaction> history = new ConcurrentLinkedQueue<>();

    Lists(String url, int keys, Clients clients) {
      this(url, 0, keys, clients);
    }

    /** Uses the keys from {@code firstKey} on. Range queries also read the two keys after them. */
    public Lists(String url, int firstKey, int keys, Clients clients) {
      this.firstKey = firstKey;
      this.url = url;
      this.keys = keys;
      this.clients = clients;
    }

    public void createTables() throws SQLException {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE list_text (k INTEGER PRIMARY KEY, v TEXT NOT NULL)");
        statement.execute(
            "CREATE TABLE list_row (k INTEGER, position INTEGER, v INTEGER NOT NULL,"
                + " PRIMARY KEY (k, position)) WITHOUT ROWID");
      }
    }

    /** Creates or replaces the routines through which half of the appends and reads then go. */
    void defineRoutines(int version) throws SQLException {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute(ROUTINES.formatted(version));
      }
      hasRoutines = true;
    }

    /** Reads all lists, as the last transaction, and gives the whole history. */
    public List<ListTransaction> finish() throws SQLException {
      try (ListClient last = new ListClient(this, new Random(0), ClientProfile.AUTOSAVING)) {
        last.readAll();
      }
      return new ArrayList<>(history);
    }
  }

  private final Lists lists;
  private final Random random;
  private final ClientProfile profile;
  private Connection connection;

  public ListClient(Lists lists, Random random, ClientProfile profile) throws SQLException {
    this.lists = lists;
    this.random = random;
    this.profile = profile;
    connect();
  }

  private void connect() throws SQLException {
    connection = profile.connect(lists.url);
  }

  @Override
  public void act() throws SQLException {
    switch (random.nextInt(5)) {
      case 0 -> run(true, false, 1);
      case 1 -> run(false, true, 1 + random.nextInt(STEPS_MAX));
      default -> run(false, false, 1 + random.nextInt(STEPS_MAX));
    }
  }

  private void run(boolean autoCommit, boolean readOnly, int stepCount) throws SQLException {
    List<Micro> steps = new ArrayList<>();
    long invoked = System.nanoTime();
    Outcome outcome;
    try {
      // A reader ends without waiting for the node, whether or not it is declared read-only.
      connection.setReadOnly(readOnly && random.nextBoolean());
      connection.setAutoCommit(autoCommit);
      for (int i = 0; i < stepCount; i++) {
        int key = lists.firstKey + random.nextInt(lists.keys);
        if (readOnly || random.nextBoolean()) {
          steps.addAll(random.nextInt(3) == 0 ? readRange(key) : List.of(read(key)));
        } else {
          append(key, steps, !autoCommit);
        }
      }
      outcome = Outcome.COMMITTED;
      if (!autoCommit && random.nextInt(10) == 0) {
        connection.rollback();
        outcome = Outcome.ROLLED_BACK;
      } else if (!autoCommit) {
        connection.commit();
      }
    } catch (SQLException e) {
      outcome = isTakenPosition(e) ? Outcome.ROLLED_BACK : lists.clients.outcomeOf(e, profile);
    }
    record(invoked, outcome, steps);
    if (connection.isClosed()) {
      connect();
    } else if (!autoCommit) {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  /** At READ COMMITTED, two appends can choose the same position, as on PostgreSQL. */
  private boolean isTakenPosition(SQLException e) {
    return profile.isolation() == Isolation.READ_COMMITTED
        && "23505".equals(e.getSQLState())
        && e.getMessage().contains("list_row");
  }

  private void record(long invoked, Outcome outcome, List<Micro> steps) {
    lists.history.add(
        new ListTransaction(
            lists.lastTransaction.incrementAndGet(),
            invoked,
            System.nanoTime(),
            profile.promise(),
            outcome,
            steps));
  }

  private void readAll() throws SQLException {
    List<Micro> steps = new ArrayList<>();
    long invoked = System.nanoTime();
    connection.setAutoCommit(false);
    for (int key = 0; key < lists.keys; key++) {
      steps.add(read(lists.firstKey + key));
    }
    connection.commit();
    record(invoked, Outcome.COMMITTED, steps);
  }

  private void append(int key, List<Micro> steps, boolean inTransaction) throws SQLException {
    if (inTransaction && random.nextInt(8) == 0) {
      // This append is rolled back and not recorded, so a read that shows it is an anomaly.
      Savepoint savepoint = connection.setSavepoint();
      append(key, lists.lastValue.incrementAndGet());
      connection.rollback(savepoint);
    }
    Append step = new Append(key, lists.lastValue.incrementAndGet());
    // Record the append first, because it may take effect even if there is no answer.
    steps.add(step);
    append(step.key(), step.value());
  }

  private void append(int key, int value) throws SQLException {
    String sql =
        key % 2 == 0
            ? "INSERT INTO list_text VALUES (?1, ?2)"
                + " ON CONFLICT (k) DO UPDATE SET v = list_text.v || ',' || excluded.v"
            : "INSERT INTO list_row SELECT ?1, coalesce(max(position), 0) + 1, ?2 FROM list_row"
                + " WHERE k = ?1";
    try (PreparedStatement statement =
        connection.prepareStatement(calls() ? "CALL append_to(?, ?)" : sql)) {
      statement.setInt(1, key);
      statement.setInt(2, value);
      statement.executeUpdate();
    }
  }

  private boolean calls() {
    return lists.hasRoutines && random.nextBoolean();
  }

  private Read read(int key) throws SQLException {
    String sql =
        key % 2 == 0
            ? "SELECT v FROM list_text WHERE k = ?"
            : "SELECT v FROM list_row WHERE k = ? ORDER BY position";
    List<Integer> values = new ArrayList<>();
    try (PreparedStatement statement =
        connection.prepareStatement(calls() ? "SELECT * FROM items_of(?)" : sql)) {
      statement.setInt(1, key);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          Arrays.stream(rows.getString(1).split(",")).map(Integer::valueOf).forEach(values::add);
        }
      }
    }
    return new Read(key, values);
  }

  /** Reads this list and the next one of its table with one query. That one may not exist. */
  private List<Read> readRange(int first) throws SQLException {
    String sql =
        first % 2 == 0
            ? "SELECT k, v FROM list_text WHERE k BETWEEN ? AND ?"
            : "SELECT k, v FROM list_row WHERE k BETWEEN ? AND ? ORDER BY k, position";
    int second = first + 2;
    Map<Integer, List<Integer>> values =
        Map.of(first, new ArrayList<>(), second, new ArrayList<>());
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, first);
      statement.setInt(2, second);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          List<Integer> list = values.get(rows.getInt(1));
          Arrays.stream(rows.getString(2).split(",")).map(Integer::valueOf).forEach(list::add);
        }
      }
    }
    return List.of(new Read(first, values.get(first)), new Read(second, values.get(second), true));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
