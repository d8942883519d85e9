package dev.lockstep.testkit.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.postgres.PostgresPlugin;
import org.jdbi.v3.postgres.PostgresTypes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.util.PGobject;

/** Jdbi with its plug-in for PostgreSQL, which unwraps each connection to a PGConnection. */
@Tag("slow")
final class JdbiPostgresPluginIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode().withPostgres15Dialect();

  enum Mood {
    GLAD
  }

  /** An application's class for JSON. */
  public static final class Document extends PGobject {
    private static final long serialVersionUID = 1;
  }

  private Handle handle;

  @BeforeEach
  void open() {
    Jdbi jdbi = Jdbi.create(LOCKSTEP.jdbcUrl()).installPlugin(new PostgresPlugin());
    jdbi.getConfig(PostgresTypes.class).registerCustomType(Document.class, "jsonb");
    handle = jdbi.open();
  }

  @AfterEach
  void close() {
    handle.close();
  }

  @Test
  void thePlugInsTypesAreStoredAndRead() throws Exception {
    handle.execute("CREATE TYPE mood AS ENUM ('GLAD')");
    Document document = new Document();
    document.setType("jsonb");
    document.setValue("[1]");

    assertKept("mood", Mood.GLAD);
    assertKept("uuid", new UUID(1, 2));
    assertKept("interval", Duration.ofMinutes(90));
    assertKept("interval", Period.of(1, 2, 3));
    assertKept("date", LocalDate.of(2026, 3, 1));
    assertKept("timestamptz", Instant.parse("2026-03-01T10:15:30Z"));
    assertKept("inet", InetAddress.getByAddress(new byte[] {10, 0, 0, 1}));
    assertKept("int[]", new int[] {1, 2});
    assertKept("text[]", new String[] {"a b", null});
    assertKept("jsonb", document);
  }

  @Test
  void largeObjectsAreRefusedWhenTheyAreUsed() {
    assertThatThrownBy(handle.getConfig(PostgresTypes.class).getLobApi()::createLob)
        .hasMessageContaining("large objects are not supported");
  }

  private void assertKept(String type, Object value) {
    Class<?> wanted = value instanceof InetAddress ? InetAddress.class : value.getClass();
    handle.execute("DROP TABLE IF EXISTS t; CREATE TABLE t (v " + type + ")");
    handle.useTransaction(open -> open.execute("INSERT INTO t VALUES (?)", value));

    Object read = handle.select("SELECT v FROM t").mapTo(wanted).one();
    assertThat(read).as(type).isEqualTo(value);
  }
}
