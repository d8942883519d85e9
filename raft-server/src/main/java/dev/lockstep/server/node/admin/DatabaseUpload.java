package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator.Located;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a database of a running cluster from a file. The catalog hears of the database only after
 * one node has the whole file, so an interrupted upload leaves nothing behind.
 */
public final class DatabaseUpload {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseUpload.class);
  private static final int PART_BYTES = 1 << 20;
  private static final int LOGIN_MILLIS = 30_000;

  /** The answer to the last part waits until the whole file is on the disk. */
  private static final int PART_MILLIS = 600_000;

  /** The answer to CREATE DATABASE waits until all of its nodes have copied the file. */
  private static final int CREATION_MILLIS = (int) TimeUnit.HOURS.toMillis(24);

  private static final int ATTEMPTS_MAX = 120;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Located first;
  private final PeerLogin login;
  private final String name;

  private DatabaseUpload(Located first, String name) {
    this.first = first;
    this.login = first.login().in(first.name());
    this.name = name;
  }

  /**
   * Checks what can be checked before the file is made.
   *
   * @throws IOException if the name is taken, or the user cannot create databases
   */
  public static DatabaseUpload prepare(PeerLogin login, InetSocketAddress node, String name)
      throws IOException {
    Located first = DatabaseLocator.locate(login, node, "", LOGIN_MILLIS);
    // Other users do not see the whole status.
    if (!first.status().containsKey("format.agreed")) {
      throw new IOException("only an administrator of " + first.name() + " may create a database");
    }
    if (first.allDatabases().contains(name)) {
      throw new IOException(
          "the database " + name + " exists; a restore never overwrites one: choose another name");
    }
    return new DatabaseUpload(first, name);
  }

  /** Whether the cluster asks for no login, so that the file's own users protect nothing. */
  public boolean isOpenToEverybody() {
    return !login.user().equals(LoginOptions.NODE) && first.welcome().proof().isEmpty();
  }

  /** Uploads the file, and returns when the new database serves clients. */
  public void run(Path file, ClusterBackup.Progress progress) throws IOException {
    UUID token = UUID.randomUUID();
    InetSocketAddress address = first.node();
    AdminClient.Opened opened =
        AdminClient.open(login, address.getHostString(), address.getPort(), "", PART_MILLIS);
    // The node keeps the file only while this connection is open.
    try (AdminClient client = opened.client()) {
      String node = opened.welcome().nodeId();
      try {
        send(file, token, client, progress);
      } catch (IOException e) {
        throw new IOException(
            "the upload to " + node + " failed, and nothing was created: " + reason(e), e);
      }
      progress.at("creating " + name + " and copying it to its nodes", 0, 0);
      create(
          "CREATE DATABASE \"%s\" UPLOAD '%s/%s'"
              .formatted(name.replace("\"", "\"\""), node, token));
    }
  }

  static void send(Path file, UUID token, AdminClient client, ClusterBackup.Progress progress)
      throws IOException {
    long totalBytes = Files.size(file);
    long offset = 0;
    CRC32C checksum = new CRC32C();
    try (InputStream in = Files.newInputStream(file)) {
      for (byte[] part = in.readNBytes(PART_BYTES);
          part.length > 0;
          part = in.readNBytes(PART_BYTES)) {
        checksum.update(part);
        client.ask(
            ServerMessage.Done.class,
            new StateRequest.Upload(token, totalBytes, offset, part, (int) checksum.getValue()));
        offset += part.length;
        progress.at("uploading", offset, totalBytes);
      }
    }
  }

  private void create(String sql) throws IOException {
    SessionId session = SessionId.random();
    askLeader(new SessionRequest.OpenSession(session), LOGIN_MILLIS);
    try {
      askLeader(
          new ClientMessage.Execute(
              session,
              1,
              0,
              null,
              false,
              Expectation.ANY,
              GeneratedKeys.NONE,
              0,
              0,
              CREATION_MILLIS,
              Consistency.LINEARIZABLE,
              0,
              0,
              RowsSeen.NONE,
              List.of(new StatementCall(sql))),
          CREATION_MILLIS);
    } catch (IOException e) {
      throw isFinal(e)
          ? e
          : new IOException(
              "it is not known whether "
                  + name
                  + " was created; 'lockstep status' shows it: "
                  + reason(e),
              e);
    } finally {
      closeQuietly(session);
    }
  }

  /** Repeats a request until its answer is final. Its session lets it take effect only once. */
  private void askLeader(ClientMessage request, int timeoutMillis) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        LeaderCall.ask(login, nodes(), ServerMessage.class, request, timeoutMillis);
        return;
      } catch (IOException e) {
        if (isFinal(e) || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void closeQuietly(SessionId session) {
    try {
      LeaderCall.ask(
          login,
          nodes(),
          ServerMessage.class,
          new SessionRequest.CloseSession(session),
          LOGIN_MILLIS);
    } catch (IOException e) {
      LOG.debug("the session is left to expire", e);
    }
  }

  private List<InetSocketAddress> nodes() {
    return Stream.concat(Stream.of(first.node()), first.members().stream()).toList();
  }

  private static boolean isFinal(IOException failure) {
    return failure instanceof AdminClient.RefusedException refusal
        && refusal.failure().kind() == FailureKind.STATEMENT;
  }

  static String reason(IOException failure) {
    return Objects.toString(failure.getMessage(), "the node has closed the connection");
  }
}
