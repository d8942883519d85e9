package dev.lockstep.spring.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.jpa.repository.query.Procedure;
import org.springframework.data.repository.query.Param;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlOutParameter;
import org.springframework.jdbc.core.SqlParameter;
import org.springframework.jdbc.core.simple.SimpleJdbcCall;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring and JPA call the routines that a Flyway migration has created. */
@Tag("slow")
final class ProceduresIT {
  @TempDir private static Path directory;
  private static LocalCluster node;
  private static ConfigurableApplicationContext application;

  private final JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
  private final Accounts accounts = application.getBean(Accounts.class);

  @SpringBootApplication
  @EnableJpaRepositories(considerNestedRepositories = true)
  static class Bank {}

  @Entity(name = "account")
  static class Account {
    @Id int id;
    BigDecimal balance;
  }

  interface Accounts extends JpaRepository<Account, Integer> {
    @Procedure(outputParameterName = "rest")
    BigDecimal pay(int who, BigDecimal amount);

    @Procedure(procedureName = "pay", outputParameterName = "rest")
    BigDecimal payByNames(@Param("who") int who, @Param("amount") BigDecimal amount);

    @Procedure
    void credit(int who);

    @NativeQuery("SELECT who FROM above(:low)")
    List<Integer> above(int low);
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(directory, 1);
    application =
        new SpringApplicationBuilder(Bank.class)
            .properties(
                "spring.datasource.url=" + node.jdbcUrl(),
                "spring.flyway.locations=classpath:bank",
                "spring.main.banner-mode=off")
            .run();
  }

  @AfterAll
  static void stop() {
    if (application != null) {
      application.close();
    }
    node.close();
  }

  @BeforeEach
  void resetBalance() {
    jdbc.update("UPDATE account SET balance = 100 WHERE id = 1");
  }

  @Test
  void repositoryCallsProcedures() {
    accounts.credit(1);

    assertThat(accounts.pay(1, BigDecimal.TEN)).isEqualByComparingTo("91");
    assertThat(accounts.payByNames(1, BigDecimal.TEN)).isEqualByComparingTo("81");
    assertThatThrownBy(() -> accounts.pay(2, BigDecimal.TEN))
        .rootCause()
        .hasMessageContaining("account 2 is overdrawn");
  }

  @Test
  void callsArePartOfTheTransaction() {
    application
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(transaction -> {
          accounts.credit(1);
          assertThat(accounts.above(100)).containsExactly(1);
          transaction.setRollbackOnly();
        });

    assertThat(accounts.findById(1).orElseThrow().balance).isEqualByComparingTo("100");
  }

  @Test
  void simpleJdbcCallTakesDeclaredParameters() {
    SimpleJdbcCall pay =
        new SimpleJdbcCall(jdbc)
            .withProcedureName("pay")
            .declareParameters(
                new SqlParameter("who", Types.INTEGER),
                new SqlParameter("amount", Types.NUMERIC),
                new SqlOutParameter("rest", Types.NUMERIC));
    SimpleJdbcCall twice =
        new SimpleJdbcCall(jdbc)
            .withFunctionName("twice")
            .declareParameters(
                new SqlOutParameter("result", Types.INTEGER), new SqlParameter("n", Types.INTEGER));

    assertThat(pay.executeObject(BigDecimal.class, Map.of("who", 1, "amount", 30)))
        .isEqualByComparingTo("70");
    assertThat(twice.executeFunction(Integer.class, 21)).isEqualTo(42);
  }
}
