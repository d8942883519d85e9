package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.TimeZone;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HQL converts between time zones as java.time does, with each setting that chooses a zone. */
@Tag("hibernate")
@Tag("slow")
final class HibernateZoneRulesIT {
  private static final TimeZone HOME = TimeZone.getDefault();

  @TempDir private static Path directory;
  @AutoClose private static LocalCluster node;

  @Entity(name = "Event")
  static class Event {
    @Id long id;
    Instant happened;
    LocalDateTime starts;
    Timestamp legacy;

    static Event at(Instant instant) {
      Event event = new Event();
      event.id = instant.getEpochSecond();
      event.happened = instant;
      event.starts = LocalDateTime.ofInstant(instant, ZoneId.systemDefault());
      event.legacy = Timestamp.from(instant);
      return event;
    }
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  @AfterEach
  void goHome() {
    TimeZone.setDefault(HOME);
  }

  private static SessionFactory open(String zone, String setting, String value) {
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
    return new Configuration()
        .addAnnotatedClass(Event.class)
        .setProperty("hibernate.connection.url", node.jdbcUrl())
        .setProperty("hibernate.hbm2ddl.auto", "create")
        .setProperty("hibernate.jdbc.batch_size", "500")
        .setProperty(setting, value)
        .buildSessionFactory();
  }

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin",
    "Australia/Lord_Howe",
    "America/Santiago",
    "Africa/Cairo",
    "Asia/Kathmandu"
  })
  void instantsAtEveryTransitionGetTheirLocalTime(String zone) {
    try (SessionFactory sessions =
        open(zone, "hibernate.type.java_time_use_direct_jdbc", "false")) {
      sessions.inTransaction(session -> {
        ZoneRules rules = ZoneId.of(zone).getRules();
        for (ZoneOffsetTransition next = rules.nextTransition(Instant.EPOCH);
            next != null && next.getDateTimeAfter().getYear() < 2050;
            next = rules.nextTransition(next.getInstant())) {
          session.persist(Event.at(next.getInstant().minusMillis(1)));
          session.persist(Event.at(next.getInstant()));
        }
        assertThat(
                session
                    .createQuery(
                        "select starts, cast(happened as LocalDateTime) from Event", Object[].class)
                    .list())
            .isNotEmpty()
            .allSatisfy(row -> assertThat(row[1]).isEqualTo(row[0]));
      });
    }
  }

  @ParameterizedTest
  @CsvSource({"hibernate.type.java_time_use_direct_jdbc, false"})
  void clockAgreesWithEachTypeOfAttribute(String setting, String value) {
    try (SessionFactory sessions = open("Asia/Tokyo", setting, value)) {
      sessions.inTransaction(session -> {
        Event past = Event.at(Instant.now().minus(30, ChronoUnit.MINUTES));
        Event future = Event.at(Instant.now().plus(30, ChronoUnit.MINUTES));
        session.persist(past);
        session.persist(future);
        for (String attribute : List.of("happened", "starts", "legacy")) {
          assertThat(
                  session
                      .createQuery("from Event where current_timestamp > " + attribute, Event.class)
                      .list())
              .as(attribute)
              .containsExactly(past);
        }
        Object[] now =
            session
                .createQuery("select instant, local datetime, current_timestamp", Object[].class)
                .getSingleResult();
        assertThat((Instant) now[0]).isBetween(past.happened, future.happened);
        assertThat((LocalDateTime) now[1]).isBetween(past.starts, future.starts);
        assertThat((Timestamp) now[2]).isBetween(past.legacy, future.legacy);
      });
    }
  }

  @Test
  void defaultThatReadsTheClockAgreesWithHql() throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement sql = connection.createStatement()) {
      sql.execute(
          """
          DROP TABLE IF EXISTS event;
          CREATE TABLE event (id BIGINT PRIMARY KEY, legacy TIMESTAMP,
            happened TIMESTAMPTZ DEFAULT CURRENT_TIMESTAMP, starts TIMESTAMP DEFAULT CURRENT_TIMESTAMP);
          INSERT INTO event (id) VALUES (1)
          """);
    }

    assertThat(deleteOldEvents("Asia/Tokyo", "starts")).isZero();
    assertThat(deleteOldEvents("Asia/Tokyo", "happened")).isZero();
    assertThat(deleteOldEvents("UTC", "starts")).isZero();
  }

  private static int deleteOldEvents(String zone, String attribute) {
    String hql = "delete Event where " + attribute + " < current_timestamp - 1 hour";
    try (SessionFactory sessions = open(zone, "hibernate.hbm2ddl.auto", "none")) {
      return sessions.fromTransaction(session -> session.createMutationQuery(hql).executeUpdate());
    }
  }
}
