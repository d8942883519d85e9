package dev.lockstep.testkit.soak;

import static dev.lockstep.testkit.history.ClientProfile.AUTOSAVING;
import static dev.lockstep.testkit.history.ClientProfile.CERTIFIED;
import static dev.lockstep.testkit.history.ClientProfile.PLAIN;
import static dev.lockstep.testkit.history.ClientProfile.SERIALIZABLE;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.replica.ReplicaStatus;
import dev.lockstep.testkit.history.BankClient;
import dev.lockstep.testkit.history.ClientProfile;
import dev.lockstep.testkit.history.Clients;
import dev.lockstep.testkit.history.ListClient;
import dev.lockstep.testkit.history.ListTransaction;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * All clients of a soak test. Most keep their connections for the whole run. The list clients get
 * new lists in each round, so that each history is small and can be checked alone. The first
 * database has PostgreSQL's kind.
 */
final class SoakApplication implements AutoCloseable {
  private static final int ACCOUNTS = 10;
  private static final int LISTS = 6;
  private static final int KEYS_PER_ROUND = 10;
  private static final String LIST_CLIENT = "list client ";
  private static final List<ClientProfile> BOTH_LEVELS = List.of(PLAIN, SERIALIZABLE, CERTIFIED);
  private static final List<ClientProfile> ONLY_SERIALIZABLE =
      List.of(SERIALIZABLE, SERIALIZABLE, AUTOSAVING);
  private static final List<ClientProfile> OF_THE_BANK = List.of(PLAIN, SERIALIZABLE, AUTOSAVING);
  private static final List<String> READ_CONSISTENCIES = List.of("process", "session");
  private static final String SCHEMA =
      """
      CREATE TABLE counter (name TEXT PRIMARY KEY, n INTEGER NOT NULL);
      INSERT INTO counter VALUES ('web', 0), ('process', 0), ('session', 0);
      CREATE TABLE item (id INTEGER PRIMARY KEY, version INTEGER NOT NULL);
      INSERT INTO item WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %s)
        SELECT i, 0 FROM n;
      CREATE FEED bank_feed ON account KEEP 1 HOUR;
      CREATE FEED process_feed ON ALL TABLES KEEP 1 HOUR;
      CREATE FEED session_feed ON account, counter, item KEEP 1 HOUR
      """
          .formatted(Migrator.ROWS);

  private final Clients bankClients = new Clients();
  private final Clients otherClients = new Clients();
  private final Map<String, PacedClient> running = new LinkedHashMap<>();
  private final List<FeedChecker> feeds = new ArrayList<>();
  private final Map<String, CounterChecker> counters = new HashMap<>();
  private final SoakOptions options;
  private final String url;
  private final SoakReport report;
  private final Random random;
  private final BankClient.Bank bank;
  private final Migrator migrator;
  private final TokenWorkload tokens;
  private Clients listClients = new Clients();
  private ListClient.Lists lists;

  SoakApplication(SoakOptions options, SoakCluster cluster, SoakReport report) {
    this.options = options;
    this.url = cluster.url();
    this.report = report;
    random = new Random(options.seed);
    bank = new BankClient.Bank(url, ACCOUNTS, bankClients);
    migrator = new Migrator(url, options.directory.resolve("migrations"), report);
    tokens = new TokenWorkload(cluster.databases(), cluster.clientNetwork(), report);
  }

  Path replicaDirectory() {
    return options.directory.resolve("replicas");
  }

  void start(List<URI> webPorts, MovingDatabases databases) throws SQLException {
    for (String database : MovingDatabases.NAMES) {
      String name = "the counter of " + database;
      CounterChecker counter = new CounterChecker(name, report);
      counters.put(database, counter);
      boolean standard = MovingDatabases.isStandard(database);
      start(
          otherClients, name, () -> new CounterClient(databases.url(database), standard, counter));
    }
    tokens.start(random, options.rate);
    start(otherClients, "tokens over HTTP", () -> tokens.webClient(webPorts));
    bank.open();
    new ListClient.Lists(url, 0, LISTS, listClients).createTables();
    execute(SCHEMA);
    FeedChecker polled = newFeedChecker("ChangeFeed");
    FeedChecker streamed = newFeedChecker("server-sent events");
    start(otherClients, "ChangeFeed", () -> new FeedClient(url, polled));
    start(otherClients, "server-sent events", () -> WebPortClient.subscriber(webPorts, streamed));
    CounterChecker webCounter = new CounterChecker("the web port", report);
    start(otherClients, "SQL over HTTP", () -> WebPortClient.writer(webPorts, webCounter));
    for (String consistency : READ_CONSISTENCIES) {
      String name = "the " + consistency + " replica";
      CounterChecker counter = new CounterChecker(name, report);
      String own = (consistency.equals("process") ? PLAIN : SERIALIZABLE).url(url);
      start(
          otherClients,
          name,
          () -> new LocalReadClient(own, replicaDirectory(), consistency, counter, bank, report));
    }
    for (ClientProfile profile : OF_THE_BANK) {
      Random own = new Random(random.nextLong());
      start(bankClients, "bank client " + profile, () -> new BankClient(bank, own, profile));
    }
  }

  private void start(Clients group, String name, Clients.Maker maker) {
    PacedClient client = new PacedClient(maker, options.rate, report);
    running.put(name, client);
    group.start(() -> client);
  }

  private FeedChecker newFeedChecker(String name) throws SQLException {
    FeedChecker checker = new FeedChecker(name, feedEnd(), balances(), report);
    feeds.add(checker);
    return checker;
  }

  TokenWorkload tokens() {
    return tokens;
  }

  /** Returns the checkers of a moving database. */
  List<Recovery.Witness> witnessesOf(String database) {
    return List.of(tokens.checkerOf(database), counters.get(database));
  }

  void beginRound(int round) throws SQLException {
    deleteLists();
    lists = new ListClient.Lists(url, round * KEYS_PER_ROUND, LISTS, listClients);
    // Other checkers, such as Elle, know only one level for a whole history.
    List<ClientProfile> profiles = round % 2 == 0 ? ONLY_SERIALIZABLE : BOTH_LEVELS;
    for (int i = 0; i < profiles.size(); i++) {
      Random own = new Random(random.nextLong());
      ClientProfile profile = profiles.get(i);
      start(listClients, LIST_CLIENT + i, () -> new ListClient(lists, own, profile));
    }
  }

  void beginMigration() throws IOException {
    migrator.begin();
  }

  /** Waits until every client has completed another operation, unless the run has failed. */
  void awaitProgress() {
    Map<String, Long> before = new HashMap<>();
    running.forEach((name, client) -> before.put(name, client.completed()));
    tokens.awaitProgress();
    running.forEach((name, client) ->
        Soak.await(
            "progress of " + name,
            () -> client.completed() > before.get(name) || !report.passed()));
  }

  /** Imitates a database that loses acknowledged writes and applies half a transfer. */
  void corrupt() throws SQLException {
    deleteLists();
    execute("UPDATE counter SET n = 0; UPDATE account SET balance = balance + 1 WHERE id = 1");
    tokens.corrupt();
    report.count("Injected", "planted corruption");
  }

  /** Ends the round's migration and list clients, and returns their history. */
  List<ListTransaction> endRound() throws SQLException, InterruptedException {
    migrator.finish();
    listClients.finish();
    listClients.close();
    listClients.exceptions().forEach(report::exception);
    reportWrongAnswers();
    tokens.check();
    List<ListTransaction> history = lists.finish();
    // The heap is measured between rounds. A long round's history would look like a leak there.
    running.keySet().removeIf(name -> name.startsWith(LIST_CLIENT));
    listClients = new Clients();
    lists = null;
    return history;
  }

  /** Ends all clients, and compares the replayed feeds and the tokens with the tables. */
  void finish() throws SQLException, InterruptedException {
    bankClients.finish();
    bankClients.exceptions().forEach(report::exception);
    report.count("Checked", "bank transactions", bankClients.done());
    long end = feedEnd();
    for (FeedChecker feed : feeds) {
      Soak.await("the end of the feed", () -> feed.position() >= end);
      feed.compareWith(balances());
    }
    Soak.await(
        "a local read from each replica",
        () ->
            !report.passed()
                || ReplicaStatus.all().stream()
                        .filter(replica ->
                            replica
                                .directory()
                                .toAbsolutePath()
                                .startsWith(replicaDirectory().toAbsolutePath()))
                        .filter(replica -> replica.localReads() > 0)
                        .count()
                    == READ_CONSISTENCIES.size());
    otherClients.finish();
    tokens.finish();
    reportWrongAnswers();
  }

  private void reportWrongAnswers() {
    bank.wrongAnswers().forEach(answer -> report.violation("the bank", answer));
  }

  private void deleteLists() throws SQLException {
    execute("DELETE FROM list_text; DELETE FROM list_row");
  }

  private long feedEnd() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return ChangeFeed.endPosition(connection, "bank_feed");
    }
  }

  private Map<Long, Long> balances() throws SQLException {
    Map<Long, Long> balances = new HashMap<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id, balance FROM account")) {
      while (rows.next()) {
        balances.put(rows.getLong(1), rows.getLong(2));
      }
    }
    return balances;
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() {
    listClients.close();
    bankClients.close();
    otherClients.close();
    tokens.close();
  }
}
