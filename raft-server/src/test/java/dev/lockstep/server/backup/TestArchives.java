package dev.lockstep.server.backup;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Archives of one database, and the entries of its log: one new session in each second. */
final class TestArchives {
  private static final long DAY_MILLIS = 86_400_000;

  private TestArchives() {}

  static Replica openReplica(Path state) {
    return Replica.open(new StateOptions(state, "c1", "shop"));
  }

  /** Opens an archive that takes a base backup whenever one is needed, and daily. */
  static Archive open(Path place, Replica replica) throws IOException {
    return open(replica, ArchiveOptions.of(place.toString(), DAY_MILLIS, 7));
  }

  static Archive open(Replica replica, ArchiveOptions options) throws IOException {
    return open(replica, options, sqliteVersion());
  }

  static Archive open(Replica replica, ArchiveOptions options, String sqliteVersion)
      throws IOException {
    Archive archive = Archive.open(replica, options, "c1", "shop", "n1", sqliteVersion, "1");
    archive.logOpened(new TestLog(TestArchives::entry));
    return archive;
  }

  /** The version of SQLite in this build. */
  static String sqliteVersion() {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      return connection.getMetaData().getDatabaseProductVersion();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  static CommittedEntry entry(long index) {
    long clockMillis = clockOf(index).toEpochMilli();
    return new CommittedEntry(
        index, 1, new OpenSession("shop", new SessionId(1, index), clockMillis).encode(), null);
  }

  /** Returns the time of an entry by the database's clock. */
  static Instant clockOf(long index) {
    return Instant.ofEpochSecond(index);
  }

  /** Index of the newest base backup; null if there is none. */
  static String baseOf(Archive archive) {
    Map<String, String> values = new HashMap<>();
    archive.describe(values);
    return values.get("archive.base.index");
  }
}
