package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hibernate on a pool of one connection. */
@Tag("hibernate")
final class HibernateOneConnectionIT {
  @TempDir private static Path directory;
  @AutoClose private static LocalCluster node;
  @AutoClose private static HikariDataSource pool;
  @AutoClose private static SessionFactory sessions;

  enum Size {
    SMALL,
    LARGE
  }

  @Entity(name = "Owner")
  @Table(uniqueConstraints = @UniqueConstraint(name = "uk_mail", columnNames = "mail"))
  static class Owner {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    String mail = "ann@example.com";
    UUID token = UUID.randomUUID();
    boolean active = true;
    byte[] photo = {0, -1};
    String[] tags = {"a \"b\"", "c"};
    List<Integer> scores = List.of(1, 2);
    LocalDate born = LocalDate.parse("1990-02-03");
    LocalTime wakes = LocalTime.parse("06:30");
    LocalDateTime seen = LocalDateTime.parse("2026-03-29T02:30");
    Instant joined = Instant.parse("2026-07-01T12:00:00.123456Z");
    OffsetDateTime paid = OffsetDateTime.parse("2026-07-01T12:00Z");
    Duration pause = Duration.ofMinutes(90);

    @Lob
    @Column(columnDefinition = "text")
    String story = "Once upon a time";

    @Lob
    @Column(columnDefinition = "bytea")
    byte[] scan = {1, 2};

    @Column(precision = 10, scale = 2)
    BigDecimal credit = new BigDecimal("1.50");

    @Enumerated(EnumType.STRING)
    Size shoes = Size.SMALL;

    @JdbcTypeCode(SqlTypes.NAMED_ENUM)
    Size hat = Size.LARGE;

    @JdbcTypeCode(SqlTypes.JSON)
    String settings = "{\"dark\": true}";
  }

  @Entity(name = "Pet")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Pet {
    @Id @GeneratedValue Long id;
    @Version int version;
    @ManyToOne Owner owner;
    @ElementCollection Set<String> toys = new HashSet<>(Set.of("ball"));
    String name = "Rex";
  }

  @Entity(name = "Dog")
  static class Dog extends Pet {
    int tricks;
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory, 1);
    pool = new HikariDataSource();
    pool.setJdbcUrl(node.jdbcUrl());
    pool.setMaximumPoolSize(1);
    open("create", pool).close();
    sessions = open("create", pool);
  }

  private static SessionFactory open(String definitions, HikariDataSource connections) {
    return open(
        Map.of(
            "hibernate.hbm2ddl.auto", definitions, "hibernate.connection.datasource", connections));
  }

  private static SessionFactory open(Map<String, Object> settings) {
    return new Configuration()
        .addAnnotatedClass(Owner.class)
        .addAnnotatedClass(Pet.class)
        .addAnnotatedClass(Dog.class)
        .buildSessionFactory(
            new StandardServiceRegistryBuilder()
                .applySetting("hibernate.hbm2ddl.halt_on_error", "true")
                .applySettings(settings)
                .build());
  }

  @AfterEach
  void deleteRows() {
    sessions.getSchemaManager().truncateMappedObjects();
  }

  @Test
  void hibernateChoosesItsDialectForPostgresql() {
    assertThat(sessions.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect())
        .isExactlyInstanceOf(PostgreSQLDialect.class);
  }

  @Test
  void updateRestoresWhatValidationMisses() {
    open("validate", pool).close();
    sessions.inTransaction(session ->
        session
            .createNativeMutationQuery(
                "ALTER TABLE Pet DROP owner_id; ALTER TABLE Owner DROP CONSTRAINT uk_mail")
            .executeUpdate());
    assertThatThrownBy(() -> open("validate", pool)).hasMessageContaining("owner_id");
    open("update", pool).close();
    open("update", pool).close();
    open("validate", pool).close();
  }

  @Test
  void valuesComeBackAsTheyWereSaved() {
    Owner saved = new Owner();
    sessions.inTransaction(session -> session.persist(saved));
    Owner found = sessions.fromSession(session -> session.find(Owner.class, saved.id));
    assertThat(found).usingRecursiveComparison().isEqualTo(saved);
    assertThat(
            count(
                "from Owner where array_contains(tags, 'c') and array_length(scores) = 2 and hat ="
                    + " LARGE"))
        .isOne();
  }

  @Test
  void errorNamesItsConstraint() {
    sessions.inTransaction(session -> session.persist(new Owner()));
    assertThatThrownBy(() -> sessions.inTransaction(session -> session.persist(new Owner())))
        .isInstanceOfSatisfying(
            ConstraintViolationException.class,
            error -> assertThat(error.getConstraintName()).isEqualTo("uk_mail"));
  }

  @Test
  void bulkStatementsChangeAllTablesOfAnEntity() {
    sessions.inTransaction(session -> {
      for (int i = 0; i < 60; i++) {
        session.persist(i < 2 ? new Dog() : new Pet());
      }
    });
    assertThat(change("update Dog set name = 'Max', tricks = tricks + 1 where name = 'Rex'"))
        .isEqualTo(2);
    assertThat(count("from Dog where name = 'Max' and tricks = 1")).isEqualTo(2);
    assertThat(
            change(
                "insert into Dog (id, name, tricks, version) select id + 1000, name, 5, 0 from"
                    + " Dog"))
        .isEqualTo(2);
    assertThat(change("delete from Dog where tricks = 1")).isEqualTo(2);
    assertThat(count("from Pet")).isEqualTo(60);
  }

  /** The hint -2 means SKIP LOCKED, and 0 NOWAIT. */
  @ParameterizedTest
  @ValueSource(ints = {-2, 0})
  void lockedRowIsSkippedOrRefused(int timeout) {
    sessions.inTransaction(session -> session.persist(new Owner()));
    try (SessionFactory others = open(Map.of("hibernate.connection.url", node.jdbcUrl()))) {
      sessions.inTransaction(holder -> {
        assertThat(lock(holder, 60_000)).hasSize(1);
        if (timeout == 0) {
          assertThatThrownBy(() -> others.inTransaction(other -> lock(other, timeout)))
              .hasStackTraceContaining("LockTimeoutException");
        } else {
          others.inTransaction(other -> assertThat(lock(other, timeout)).isEmpty());
        }
      });
    }
  }

  private static List<Owner> lock(Session session, int timeout) {
    return session
        .createQuery("from Owner", Owner.class)
        .setLockMode(LockModeType.PESSIMISTIC_WRITE)
        .setHint("jakarta.persistence.lock.timeout", timeout)
        .getResultList();
  }

  private static int change(String hql) {
    return sessions.fromTransaction(session -> session.createMutationQuery(hql).executeUpdate());
  }

  private static long count(String hql) {
    return sessions.fromSession(
        session -> session.createQuery("select count(*) " + hql, Long.class).getSingleResult());
  }
}
