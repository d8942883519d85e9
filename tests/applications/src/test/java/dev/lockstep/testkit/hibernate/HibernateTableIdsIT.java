package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.junit.LockstepExtension;
import dev.lockstep.testkit.support.Together;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.TableGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ids from a table, which Hibernate takes on a second connection, beside ids from a sequence. */
@Tag("hibernate")
@Tag("slow")
final class HibernateTableIdsIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  @Entity(name = "Memo")
  static class Memo {
    @Id @GeneratedValue Long id;
  }

  @Entity(name = "Receipt")
  static class Receipt {
    @Id
    @GeneratedValue(strategy = GenerationType.TABLE, generator = "receipts")
    @TableGenerator(name = "receipts", table = "counters", allocationSize = 2)
    Long id;
  }

  private final HikariDataSource pool = new HikariDataSource();

  @BeforeEach
  void createTables() {
    pool.setJdbcUrl(NODE.jdbcUrl());

    start("create").close();
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  @Test
  void threadsOfTwoApplicationsGetDistinctIds() throws Exception {

    ConcurrentLinkedQueue<String> ids = new ConcurrentLinkedQueue<>();
    try (SessionFactory one = start("none");
        SessionFactory other = start("none")) {
      List<Callable<Void>> tasks = new ArrayList<>();
      for (SessionFactory factory : List.of(one, other, one, other, one, other)) {
        tasks.add(() -> {
          for (int i = 0; i < 10; i++) {
            ids.addAll(save(factory, true));
          }
          return null;
        });
      }
      Together.all(tasks);
    }
    assertThat(ids).hasSize(120).doesNotHaveDuplicates();
  }

  @Test
  void rollbackReturnsNoBlock() {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      try (SessionFactory factory = start("none")) {
        ids.addAll(save(factory, false));
      }
    }
    assertThat(ids).doesNotHaveDuplicates();
  }

  private static List<String> save(SessionFactory factory, boolean commits) {
    return factory.fromSession(session -> {
      session.beginTransaction();
      Memo memo = new Memo();
      session.persist(memo);
      session.flush();
      Receipt receipt = new Receipt();
      session.persist(receipt);
      if (commits) {
        session.getTransaction().commit();
      } else {
        session.getTransaction().rollback();
      }
      return List.of("memo " + memo.id, "receipt " + receipt.id);
    });
  }

  private SessionFactory start(String definitions) {
    Configuration configuration =
        new Configuration().addAnnotatedClass(Memo.class).addAnnotatedClass(Receipt.class);
    configuration.getProperties().put("hibernate.connection.datasource", pool);
    return configuration.setProperty("hibernate.hbm2ddl.auto", definitions).buildSessionFactory();
  }
}
