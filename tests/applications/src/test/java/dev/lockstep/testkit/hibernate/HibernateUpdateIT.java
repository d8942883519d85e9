package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code hibernate.hbm2ddl.auto} does with tables that are there. */
@Tag("slow")
final class HibernateUpdateIT extends HibernateOnNodes {
  /** The entity before the change. */
  @Entity(name = "Bill")
  @Table(name = "bill")
  static class Before {
    @Id long id;
  }

  /** The same entity with more columns. */
  @Entity(name = "Bill")
  @Table(name = "bill", uniqueConstraints = @UniqueConstraint(columnNames = {"book", "page"}))
  static class After {
    @Id long id;

    @Version
    @ColumnDefault("0")
    int version;

    @Column(unique = true)
    String mail;

    @Column(unique = true)
    String code;

    @Column(nullable = false)
    @ColumnDefault("'none'")
    String title;

    @ColumnDefault("false")
    boolean paid;

    Integer book;
    Integer page;
  }

  private SessionFactory open(Class<?> entity, String definitions) {
    return new Configuration()
        .addAnnotatedClass(entity)
        .buildSessionFactory(
            new StandardServiceRegistryBuilder()
                .applySetting("hibernate.connection.datasource", pool)
                .applySetting("hibernate.hbm2ddl.auto", definitions)
                .build());
  }

  @Test
  void columnsWithoutATypeDisturbNeitherUpdateNorValidate() {
    open(Before.class, "create").close();
    update("CREATE TABLE IF NOT EXISTS untyped(a)");
    update("CREATE VIEW IF NOT EXISTS computed AS SELECT 1 + 1 AS two");
    update("CREATE VIRTUAL TABLE IF NOT EXISTS words USING fts5(title)");
    try {
      for (String definitions : List.of("update", "validate")) {
        open(Before.class, definitions).close();
      }
    } finally {
      update("DROP TABLE untyped");
      update("DROP VIEW computed");
      update("DROP TABLE words");
    }
  }

  @Test
  void updateAddsUniqueAndRequiredColumnsToATableWithRows() {
    open(Before.class, "create").close();
    update("INSERT INTO bill(id) VALUES (1), (2)");
    open(After.class, "update").close();
    open(After.class, "validate").close();
    try (SessionFactory bills = open(After.class, "update")) {
      bills.inTransaction(session -> {
        After first = session.find(After.class, 1L);
        assertThat(first.version).isZero();
        assertThat(first.paid).isFalse();
        assertThat(first.title).isEqualTo("none");
        first.mail = "ann@example.org";
        first.code = "A";
        first.title = "first";
        first.book = 1;
        first.page = 1;
      });
      for (String same : List.of("mail = 'ann@example.org'", "code = 'A'", "book = 1, page = 1")) {
        assertThatThrownBy(() ->
                bills.inTransaction(session ->
                    session
                        .createNativeMutationQuery("UPDATE bill SET " + same + " WHERE id = 2")
                        .executeUpdate()))
            .as(same)
            .isInstanceOf(ConstraintViolationException.class);
      }
    }
  }
}
