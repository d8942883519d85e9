package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entities with arrays, enum types and JSONB, as programs for PostgreSQL have them. */
@Tag("hibernate")
@Tag("slow")
class HibernatePostgresTypesIT {
  @TempDir private static Path directory;
  private static LocalCluster node;

  enum Mood {
    SAD,
    GLAD
  }

  @Entity(name = "post")
  static class Post {
    @Id
    @GeneratedValue(generator = "posts")
    @SequenceGenerator(name = "posts", sequenceName = "post_id_seq", allocationSize = 1)
    Long id;

    String[] tags = {"a b", "c"};

    @JdbcTypeCode(SqlTypes.ARRAY)
    List<Long> readers = List.of(1L, 2L);

    @JdbcTypeCode(SqlTypes.JSON)
    String settings = "{\"a\": 1}";

    @Enumerated(EnumType.STRING)
    @JdbcTypeCode(SqlTypes.NAMED_ENUM)
    Mood mood = Mood.GLAD;

    byte[] image = {0, -1};
  }

  @Entity(name = "sample")
  static class Sample {
    @Id long id = 1;
    String[] texts = {"a,\"b\\", null, "NULL", ""};
    int[] counts = {1, -2};
    double[] ratios = {0.1, 1e300};
    boolean[] flags = {true, false};
    List<UUID> owners = List.of(new UUID(1, 2));
    List<BigDecimal> prices = List.of(new BigDecimal("1.50"));
    Set<LocalDate> dates = Set.of(LocalDate.of(2026, 1, 2));
    LocalDateTime[] times = {LocalDateTime.of(2026, 1, 2, 3, 4)};
    Instant[] instants = {Instant.ofEpochMilli(1500)};
    Mood[] ordinals = {Mood.GLAD, Mood.SAD};

    @Enumerated(EnumType.STRING)
    List<Mood> moods = List.of(Mood.GLAD);

    String[] missing;
  }

  @BeforeAll
  static void startNode() throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void migrationForPostgresPassesValidation() throws SQLException {
    run(
        """
        CREATE TYPE mood AS ENUM ('SAD', 'GLAD');
        CREATE TABLE public.post (id BIGSERIAL PRIMARY KEY, tags TEXT[], readers BIGINT[],
          settings JSONB, mood mood, image BYTEA);
        INSERT INTO post (tags) VALUES ('{}')
        """);
    try (SessionFactory sessions =
        sessions(Post.class, "validate", Map.of("hibernate.default_schema", "public"))) {
      Post post = new Post();
      sessions.inTransaction(session -> session.persist(post));
      assertThat(post.id).isEqualTo(2);
      assertFinds(sessions, "from post where array_contains(tags, 'c') and mood = GLAD", post);
    } finally {
      run("DROP TABLE post; DROP TYPE mood");
    }
  }

  @Test
  void hibernateCreatesEnumTypes() {
    try (SessionFactory sessions = sessions(Post.class, "create-drop", Map.of())) {
      Post post = new Post();
      sessions.inTransaction(session -> session.persist(post));
      assertFinds(sessions, "from post where mood = GLAD", post);
    }
  }

  @Test
  void arraysOfAllTypesAreStoredAndSearched() {
    try (SessionFactory sessions = sessions(Sample.class, "create-drop", Map.of())) {
      sessions.inTransaction(session -> session.persist(new Sample()));
      for (String condition :
          List.of(
              "array_length(texts) = 4",
              "array_get(texts, 3) = 'NULL'",
              "array_position(texts, '') = 4",
              "array_intersects(texts, array('', 'x'))",
              "array_to_string(array_slice(texts, 3, 4), '-') = 'NULL-'",
              "array_length(array_append(texts, 'x')) = 5")) {
        assertFinds(sessions, "from sample where " + condition, new Sample());
      }
    }
  }

  @Entity(name = "ticket")
  static class Ticket {
    @Id
    @GeneratedValue(generator = "ticket")
    @SequenceGenerator(name = "ticket", sequenceName = "ticket_id_seq")
    Long id;
  }

  @Test
  void updateCreatesTheSequenceOfKeyThatIsNoSerial() throws SQLException {
    run("CREATE TABLE ticket (id BIGINT PRIMARY KEY)");
    try (SessionFactory sessions = sessions(Ticket.class, "update", Map.of())) {
      Ticket ticket = new Ticket();
      sessions.inTransaction(session -> session.persist(ticket));
      assertFinds(sessions, "from ticket", ticket);
    }
  }

  private static void assertFinds(SessionFactory sessions, String hql, Object expected) {
    Object found =
        sessions.fromTransaction(
            session -> session.createSelectionQuery(hql, Object.class).getSingleResult());
    assertThat(found).usingRecursiveComparison().isEqualTo(expected);
  }

  private static SessionFactory sessions(
      Class<?> entity, String definitions, Map<String, Object> settings) {
    return new Configuration()
        .addAnnotatedClass(entity)
        .buildSessionFactory(
            new StandardServiceRegistryBuilder()
                .applySetting("hibernate.connection.url", node.jdbcUrl())
                .applySetting("hibernate.hbm2ddl.auto", definitions)
                .applySettings(settings)
                .build());
  }

  private static void run(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
