package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs HQL's functions and predicates on PostgreSQL and on Lockstep. The JVM is outside UTC. */
@Tag("hibernate")
@Tag("slow")
final class HqlComparisonIT {
  private static final TimeZone HOME = TimeZone.getDefault();

  @TempDir private static Path postgresDirectory;
  @TempDir private static Path directory;
  @AutoClose private static PostgresServer server;
  @AutoClose private static LocalCluster node;
  private static SessionFactory postgres;
  private static SessionFactory lockstep;

  @BeforeAll
  static void start() throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
    server = PostgresServer.start(postgresDirectory);
    node = LocalCluster.start(directory, 1);
    postgres = open(server.jdbcUrl());
    lockstep = open(node.jdbcUrl());
    for (SessionFactory sessions : List.of(postgres, lockstep)) {
      sessions.inTransaction(session -> HqlItem.samples().forEach(session::persist));
    }
  }

  private static SessionFactory open(String url) {
    return new Configuration()
        .addAnnotatedClass(HqlItem.class)
        .setProperty("hibernate.connection.url", url)
        .setProperty("hibernate.hbm2ddl.auto", "create-only")
        .buildSessionFactory();
  }

  @AfterAll
  static void stop() {
    TimeZone.setDefault(HOME);
    Stream.of(postgres, lockstep).filter(Objects::nonNull).forEach(SessionFactory::close);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.lockstep.testkit.hibernate.HqlCase#all")
  void givesTheRowsOfPostgresOrWhatTheCaseNotes(HqlCase hql) {
    String reference = hql.run(postgres);
    assertThat(reference).as("PostgreSQL").doesNotStartWith(HqlCase.REFUSED);
    String expected = hql.notes().getOrDefault("lockstep", reference);
    if (expected.startsWith(HqlCase.REFUSED)) {
      assertThat(hql.run(lockstep))
          .startsWith(HqlCase.REFUSED)
          .contains(expected.substring(HqlCase.REFUSED.length()));
    } else {
      assertThat(hql.run(lockstep)).isEqualTo(expected);
    }
  }

  @Test
  void comparisonsWithTheClockUseIndexes() {

    for (String condition :
        List.of(
            "current_timestamp > soon",
            "soonInstant < instant - 30 day",
            "soonInstant > current_date")) {
      List<String> sent = new ArrayList<>();
      StatementInspector recorder =
          sql -> {
            sent.add(sql);
            return sql;
          };
      try (Session session = lockstep.withOptions().statementInspector(recorder).openSession()) {
        session.createQuery("select id from Item where " + condition, Long.class).list();
        assertThat(
                session
                    .createNativeQuery("EXPLAIN QUERY PLAN " + sent.get(0), Object[].class)
                    .list())
            .as(condition)
            .anyMatch(step -> step[3].toString().startsWith("SEARCH"));
      }
    }
  }
}
