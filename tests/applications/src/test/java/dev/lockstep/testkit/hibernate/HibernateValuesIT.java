package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Money, UUIDs, texts and NULL, as entities and SQL see them. */
@Tag("slow")
final class HibernateValuesIT extends HibernateOnNodes {
  private static final UUID ID = UUID.fromString("7c9e6679-7425-40de-944b-e07fc1f90ae7");

  @Entity(name = "Wallet")
  static class Wallet {
    @Id UUID id;
    BigDecimal balance;
  }

  private SessionFactory wallets(String definitions) {
    Configuration configuration = new Configuration().addAnnotatedClass(Wallet.class);
    configuration.getProperties().put("hibernate.connection.datasource", pool);
    return configuration.setProperty("hibernate.hbm2ddl.auto", definitions).buildSessionFactory();
  }

  @Test
  void entitiesAndSqlAgreeOnUuidsAndMoney() {
    wallets("create").close();
    update("INSERT INTO Wallet (id, balance) VALUES ('" + ID + "', 0.30)");

    try (SessionFactory wallets = wallets("validate")) {
      wallets.inTransaction(session -> {
        session
            .createMutationQuery("update Wallet set balance = balance - :fee where id = :id")
            .setParameter("fee", new BigDecimal("0.10"))
            .setParameter("id", ID)
            .executeUpdate();
        assertThat(session.find(Wallet.class, ID).balance).isEqualTo("0.20");
        assertThat(session.createSelectionQuery("select id from Wallet", UUID.class).list())
            .containsExactly(ID);
      });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UUID", "TEXT", "VARCHAR(36)"})
  void uuidIsBoundAsText(String type) {
    update(
        "DROP TABLE IF EXISTS Wallet; CREATE TABLE Wallet (id "
            + type
            + " PRIMARY KEY, balance numeric(38,2))");
    update("INSERT INTO Wallet VALUES ('" + ID + "', 1)");
    Wallet added = new Wallet();
    added.id = new UUID(1, 2);

    try (SessionFactory wallets = wallets("none")) {
      wallets.inTransaction(session -> session.persist(added));
      wallets.inSession(session -> {
        assertThat(session.find(Wallet.class, ID).balance).isEqualTo("1.00");
        assertThat(
                session
                    .createNativeQuery("SELECT DISTINCT typeof(id) FROM Wallet", String.class)
                    .list())
            .containsExactly("text");
      });
    }
  }

  @Test
  void rightAndLpadWork() {
    try (SessionFactory wallets = wallets("none")) {
      String query = "select right('abc', :n), right('abc', 5), lpad('abc', 4, '*')";
      wallets.inSession(session ->
          assertThat(
                  session
                      .createSelectionQuery(query, Object[].class)
                      .setParameter("n", 2)
                      .getSingleResult())
              .containsExactly("bc", "abc", "*abc"));
    }
  }

  @Test
  void nullsSortLastUnlessTheQuerySaysOtherwise() {
    try (SessionFactory wallets = wallets("create")) {
      update(
          "INSERT INTO Wallet (id, balance) VALUES ('" + ID + "', NULL), (gen_random_uuid(), 1)");
      String query = "select id from Wallet order by balance";
      wallets.inSession(session -> {
        assertThat(session.createSelectionQuery(query, UUID.class).list()).endsWith(ID);
        assertThat(session.createSelectionQuery(query + " nulls first", UUID.class).list())
            .startsWith(ID);
      });
    }
  }
}
