package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool's open connections outlast a new password. */
@Tag("hibernate")
@Tag("slow")
final class HibernateNewPasswordIT {
  @Entity(name = "Memo")
  static class Memo {
    @Id @GeneratedValue Long id;
  }

  @Test
  void idsComeThroughThePoolAfterThePasswordHasChanged(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        HikariDataSource pool = new HikariDataSource()) {
      cluster.awaitLeader(Duration.ofMinutes(2));
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl())) {
        execute(first, "CREATE USER shop SUPERUSER PASSWORD 'first-word'");
      }
      pool.setJdbcUrl(cluster.jdbcUrl());
      pool.setUsername("shop");
      pool.setPassword("first-word");
      pool.setMaximumPoolSize(1);
      Configuration configuration = new Configuration().addAnnotatedClass(Memo.class);
      configuration.getProperties().put("hibernate.connection.datasource", pool);
      configuration.setProperty("hibernate.hbm2ddl.auto", "create");
      try (SessionFactory factory = configuration.buildSessionFactory()) {
        try (Connection connection = pool.getConnection()) {
          execute(connection, "ALTER USER shop PASSWORD 'second-word'");
        }

        Memo memo = new Memo();
        factory.inTransaction(session -> session.persist(memo));

        assertThat(memo.id).isEqualTo(1);
      }
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
