package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes and replicas reset their WAL although some transaction is always reading. */
@Tag("slow")
final class OverlappingReadsIT extends ShopFixture {
  private static final int READERS = 8;
  private static final String PRICES = "SELECT cents FROM price";
  private static final String SYSTEM_JOIN = PRICES + ", lockstep.databases";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final List<FutureTask<Void>> readers = new ArrayList<>();
  private CountDownLatch stop;

  @BeforeEach
  void prepareReaders() {
    readers.clear();
    stop = new CountDownLatch(1);
  }

  @AfterEach
  void stopReaders() throws Exception {
    stop.countDown();
    for (FutureTask<Void> reader : readers) {
      reader.get();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {PRICES, SYSTEM_JOIN})
  void nodeResetsItsWal(String query) throws Exception {
    String id = cluster.awaitLeader(PATIENCE);
    for (int i = 0; i < READERS; i++) {
      keepReading(connect(plainUrl()), query);
    }
    Path wal = Path.of(cluster.stateFile(id) + "-wal");
    int salt = saltOf(wal);
    for (int i = 0; i < 450; i++) {
      insert("orders", 250_000);
    }
    writeUntilReset(wal, salt, "orders", 1);
  }

  @Test
  void replicaResetsItsWal() throws Exception {
    for (int i = 0; i < READERS; i++) {
      keepReading(readyReplica("readConsistency", "bounded"), PRICES);
    }
    Path wal;
    try (Stream<Path> files = Files.walk(directory)) {
      wal = files.filter(file -> file.toString().endsWith("-wal")).findAny().orElseThrow();
    }
    writeUntilReset(wal, saltOf(wal), "product", 250_000);
  }

  private void writeUntilReset(Path wal, int salt, String table, int bytes) {
    await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          insert(table, bytes);
          assertThat(Files.size(wal)).isLessThan(5 * WalLimit.BYTES_MAX);
          return saltOf(wal) != salt;
        });
  }

  private void insert(String table, int bytes) throws SQLException {
    execute(node, "INSERT INTO " + table + " VALUES (NULL, printf('%" + bytes + "d', 1))");
  }

  /** Returns the field of the WAL's header that changes at every reset. */
  private static int saltOf(Path wal) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(wal.toFile(), "r")) {
      file.seek(19);
      return file.read();
    }
  }

  private void keepReading(Connection connection, String query) throws SQLException {
    connection.setReadOnly(query.equals(PRICES));
    connection.setAutoCommit(false);
    execute(connection, query);
    long holdMillis = 50 + 7L * readers.size();
    FutureTask<Void> reader =
        new FutureTask<>(() -> {
          try (connection) {
            while (!stop.await(holdMillis, TimeUnit.MILLISECONDS)) {
              connection.commit();
              execute(connection, query);
            }
          }
          return null;
        });
    readers.add(reader);
    new Thread(reader).start();
  }
}
