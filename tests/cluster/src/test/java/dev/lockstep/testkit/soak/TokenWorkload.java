package dev.lockstep.testkit.soak;

import com.google.common.collect.Iterators;
import dev.lockstep.testkit.history.ClientProfile;
import dev.lockstep.testkit.history.Clients;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A {@link TokenClient} for each form of write. The seed spreads them over the moving databases,
 * and so over SQL modes and URLs.
 */
final class TokenWorkload implements AutoCloseable {
  private static final int FORMS_IN_SQLITE_MODE = 5;
  private static final List<ClientProfile> STANDARD_PROFILES =
      List.of(
          ClientProfile.PLAIN,
          ClientProfile.SERIALIZABLE,
          ClientProfile.PLAIN,
          ClientProfile.CERTIFIED,
          ClientProfile.AUTOSAVING);

  private final Clients threads = new Clients();

  /** The database of each client. */
  private final Map<TokenClient, String> clients = new LinkedHashMap<>();

  private final Map<String, TokenChecker> checkers = new HashMap<>();
  private final MovingDatabases databases;
  private final ClientNetwork network;
  private final SoakReport report;

  TokenWorkload(MovingDatabases databases, ClientNetwork network, SoakReport report) {
    this.databases = databases;
    this.network = network;
    this.report = report;
    MovingDatabases.NAMES.forEach(name -> checkers.put(name, new TokenChecker(name, report)));
  }

  void start(Random random, int rate) throws SQLException {
    databases.executeIn(MovingDatabases.STANDARD, WriteForm.schema(true));
    databases.executeIn(MovingDatabases.SQLITE, WriteForm.schema(false));
    List<WriteForm> forms = new ArrayList<>(List.of(WriteForm.values()));
    Collections.shuffle(forms, random);
    List<WriteForm> inSqliteMode =
        forms.stream()
            .filter(form -> !form.needsStandardMode())
            .limit(FORMS_IN_SQLITE_MODE)
            .toList();
    Iterator<ClientProfile> profiles = Iterators.cycle(STANDARD_PROFILES);
    for (WriteForm form : forms) {
      boolean standard = !inSqliteMode.contains(form);
      String database = standard ? MovingDatabases.STANDARD : MovingDatabases.SQLITE;
      ClientProfile profile = standard ? profiles.next() : ClientProfile.SQLITE;
      report.progress("%s in %s as %s".formatted(SoakReport.words(form), database, profile));
      Random own = new Random(random.nextLong());
      TokenClient client =
          new TokenClient(
              form, databases.url(database), profile, checkers.get(database), network, report, own);
      clients.put(client, database);
      threads.start(() -> new PacedClient(() -> client, rate, report));
    }
  }

  TokenChecker checkerOf(String database) {
    return checkers.get(database);
  }

  /** Returns a client that writes tokens through the web ports. */
  Clients.Client webClient(List<URI> ports) {
    String database = MovingDatabases.STANDARD;
    return WebPortClient.tokenWriter(ports, database, checkers.get(database));
  }

  /** Waits until a write of each form has begun and succeeded, unless the run has failed. */
  void awaitProgress() {
    awaitProgressOf(List.copyOf(clients.keySet()));
  }

  /** Like {@link #awaitProgress}, for the forms that write to one database. */
  void awaitProgressIn(String database) {
    awaitProgressOf(
        clients.keySet().stream().filter(client -> clients.get(client).equals(database)).toList());
  }

  private void awaitProgressOf(List<TokenClient> awaited) {
    Map<TokenClient, Long> before = new HashMap<>();
    awaited.forEach(client -> before.put(client, client.begun()));
    for (TokenClient client : awaited) {
      Soak.await(
          "an acknowledged " + client.name(),
          () -> client.lastAcknowledged() > before.get(client) || !report.passed());
    }
  }

  /** Waits until each client fault has hit each form of write, unless the run has failed. */
  void awaitEveryFault() {
    for (TokenClient client : clients.keySet()) {
      Soak.await(
          "every client fault at " + client.name(),
          () -> client.hasMetEveryFault() || !report.passed());
    }
  }

  /** Imitates a database that loses half of each write. */
  void corrupt() throws SQLException {
    databases.executeIn(MovingDatabases.STANDARD, "DELETE FROM entry WHERE part = 2");
  }

  void check() throws SQLException {
    for (String database : MovingDatabases.NAMES) {
      checkers.get(database).check(() -> storedParts(database));
    }
  }

  /** Ends the clients, and checks their writes once no late request can change the rows. */
  void finish() throws SQLException, InterruptedException {
    threads.finish();
    Soak.await("the answers to late requests", network::isQuiet);
    check();
  }

  private Map<String, List<Integer>> storedParts(String database) throws SQLException {
    try (Connection connection = DriverManager.getConnection(databases.url(database))) {
      return WriteForm.storedParts(connection);
    }
  }

  @Override
  public void close() {
    threads.close();
  }
}
