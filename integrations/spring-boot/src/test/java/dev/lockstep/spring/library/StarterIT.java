package dev.lockstep.spring.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.data.relational.core.query.Criteria.where;
import static org.springframework.data.relational.core.query.Query.query;

import dev.lockstep.spring.library.Library.Book;
import dev.lockstep.spring.library.Library.Cover;
import dev.lockstep.spring.library.Library.Label;
import dev.lockstep.spring.library.Library.Loan;
import dev.lockstep.spring.library.Library.Shelf;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.relational.core.query.Criteria;
import org.springframework.data.relational.core.query.Query;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter outside UTC. The POM also runs this on Spring Boot 3.5. */
final class StarterIT {
  private static final TimeZone HOME = TimeZone.getDefault();
  private static final LocalDate DAY = LocalDate.of(2026, 1, 31);

  @TempDir private static Path directory;
  private static LocalCluster node;
  private static ConfigurableApplicationContext application;

  private final Books books = application.getBean(Books.class);
  private final JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
  private final JdbcAggregateTemplate aggregates = application.getBean(JdbcAggregateTemplate.class);

  @BeforeAll
  static void start() throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
    node = LocalCluster.start(directory, 1);
    node.awaitLeader(Duration.ofMinutes(5));

    application =
        new SpringApplicationBuilder(Library.class)
            .properties(
                "spring.datasource.url=" + node.jdbcUrl(),
                "spring.flyway.locations=classpath:library",
                "spring.main.banner-mode=off")
            .run();
    application.getBean(JdbcMappingContext.class).setSingleQueryLoadingEnabled(true);
  }

  @AfterAll
  static void stop() {
    TimeZone.setDefault(HOME);
    if (application != null) {
      application.close();
    }
    node.close();
  }

  @BeforeEach
  void deleteBooks() {
    books.deleteAll();
  }

  @Test
  void versionIsTheOneThatThePomNames() {
    assertThat(SpringBootVersion.getVersion())
        .startsWith(System.getProperty("spring-boot.expected", "4."));
  }

  @Test
  void healthIsReported() {
    // The indicators have other types in each version of Spring Boot.
    var health = new SpelExpressionParser().parseExpression("health().toString()");

    assertThat(health.getValue(application.getBean("lockstepHealthIndicator")))
        .isEqualTo("UP {nodes={n1=leader}}");
    assertThat(health.getValue(application.getBean("lockstepReplicaHealthIndicator")))
        .asString()
        .startsWith("UP");
  }

  @Test
  void jpaStoresAnEntity() {
    assertThat(application.getBean(Readers.class).save(new Library.Reader()).id).isEqualTo(1);
  }

  @Test
  void sequenceGivesTheIds() {
    List<Book> saved = save("a", "b");

    assertThat(saved).extracting(Book::id).doesNotHaveDuplicates().allMatch(id -> id >= 100);
    assertThat(books.findAll()).containsExactlyInAnyOrderElementsOf(saved);
  }

  @Test
  void lockedRowFailsOthersWithSpringsLockException() {
    save("a", "b");

    assertLocks(() -> books.findForWriteByTitle("a"));
    assertLocks(() -> books.findForReadByTitle("a"));
    assertLocks(
        () -> assertThat(books.findForWriteByTitleNotNull(PageRequest.of(0, 1))).hasSize(1));
  }

  private void assertLocks(Runnable query) {
    Runnable byTemplate = () -> jdbc.queryForList("SELECT id FROM book FOR UPDATE NOWAIT");
    inNewTransaction(() -> {
      query.run();
      for (Runnable rival : List.of(byTemplate, books::lockAllAtOnce)) {
        assertThatThrownBy(() -> inNewTransaction(rival))
            .isInstanceOf(CannotAcquireLockException.class)
            .cause()
            .hasFieldOrPropertyWithValue("SQLState", "55P03");
      }
    });
    inNewTransaction(byTemplate);
  }

  @Test
  void wildcardsInASearchedTextAreLiteral() {
    save("a_b", "axb", "5%", "c\\d");

    assertThat(titles(books.findByTitleContaining("a_b"))).containsExactly("a_b");
    assertThat(titles(books.findByTitleContaining("\\"))).containsExactly("c\\d");
    assertThat(titles(books.findByTitleNotContaining("_"))).containsExactly("axb", "5%", "c\\d");
    assertThat(titles(books.findByTitleStartingWithIgnoreCaseOrTitleEndingWith("A_", "%")))
        .containsExactly("a_b", "5%");
    assertThat(titles(books.findByTitleLike("a_b"))).containsExactly("a_b", "axb");
  }

  @Test
  void backslashEscapesInAHandWrittenLike() {
    save("c\\d", "c_");

    assertThat(
            application
                .getBean(JdbcClient.class)
                .sql("SELECT title FROM book WHERE book.title LIKE :pattern")
                .param("pattern", "c\\_")
                .query(String.class)
                .list())
        .containsExactly("c_");
  }

  @Test
  void dateFindsTheRowsOfBothSqlAndSpringData() {
    for (int i = 0; i < 3; i++) {
      LocalDate due = DAY.plusDays(i - 1);
      jdbc.update("INSERT INTO book VALUES (?, ?, '" + due + "')", i, "" + i);
      books.save(new Book(null, "" + i, due, null));
    }

    assertThat(books.findByDue(DAY)).extracting(Book::due).containsExactly(DAY, DAY);
    assertThat(find(where("due").not(DAY))).isEqualTo("0022");
    assertThat(find(where("due").lessThan(DAY))).isEqualTo("00");
    assertThat(find(where("due").lessThanOrEquals(DAY))).isEqualTo("0011");
    assertThat(find(where("due").greaterThan(DAY))).isEqualTo("22");
    assertThat(find(where("due").greaterThanOrEquals(DAY))).isEqualTo("1122");
    assertThat(find(where("due").between(DAY, DAY))).isEqualTo("11");
    assertThat(find(where("due").notBetween(DAY, DAY))).isEqualTo("0022");
    assertThat(find(where("due").in(DAY, DAY.plusDays(1)))).isEqualTo("1122");
    assertThat(find(where("due").notIn(DAY))).isEqualTo("0022");
  }

  @Test
  void nullOrderOffsetAndExistsWork() {
    save("a", null, "b");

    assertThat(titles(books.findAll(Sort.by(Sort.Order.asc("title").nullsLast()))))
        .containsExactly("a", "b", null);
    assertThat(titles(aggregates.findAll(Query.empty().sort(Sort.by("id")).offset(2), Book.class)))
        .containsExactly("b");
    assertThat(aggregates.exists(query(where("title").isNotNull()), Book.class)).isTrue();
    assertThat(aggregates.exists(query(where("title").is("c")), Book.class)).isFalse();
  }

  @Test
  void entitiesWithOnlyAnIdAreSavedInABatchAndLoadedByASingleQuery() {
    List<Shelf> saved =
        aggregates.saveAll(
            List.of(
                new Shelf(null, List.of(new Label("z"), new Label("a"))),
                new Shelf(null, List.of())));

    assertThat(aggregates.findAll(Shelf.class)).isEqualTo(saved);
  }

  @Test
  void valuesComeBackAndFindTheirRow() {
    Loan loan =
        aggregates.save(
            new Loan(
                null,
                UUID.randomUUID(),
                new BigDecimal("12.34"),
                0.1f,
                true,
                DayOfWeek.MONDAY,
                new byte[] {0, -1},
                Instant.parse("2026-11-01T05:30:00.123456Z"),
                OffsetDateTime.parse("2026-07-01T10:00:00.5+02:00"),
                LocalDateTime.parse("2026-03-08T03:30:00.123456"),
                LocalTime.parse("23:30:01")));

    assertThat(aggregates.findById(loan.id(), Loan.class))
        .usingRecursiveComparison()
        .withEqualsForType(OffsetDateTime::isEqual, OffsetDateTime.class)
        .isEqualTo(loan);
    Map<String, Object> values =
        Map.of(
            "token",
            loan.token(),
            "fee",
            loan.fee(),
            "weight",
            loan.weight(),
            "paid",
            true,
            "weekday",
            loan.weekday(),
            "lent",
            loan.lent(),
            "returned",
            loan.returned(),
            "reminded",
            loan.reminded(),
            "opens",
            loan.opens());
    assertThat(values)
        .allSatisfy((name, value) ->
            assertThat(aggregates.count(query(where(name).is(value)), Loan.class))
                .as(name)
                .isOne());
  }

  private List<Book> save(String... titles) {
    return books.saveAll(
        Stream.of(titles).map(title -> new Book(null, title, DAY, new Cover("red"))).toList());
  }

  /** Returns the titles of the matching books, sorted and joined. */
  private String find(Criteria criteria) {
    return String.join(
        "", titles(aggregates.findAll(query(criteria).sort(Sort.by("title")), Book.class)));
  }

  private static List<String> titles(List<Book> found) {
    return found.stream().map(Book::title).toList();
  }

  private static void inNewTransaction(Runnable work) {
    TransactionTemplate template =
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    template.executeWithoutResult(status -> work.run());
  }
}
