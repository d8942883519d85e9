package dev.lockstep.testkit.hibernate;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.Transaction;
import org.hibernate.query.CommonQueryContract;

/**
 * A case of {@code hql-cases.txt}, whose first lines explain the format.
 *
 * @param notes the indented lines below the case, by their first word
 */
record HqlCase(String text, Map<String, String> notes) {
  static final String REFUSED = "refused: ";

  private static final Map<String, Object> PARAMETERS =
      Map.of(
          "two",
          2,
          "text",
          "an",
          "pattern",
          "SHOP\\e%",
          "numbers",
          List.of(7, 2),
          "amount",
          new BigDecimal("1.10"),
          "day",
          LocalDate.parse("2024-03-10"),
          "moment",
          LocalDateTime.parse("2024-03-10T03:00"),
          "utc",
          Instant.parse("2024-03-10T07:00:00Z"));

  /** Returns the cases that the version of Hibernate on the class path can parse. */
  static List<HqlCase> all() throws IOException {
    List<HqlCase> cases = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/hql-cases.txt"))) {
      if (line.startsWith(" ")) {
        String[] note = line.strip().split(" ", 2);
        cases.get(cases.size() - 1).notes.put(note[0], note[1]);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        cases.add(new HqlCase(line, new HashMap<>()));
      }
    }
    cases.removeIf(each ->
        !org.hibernate.Version.getVersionString()
            .startsWith(each.notes.getOrDefault("hibernate", "")));
    return cases;
  }

  /** Returns the rows as text, or the error after {@link #REFUSED}. Rolls changes back. */
  String run(SessionFactory sessions) {
    try (Session session = sessions.openSession()) {
      Transaction transaction = session.beginTransaction();
      try {
        return Stream.of(text.split("; "))
            .map(part -> run(session, part))
            .collect(Collectors.joining("; "));
      } catch (RuntimeException e) {
        return REFUSED + e;
      } finally {
        transaction.rollback();
      }
    }
  }

  private static String run(Session session, String part) {
    return switch (part.split(" ", 2)[0]) {
      case "insert", "update", "delete" ->
          show(bind(session.createMutationQuery(part), part).executeUpdate());
      case "select", "with", "(select" -> rows(session, part);
      case "where" ->
          rows(session, "select i.id from Item i " + part + " order by i.id")
              + " not "
              + rows(
                  session,
                  "select i.id from Item i where not ("
                      + part.substring("where ".length())
                      + ") order by i.id");
      default -> rows(session, "select " + part + " from Item i order by i.id");
    };
  }

  private static String rows(Session session, String hql) {
    return show(
        bind(session.createSelectionQuery(hql, Object.class), hql).getResultList().toArray());
  }

  private static <Q extends CommonQueryContract> Q bind(Q query, String hql) {
    PARAMETERS.forEach((name, value) -> {
      if (hql.contains(":" + name)) {
        query.setParameter(name, value);
      }
    });
    return query;
  }

  /** Shows fractions with 12 digits, since Lockstep's decimals and quotients have only 15. */
  private static String show(Object value) {
    if (value instanceof Object[] values) {
      return Stream.of(values).map(HqlCase::show).toList().toString();
    } else if (value instanceof Double || value instanceof BigDecimal) {
      return new BigDecimal(value.toString(), new MathContext(12))
          .stripTrailingZeros()
          .toPlainString();
    }
    return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
  }

  @Override
  public String toString() {
    return text;
  }
}
