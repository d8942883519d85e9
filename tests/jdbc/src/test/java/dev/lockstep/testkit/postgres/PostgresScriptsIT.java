package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each {@link ComparedScript} of {@code postgres/scripts} on two empty databases. */
@Tag("slow")
final class PostgresScriptsIT {
  private static PostgresServer server;

  @BeforeAll
  static void startPostgres(@TempDir Path data) throws IOException {
    server = PostgresServer.start(data);
  }

  @AfterAll
  static void stopPostgres() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  static List<Path> scripts() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/postgres/scripts"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void answersAreThoseOfPostgres(Path script, @TempDir Path directory) throws Exception {
    try (LocalCluster node = LocalCluster.start(directory, 1);
        Connection lockstep = DriverManager.getConnection(node.jdbcUrl() + "?sqlMode=standard");
        Connection postgres = server.connect();
        Statement reset = postgres.createStatement()) {
      reset.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public; SET TIME ZONE 'UTC'");

      assertThat(new ComparedScript(postgres, lockstep).differences(Files.readString(script)))
          .as(script.toString())
          .isEmpty();
    }
  }
}
