package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.cfg.Configuration;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hbm2ddl.auto} on tables that SQL has created. */
@Tag("hibernate")
@Tag("slow")
final class HibernateSchemaIT {
  @TempDir private static Path directory;
  @AutoClose private static LocalCluster node;

  @Entity(name = "Document")
  static class Document {
    @Id long id = 1;
    byte[] content = {1, 2};

    @JdbcTypeCode(SqlTypes.JSON)
    Map<String, String> settings = new HashMap<>(Map.of("a", "b"));

    @JdbcTypeCode(SqlTypes.JSON)
    String raw = "[1]";

    String title = "a";
    Instant created = Instant.EPOCH;
    OffsetDateTime sent = Instant.EPOCH.atOffset(ZoneOffset.UTC);
    LocalDateTime due = LocalDateTime.of(2026, 1, 2, 3, 4);
    UUID token = new UUID(1, 2);
    BigDecimal price = new BigDecimal("1.50");
    double ratio = 1.5;
    boolean paid = true;
  }

  @Entity(name = "Ticket")
  static class Ticket {
    @Id long id;

    @Column(length = 50)
    String title;

    @Column(length = 9)
    String code;

    @Column(columnDefinition = "text")
    String note;

    @Column(precision = 10, scale = 2)
    BigDecimal price;

    @Column(precision = 8, scale = 4)
    BigDecimal rate;

    Long views;
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  private static void execute(String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static SessionFactory open(Class<?> entity, String action) {
    return new Configuration()
        .addAnnotatedClass(entity)
        .setProperty("hibernate.connection.url", node.jdbcUrl())
        .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
        .setProperty("hibernate.hbm2ddl.auto", action)
        .buildSessionFactory();
  }

  private static void assertDocumentIsStored(String action) {
    try (SessionFactory sessions = open(Document.class, action)) {
      sessions.inTransaction(session -> session.persist(new Document()));
      sessions.inTransaction(session ->
          assertThat(session.find(Document.class, 1L))
              .usingRecursiveComparison()
              .isEqualTo(new Document()));
    }
  }

  @Test
  void validateAcceptsTheTypesOfPostgresButNoWrongType() throws SQLException {
    String table =
        """
        CREATE TABLE Document (id BIGSERIAL PRIMARY KEY, content BYTEA, settings JSONB, raw JSON,
          title TEXT, created TIMESTAMPTZ, sent TIMESTAMP WITH TIME ZONE, due TIMESTAMP, token UUID,
          price NUMERIC(19,2), ratio DOUBLE PRECISION, paid BOOLEAN)\
        """;
    execute("DROP TABLE IF EXISTS Document", table);
    assertDocumentIsStored("validate");

    for (String type : List.of("BYTEA", "JSONB")) {
      execute("DROP TABLE Document", table.replace(type, "INTEGER"));
      assertThatThrownBy(() -> open(Document.class, "validate").close())
          .hasMessageContaining("wrong column type");
    }
  }

  @Test
  void validateAcceptsWhatCreateHasMade() {
    assertDocumentIsStored("create");
    open(Document.class, "validate").close();
  }

  @Test
  void updateWidensColumnsAndKeepsChildren() throws SQLException {
    execute(
        """
        CREATE TABLE Ticket (id BIGINT PRIMARY KEY, title VARCHAR(5), code VARCHAR(9), note TEXT,
          price NUMERIC(4,2), rate NUMERIC(8,4), views INTEGER)\
        """,
        "CREATE TABLE reply (ticket BIGINT REFERENCES Ticket ON DELETE CASCADE)",
        "INSERT INTO Ticket (id, code, rate) VALUES (1, 'abcdef', 0.1234)",
        "INSERT INTO reply VALUES (1)");

    StringWriter script = new StringWriter();
    Configuration scripting =
        new Configuration()
            .addAnnotatedClass(Ticket.class)
            .setProperty("hibernate.connection.url", node.jdbcUrl())
            .setProperty("jakarta.persistence.schema-generation.scripts.action", "update");
    scripting
        .getProperties()
        .put("jakarta.persistence.schema-generation.scripts.create-target", script);
    scripting.buildSessionFactory().close();
    assertThat(script.toString()).hasLineCount(3).contains("title set data type varchar(50);");
    assertThatThrownBy(() -> execute("UPDATE Ticket SET title = 'a longer title'"))
        .hasFieldOrPropertyWithValue("SQLState", "22001");

    try (SessionFactory sessions = open(Ticket.class, "update")) {
      execute(
          "UPDATE Ticket SET title = 'a longer title', price = 12345.67, views = 5000000000, note ="
              + " repeat('x', 300)");
      sessions.inTransaction(session -> {
        assertThat(session.find(Ticket.class, 1L))
            .extracting("code", "rate")
            .containsExactly("abcdef", new BigDecimal("0.1234"));
        assertThat(session.createNativeQuery("SELECT ticket FROM reply", Long.class).list())
            .containsExactly(1L);
      });
    }
  }
}
