package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OrderColumn;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The primary and foreign keys of the tables that Hibernate creates. */
@Tag("slow")
final class HibernateKeysIT extends HibernateOnNodes {
  @Entity(name = "Club")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Club {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    int fee;
    @ElementCollection @OrderColumn List<String> rules = new ArrayList<>();
  }

  @Entity(name = "Choir")
  static class Choir extends Club {
    int voices;
  }

  @Entity(name = "Fan")
  static class Fan {
    @Id long id;

    @ManyToOne
    @OnDelete(action = OnDeleteAction.CASCADE)
    Club home;

    @ManyToOne Club rival;
    @ManyToOne Badge badge;
  }

  @Entity(name = "Badge")
  static class Badge {
    @Id UUID id = UUID.randomUUID();
    int stars;
  }

  @BeforeEach
  void createClubs() {
    reopen("create");
  }

  @Test
  void idOfARemovedEntityIsNotReused() {
    long removed = newClub();
    remove(removed);

    assertThat(newClub()).isGreaterThan(removed);
  }

  @Test
  void innerTransactionPersistsTheSameTypeOfEntity() {
    inTransaction(outer -> {
      outer.persist(new Choir());
      newClub();
    });

    assertThat(number("select count(*) from Club")).isEqualTo(2);
  }

  @Test
  void foreignKeysRestrictAndCascade() {
    long home = newClub();
    long rival = newClub();
    update("INSERT INTO Fan (id, home_id, rival_id) VALUES (1, %d, %d)".formatted(home, rival));

    assertThatThrownBy(() -> remove(rival)).hasStackTraceContaining("FOREIGN KEY");
    remove(home);
    assertThat(number("select count(*) from Fan")).isZero();
  }

  @Test
  void updateChangesNothingAndCreateReplacesTablesWithRows() {
    update("INSERT INTO Fan (id, rival_id) VALUES (1, %d)".formatted(newClub()));
    String schema = "SELECT sql FROM sqlite_schema ORDER BY name";
    List<String> before = lastColumn(schema);

    reopen("update");
    assertThat(lastColumn(schema)).isEqualTo(before);
    reopen("create");
    assertThat(number("select count(*) from Club")).isZero();
  }

  @Test
  void newTableMayReferToUuids() {
    update("DROP TABLE Fan; DROP TABLE Badge; CREATE TABLE Badge (id UUID PRIMARY KEY)");
    reopen("update");
    Fan fan = new Fan();
    fan.badge = new Badge();
    fan.badge.stars = 3;

    inTransaction(session -> {
      session.persist(fan.badge);
      session.persist(fan);
    });

    assertThat(number("select sum(b.stars) from Fan f join f.badge b")).isEqualTo(3);
    inTransaction(session -> assertThat(session.find(Fan.class, 0L).badge.stars).isEqualTo(3));
  }

  @Test
  void bulkUpdateChangesBothTablesOfAnEntity() {
    newClub();
    inTransaction(session ->
        session.createMutationQuery("update Choir set fee = 1, voices = 4").executeUpdate());

    assertThat(number("select sum(fee + voices) from Choir")).isEqualTo(5);
  }

  private void reopen(String definitions) {
    sessions.close();
    sessions =
        new Configuration()
            .addAnnotatedClass(Club.class)
            .addAnnotatedClass(Choir.class)
            .addAnnotatedClass(Fan.class)
            .addAnnotatedClass(Badge.class)
            .buildSessionFactory(
                new StandardServiceRegistryBuilder()
                    .applySetting("hibernate.connection.datasource", pool)
                    .applySetting("hibernate.hbm2ddl.auto", definitions)
                    .applySetting("hibernate.hbm2ddl.halt_on_error", "true")
                    .build());
  }

  private long newClub() {
    Club club = new Choir();
    inTransaction(session -> session.persist(club));
    return club.id;
  }

  private void remove(long club) {
    inTransaction(session -> session.remove(session.find(Club.class, club)));
  }

  private List<String> lastColumn(String query) {
    List<String> values = new ArrayList<>();
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(rows.getMetaData().getColumnCount()));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return values;
  }
}
