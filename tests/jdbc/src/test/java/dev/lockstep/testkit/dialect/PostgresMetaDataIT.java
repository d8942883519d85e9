package dev.lockstep.testkit.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares JDBC's metadata with a record of pgjdbc's. {@code -Drenew=true} writes the record. */
@Tag("slow")
final class PostgresMetaDataIT {
  private static final Path RECORD = Path.of("src/test/resources/postgres/metadata.txt");

  @Test
  void metadataIsThatOfPgjdbc(@TempDir Path data) throws Exception {
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl())) {
      assertThat(RECORD).usingCharset(UTF_8).hasContent(MetaDataListing.of(connection));
      assertThat(connection.getMetaData().getURL())
          .isEqualTo(node.jdbcUrl().replace("jdbc:lockstep:", "jdbc:postgresql:"));
      assertThat(connection.getMetaData().getDriverName()).isEqualTo("Lockstep JDBC Driver");
    }
  }

  @Test
  void recordIsTheAnswerOfPgjdbc(@TempDir Path data) throws Exception {
    try (PostgresServer server = PostgresServer.start(data);
        Connection connection = server.connect()) {
      String listing = MetaDataListing.of(connection);
      if (Boolean.getBoolean("renew")) {
        Files.writeString(RECORD, listing);
      }
      assertThat(RECORD).usingCharset(UTF_8).hasContent(listing);
    }
  }
}
