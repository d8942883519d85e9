package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.hibernate.HibernateEntities.Appointment;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A date and time without a zone is the same for Hibernate and JDBC, wherever the JVM stands. */
@Tag("slow")
final class HibernateZonesIT extends HibernateOnNodes {
  private static final TimeZone HOME = TimeZone.getDefault();

  /** In summer, in winter, and in the hour that this zone has left out. */
  private static final List<LocalDateTime> MOMENTS =
      List.of(
          LocalDateTime.parse("2024-07-01T12:00"),
          LocalDateTime.parse("2024-01-02T00:30:00.123456"),
          LocalDateTime.parse("2024-03-31T02:30"));

  @BeforeAll
  static void standInBerlin() {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
  }

  /** Otherwise Hibernate binds a {@code Timestamp}, which cannot hold the hour that is left out. */
  @BeforeEach
  void bindLocalTimes() {
    sessions.close();
    sessions = sessions("none", pool, Map.of("hibernate.type.java_time_use_direct_jdbc", "true"));
  }

  @AfterAll
  static void goHome() {
    TimeZone.setDefault(HOME);
  }

  @Test
  void whatHibernateStoresIsReadByJdbcAndFoundByBoth() throws SQLException {
    for (int i = 0; i < MOMENTS.size(); i++) {
      LocalDateTime moment = MOMENTS.get(i);
      Appointment given = new Appointment(i, moment);
      inTransaction(session -> session.persist(given));
      assertThat(stored(i, LocalDateTime.class)).isEqualTo(moment);
      int id = i;
      inTransaction(session -> {
        assertThat(session.find(Appointment.class, (long) id))
            .usingRecursiveComparison()
            .isEqualTo(given);
        assertThat(
                session
                    .createSelectionQuery("select id from Appointment where at = :at", Long.class)
                    .setParameter("at", moment)
                    .getResultList())
            .containsExactly((long) id);
        assertThat(
                session
                    .createNativeQuery(
                        "SELECT id FROM Appointment WHERE at = CAST(:at AS timestamp)", Long.class)
                    .setParameter("at", moment.toString())
                    .getResultList())
            .containsExactly((long) id);
      });
    }
  }

  @Test
  void whatJdbcStoresIsReadByHibernate() throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO Appointment(id, at) VALUES (1, ?)")) {
      insert.setObject(1, MOMENTS.get(2));
      insert.executeUpdate();
    }
    inTransaction(
        session -> assertThat(session.find(Appointment.class, 1L).at).isEqualTo(MOMENTS.get(2)));
  }

  @Test
  void theZoneOfJdbcIsThatOfTheStoredValue() throws SQLException {
    sessions.close();
    sessions = sessions("create", pool, Map.of("hibernate.jdbc.time_zone", "UTC"));
    inTransaction(session -> session.persist(new Appointment(1, MOMENTS.get(0))));
    assertThat(stored(1, String.class)).isEqualTo("2024-07-01 10:00:00");
    inTransaction(
        session -> assertThat(session.find(Appointment.class, 1L).at).isEqualTo(MOMENTS.get(0)));
  }

  private <T> T stored(int id, Class<T> type) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement select =
            connection.prepareStatement("SELECT at FROM Appointment WHERE id = ?")) {
      select.setInt(1, id);
      try (ResultSet row = select.executeQuery()) {
        row.next();
        return row.getObject(1, type);
      }
    }
  }
}
