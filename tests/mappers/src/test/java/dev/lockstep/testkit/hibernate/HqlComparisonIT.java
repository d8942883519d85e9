package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.hibernate.LockstepDialect;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import dev.lockstep.testkit.support.TestedMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.StringAssert;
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

/**
 * Runs HQL's functions and predicates on PostgreSQL, with Lockstep's dialect in both SQL modes, and
 * with Hibernate's dialect for PostgreSQL. The JVM is outside UTC.
 */
@Tag("hibernate")
@Tag("slow")
final class HqlComparisonIT {
  private static final TimeZone HOME = TimeZone.getDefault();

  @TempDir private static Path postgresDirectory;
  @TempDir private static Path directory;
  @AutoClose private static PostgresServer server;
  @AutoClose private static LocalCluster standardNode;
  @AutoClose private static LocalCluster sqliteNode;
  @AutoClose private static LocalCluster stockNode;
  private static SessionFactory postgres;
  private static SessionFactory stock;
  private static SessionFactory standard;
  private static SessionFactory sqlite;

  @BeforeAll
  static void start() throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
    server = PostgresServer.start(postgresDirectory);
    standardNode = LocalCluster.start(directory.resolve("standard"), 1);
    sqliteNode = LocalCluster.start(directory.resolve("sqlite"), 1);
    stockNode = LocalCluster.start(directory.resolve("stock"), 1);
    stock = open(stockNode.jdbcUrl() + "?dialect=postgresql15");
    TestedMode.STANDARD.applyTo(standardNode.jdbcUrl());
    postgres = open(server.jdbcUrl());
    standard = open(standardNode.jdbcUrl());
    sqlite = open(sqliteNode.jdbcUrl());
    for (SessionFactory sessions : List.of(postgres, stock, standard, sqlite)) {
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
    Stream.of(postgres, stock, standard, sqlite)
        .filter(Objects::nonNull)
        .forEach(SessionFactory::close);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.lockstep.testkit.hibernate.HqlCase#all")
  void givesTheRowsOfPostgresOrWhatTheCaseNotes(HqlCase hql) {
    Map<String, String> notes = hql.notes();
    HqlCase original = new HqlCase(notes.getOrDefault("postgres", hql.text()), notes);
    String reference = original.run(postgres);
    assertThat(reference).as("PostgreSQL").doesNotStartWith(HqlCase.REFUSED);
    String expected = notes.getOrDefault("lockstep", reference);
    SoftAssertions.assertSoftly(softly -> {
      check(
          softly.assertThat(original.run(stock)).as("stock"),
          notes.getOrDefault("stock", reference));
      check(
          softly.assertThat(hql.run(standard)).as("standard"),
          notes.getOrDefault("standard", expected));
      check(
          softly.assertThat(hql.run(sqlite)).as("sqlite"), notes.getOrDefault("sqlite", expected));
    });
  }

  @Test
  void comparisonsWithTheClockUseIndexes() {
    for (SessionFactory sessions : List.of(standard, sqlite)) {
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
        try (Session session = sessions.withOptions().statementInspector(recorder).openSession()) {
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

  /** Quarkus creates the dialect without a connection. */
  @Test
  void dialectThatDoesNotKnowTheModeGivesTheSameRows() {
    HqlCase hql =
        new HqlCase(
            "where name like :pattern; where soon < local datetime; where soonInstant < instant;"
                + " select id from Item order by qty nulls first, id;"
                + " select id from Item order by qty desc nulls last, id",
            Map.of());
    for (LocalCluster node : List.of(standardNode, sqliteNode)) {
      Configuration configuration =
          new Configuration()
              .addAnnotatedClass(HqlItem.class)
              .setProperty("hibernate.connection.url", node.jdbcUrl());
      configuration.getProperties().put("hibernate.dialect", new LockstepDialect());
      try (SessionFactory sessions = configuration.buildSessionFactory()) {
        assertThat(hql.run(sessions))
            .doesNotStartWith(HqlCase.REFUSED)
            .isEqualTo(hql.run(postgres));
      }
    }
  }

  private static void check(StringAssert result, String expected) {
    if (expected.startsWith(HqlCase.REFUSED)) {
      result.startsWith(HqlCase.REFUSED).contains(expected.substring(HqlCase.REFUSED.length()));
    } else {
      result.isEqualTo(expected);
    }
  }
}
