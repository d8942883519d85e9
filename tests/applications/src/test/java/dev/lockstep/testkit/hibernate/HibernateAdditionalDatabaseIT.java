package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Hibernate finds its tables in a cluster whose metadata lists several catalogs. */
@Tag("slow")
final class HibernateAdditionalDatabaseIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().withDatabase("billing");

  @Entity(name = "Bill")
  static class Bill {
    @Id @GeneratedValue Long id;
  }

  @Test
  void findsTheSchemaThatItHasMade() {
    for (String action : List.of("update", "update", "validate")) {
      try (SessionFactory sessions =
          new Configuration()
              .addAnnotatedClass(Bill.class)
              .setProperty("hibernate.connection.url", NODE.jdbcUrlOf("billing"))
              .setProperty("hibernate.hbm2ddl.auto", action)
              .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
              .buildSessionFactory()) {
        Bill bill = new Bill();
        sessions.inTransaction(session -> session.persist(bill));
        assertThat(bill.id).isPositive();
      }
    }
  }
}
