package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.SQLException;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** In some locales, Java formats a number with digits that SQLite cannot read. */
@Isolated
final class NodeLocaleIT {
  @RegisterExtension static final LockstepExtension NODE = LockstepExtension.oneNode();

  @Test
  void generatedSqlHasAsciiDigits() throws SQLException {
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("fa"));
    try (TypedSession session = TypedSession.open(NODE.jdbcUrl())) {
      session.run("CREATE TABLE stay (price NUMERIC(38,2), nights INT4RANGE)");
      session.run("INSERT INTO stay VALUES (2.50, '[1,3)')");
      session.run("ALTER TABLE stay ADD EXCLUDE USING gist (nights WITH &&)");
      session.run("CREATE SEQUENCE prices START 4");
      session.run("INSERT INTO stay VALUES (nextval('prices'), '[3,5)')");

      assertThat(session.run("SELECT price::text, (price * price)::text FROM stay ORDER BY price"))
          .containsExactly("2.50 6.2500", "4.00 16.0000");
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
