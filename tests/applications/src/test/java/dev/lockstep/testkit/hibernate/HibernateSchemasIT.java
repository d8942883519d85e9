package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.nio.file.Path;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of one name in two schemas. */
@Tag("hibernate")
@Tag("slow")
final class HibernateSchemasIT {
  @Entity(name = "Customer")
  @Table(name = "account")
  static class Customer {
    @Id @GeneratedValue Long id;
    String name = "Ann";
  }

  @Entity(name = "Ledger")
  @Table(name = "account", schema = "billing", indexes = @Index(columnList = "balance"))
  static class Ledger {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    int balance;
    @ManyToOne Customer customer;
  }

  @Test
  void createsUpdatesAndValidatesBothSchemas(@TempDir Path directory) throws Exception {
    try (LocalCluster node = LocalCluster.start(directory, 1)) {
      for (String definitions : List.of("update", "create", "update", "validate")) {
        try (SessionFactory sessions = open(node, definitions)) {
          sessions.inTransaction(session -> {
            Ledger ledger = new Ledger();
            ledger.customer = new Customer();
            session.persist(ledger.customer);
            session.persist(ledger);
          });
        }
      }
      try (SessionFactory sessions = open(node, "none")) {
        String query =
            "SELECT name FROM billing.account AS l JOIN shop.account AS c ON c.id = l.customer_id";
        List<String> names =
            sessions.fromSession(session -> session.createNativeQuery(query, String.class).list());
        assertThat(names).containsExactly("Ann", "Ann", "Ann");
      }
    }
  }

  private static SessionFactory open(LocalCluster node, String definitions) {
    return new Configuration()
        .addAnnotatedClass(Customer.class)
        .addAnnotatedClass(Ledger.class)
        .buildSessionFactory(
            new StandardServiceRegistryBuilder()
                .applySetting("hibernate.connection.url", node.jdbcUrl())
                .applySetting("hibernate.default_schema", "shop")
                .applySetting("hibernate.hbm2ddl.create_namespaces", "true")
                .applySetting("hibernate.hbm2ddl.halt_on_error", "true")
                .applySetting("hibernate.hbm2ddl.auto", definitions)
                .build());
  }
}
