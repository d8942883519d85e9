package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.LockTimeoutException;
import jakarta.persistence.PessimisticLockException;
import jakarta.persistence.Query;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.LockMode;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.dialect.lock.PessimisticEntityLockException;
import org.hibernate.exception.GenericJDBCException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each way to ask for a pessimistic lock takes the lock, and obeys its timeout. */
@Tag("hibernate")
@Tag("slow")
final class HibernateLockRequestsIT {
  private static final String TIMEOUT = "jakarta.persistence.lock.timeout";

  @TempDir private static Path directory;
  @AutoClose private static LocalCluster node;
  private static SessionFactory sessions;
  @AutoClose private Connection other;

  @Entity(name = "Seat")
  static class Seat {
    @Id long id;
    @Version int version;
    @ElementCollection Set<String> guests;
  }

  enum Way {
    FIND,
    FIND_LOADED,
    LOCK,
    REFRESH,
    QUERY,
    PAGE,
    FETCH_JOIN,
    DISTINCT,
    TRANSLATED;

    /** Unless JPA has started it, Hibernate 7 throws its own exceptions in lock() and refresh(). */
    Class<?> timeoutException(int timeoutMillis) {
      if (org.hibernate.Version.getVersionString().startsWith("6")) {
        return LockTimeoutException.class;
      }
      return switch (this) {
        case LOCK -> PessimisticEntityLockException.class;
        case REFRESH -> org.hibernate.exception.LockTimeoutException.class;
        // It locks these by a second query, and resets lock_timeout in the aborted transaction.
        case FETCH_JOIN, DISTINCT ->
            timeoutMillis > 0 ? GenericJDBCException.class : PessimisticLockException.class;
        default -> PessimisticLockException.class;
      };
    }

    void lock(EntityManager session, LockModeType mode, int timeoutMillis) {
      Map<String, Object> hints = Map.of(TIMEOUT, timeoutMillis);
      Function<String, Query> query =
          hql ->
              session
                  .createQuery(hql, Seat.class)
                  .setLockMode(mode)
                  .setHint(TIMEOUT, timeoutMillis);
      switch (this) {
        case FIND -> session.find(Seat.class, 1L, mode, hints);
        case FIND_LOADED -> session.find(Seat.class, session.find(Seat.class, 1L).id, mode, hints);
        case LOCK -> session.lock(session.find(Seat.class, 1L), mode, hints);
        case REFRESH -> session.refresh(session.find(Seat.class, 1L), mode, hints);
        case QUERY -> query.apply("from Seat").getResultList();
        case PAGE -> query.apply("from Seat order by id").setMaxResults(1).getResultList();
        case FETCH_JOIN -> query.apply("from Seat s left join fetch s.guests").getResultList();
        case DISTINCT -> query.apply("select distinct s from Seat s").getResultList();
        case TRANSLATED ->
            query.apply("from Seat s where s.id <= all (select t.id from Seat t)").getResultList();
      }
    }
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory, 1);

    sessions =
        new Configuration()
            .addAnnotatedClass(Seat.class)
            // Hibernate 6 sends PostgreSQL no timeout but NOWAIT.
            .setProperty(
                "hibernate.connection.url", node.jdbcUrl() + "?options=-c%20lock_timeout=30")
            .setProperty("hibernate.hbm2ddl.auto", "create-only")
            .buildSessionFactory();
    sessions.inTransaction(session ->
        session
            .createNativeMutationQuery("INSERT INTO Seat (id, version) VALUES (1, 0)")
            .executeUpdate());
  }

  @AfterAll
  static void stop() {
    sessions.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    other = DriverManager.getConnection(node.jdbcUrl());
    other.setAutoCommit(false);
  }

  @AfterEach
  void unlock() throws SQLException {
    other.rollback();
  }

  private void lockElsewhere(String waiting) throws SQLException {
    try (Statement statement = other.createStatement()) {
      statement.execute("SELECT id FROM Seat FOR UPDATE " + waiting);
    }
  }

  @ParameterizedTest
  @EnumSource
  void lockIsTaken(Way way) throws SQLException {
    for (LockModeType mode :
        List.of(
            LockModeType.PESSIMISTIC_WRITE,
            LockModeType.PESSIMISTIC_READ,
            LockModeType.PESSIMISTIC_FORCE_INCREMENT)) {
      sessions.inTransaction(session -> {
        way.lock(session, mode, -1);
        assertThatThrownBy(() -> lockElsewhere("NOWAIT"), "%s", mode)
            .hasFieldOrPropertyWithValue("SQLState", "55P03");
      });
      other.rollback();
    }
  }

  @ParameterizedTest
  @EnumSource
  void timeoutEndsTheWaitWithALockException(Way way) throws SQLException {
    lockElsewhere("");
    for (LockModeType mode :
        List.of(LockModeType.PESSIMISTIC_WRITE, LockModeType.PESSIMISTIC_READ)) {
      for (int millis : List.of(0, 30)) {
        assertThatThrownBy(
                () -> sessions.inTransaction(session -> way.lock(session, mode, millis)),
                "%s %s",
                mode,
                millis)
            .isInstanceOf(way.timeoutException(millis))
            .hasStackTraceContaining(millis == 0 ? "has locked" : "within 30 ms");
      }
    }
  }

  @Test
  void nativeQueryTakesItsLock() {
    sessions.inTransaction(session -> {
      session
          .createNativeQuery("SELECT * FROM Seat", Seat.class)
          .setHibernateLockMode(LockMode.PESSIMISTIC_WRITE)
          .getResultList();
      assertThatThrownBy(() -> lockElsewhere("NOWAIT"))
          .hasFieldOrPropertyWithValue("SQLState", "55P03");
    });
  }
}
