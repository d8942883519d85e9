package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.History;
import dev.lockstep.server.cli.admin.RestoreSource.Restored;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.node.admin.DatabaseLocator.Located;
import dev.lockstep.server.node.admin.DatabaseUpload;
import dev.lockstep.server.node.admin.RunningDatabase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;

/** The running cluster that {@code lockstep restore --into} names. */
final class RestoreDestination {
  private static final int ANSWER_MILLIS = 30_000;

  private final PeerLogin login;
  private final InetSocketAddress node;
  private final boolean setBack;
  private final ClusterProgress progress;

  /** What the node said last about the first database. */
  private Located first;

  /**
   * Logs in.
   *
   * @param setBack whether a database that has content may be replaced
   */
  RestoreDestination(
      PeerLogin login, InetSocketAddress node, boolean setBack, ClusterProgress progress)
      throws IOException {
    this.login = login;
    this.node = node;
    this.setBack = setBack;
    this.progress = progress;
    this.first = DatabaseLocator.locate(login, node, "", ANSWER_MILLIS);
    if (!first.status().containsKey("format.agreed")) {
      throw new IOException("only an administrator of " + first.name() + " may restore a database");
    }
  }

  String firstDatabase() {
    return first.name();
  }

  private boolean has(String name) throws IOException {
    new PendingCreation(name)
        .awaitEnd(
            first.status(),
            () -> {
              progress.at("waiting until the cluster has created " + name, "");
              first = DatabaseLocator.locate(login, node, "", ANSWER_MILLIS);
              return first.status();
            });
    return first.allDatabases().contains(name);
  }

  private RunningDatabase running(String name) {
    return new RunningDatabase(login, node, name);
  }

  /**
   * Returns the id of the history that a restore would fill, and whose end it cannot mean; or "".
   */
  String historyToFill(String name) throws IOException {
    return setBack || !has(name) ? "" : running(name).history().id();
  }

  /** Whether the name belongs to a database that has content, and must not be replaced. */
  boolean isTaken(String name) throws IOException {
    return !setBack && has(name) && !running(name).isEmpty();
  }

  History historyOf(String name) throws IOException {
    return running(name).history();
  }

  static IOException taken(String name) {
    return new IOException(
        "the database "
            + name
            + " exists and is not empty; a restore never overwrites one unless you give --set-back,"
            + " which keeps what it replaces");
  }

  /** Checks what can be checked before the file is made. */
  void requireFree(String name) throws IOException {
    if (!has(name)) {
      DatabaseUpload.prepare(login, node, name);
    } else if (isTaken(name)) {
      throw taken(name);
    }
  }

  /** Makes the file the database with this name, and returns a sentence that says so. */
  String put(Restored restored, String name) throws IOException, SQLException {
    String upTo = RestoreSource.upTo(restored.state());
    String done =
        name
            + (name.equals(restored.database())
                ? " is restored"
                : " is a copy of " + restored.database() + " now");
    if (has(name)) {
      RunningDatabase database = running(name);
      boolean replaces = setBack && !database.isEmpty();
      restored.recordProvenance();
      database.restore(restored.file(), setBack, progress::bytes);
      return replaces
          ? name + " is set back" + upTo + "; 'lockstep status' lists the replaced copies"
          : done + upTo;
    }
    DatabaseUpload upload = DatabaseUpload.prepare(login, node, name);
    restored.recordProvenance();
    upload.run(restored.file(), progress::bytes);
    return done
        + (upload.isOpenToEverybody()
            ? " (open to everybody: the first database has no users)"
            : "")
        + upTo;
  }
}
