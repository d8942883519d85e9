package dev.lockstep.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An added database has the standard mode too, and loses its types and routines between tests. */
class StandardModeExtensionIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP =
      LockstepExtension.oneNode()
          .inStandardMode()
          .withDatabase("billing", StandardModeExtensionIT::createSchema);

  private static void createSchema(DataSource dataSource) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TYPE stage AS ENUM ('open', 'paid')");
      statement.execute("CREATE SEQUENCE numbers");
      statement.execute("CREATE TABLE invoice (id SERIAL PRIMARY KEY, stage stage)");
      statement.execute(
          "CREATE PROCEDURE bill(s stage) LANGUAGE sql AS $$ INSERT INTO invoice (stage) VALUES (s)"
              + " $$");
      statement.execute(
          "CREATE FUNCTION pay() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.stage := 'paid';"
              + " RETURN NEW; END $$");
      statement.execute(
          "CREATE TRIGGER paying BEFORE UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION pay()");
    }
  }

  @RepeatedTest(2)
  void eachTestGetsANewSchema() throws SQLException {
    try (Connection connection = LOCKSTEP.dataSourceOf("billing").getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CALL bill('open')");
      assertThat(statement.executeUpdate("UPDATE invoice SET stage = 'open'")).isOne();
    }
  }
}
