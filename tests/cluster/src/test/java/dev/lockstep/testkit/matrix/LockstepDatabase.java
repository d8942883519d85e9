package dev.lockstep.testkit.matrix;

import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.matrix.Step.Door;
import dev.lockstep.web.WebPort;
import dev.lockstep.web.server.ClusterAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;

/** One node, with a web port. */
final class LockstepDatabase extends Database {
  private final LocalCluster node;
  private final WebPort port;

  LockstepDatabase(Path directory) throws Exception {
    node = LocalCluster.start(Files.createTempDirectory(directory, "node"), 1);
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE USER %s SUPERUSER PASSWORD '%s'".formatted(Step.SUPERUSER, PASSWORD));
    }
    port = openPort();
  }

  private URI address() {
    return URI.create(node.jdbcUrl().substring("jdbc:".length()));
  }

  private WebPort openPort() {
    try {
      return WebPort.open(
          WebOptions.loopback(0), new ClusterAddress(List.of(address().getAuthority()), null));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  Session open(String user, Door door) {
    return door == Door.JDBC
        ? new JdbcSession(node.jdbcUrl(), user)
        : new HttpSession(port.uri(), user);
  }

  /** A web port remembers a login for some time, so this takes a new port. */
  @Override
  Session logIn(String user, Door door) {
    if (door == Door.JDBC) {
      return open(user, door);
    }
    WebPort fresh = openPort();
    return new Session() {
      @Override
      public Outcome run(String sql) {
        return new HttpSession(fresh.uri(), user).run(sql);
      }

      @Override
      public void close() {
        fresh.close();
      }
    };
  }

  @Override
  List<Outcome> send(Session session, Step step) {
    return switch (step.form()) {
      case ALONE, AFTER_LOGIN -> List.of(session.run(step.texts().getFirst()));
      case ONE_TEXT -> {
        Outcome outcome = session.run(String.join("; ", step.texts()));
        yield List.of(outcome.isAllowed() ? Outcome.DONE : outcome);
      }
      case COMMITTED, ROLLED_BACK -> inTransaction(session, step);
    };
  }

  @Override
  public void close() {
    try (node;
        port) {
      super.close();
    }
  }
}
