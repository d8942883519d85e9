package dev.lockstep.jdbc.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Types;
import org.junit.jupiter.api.Test;

/** The driver describes a type that it has never heard of as pgjdbc does. */
final class NewerTypesTest {
  /** By SQLite's rules, this name would be that of an integer. */
  private static final String STORED = "LOCKSTEP_TEXT_TYPE_I_x4E_T8MULTIRANGE";

  @Test
  void resultIsAnObject() {
    PostgresType type = PostgresType.ofResult(StandardTypes.of(STORED));

    assertThat(type.name()).isEqualTo("int8multirange");
    assertThat(type.jdbcType()).isEqualTo(Types.OTHER);
    assertThat(type.className()).isEqualTo("org.postgresql.util.PGobject");
  }

  @Test
  void catalogDescribesItLikeAResult() {
    String array = "LOCKSTEP_TEXT_ARRAY_" + STORED.replace("_x", "_x5F_x");

    assertThat(PostgresTypeInfo.builtIn("int8multirange", ""))
        .isEqualTo(PostgresType.ofResult(StandardTypes.of(STORED)));
    assertThat(PostgresTypeInfo.builtIn("_int8multirange", ""))
        .isEqualTo(PostgresType.ofResult(StandardTypes.of(array)))
        .extracting(PostgresType::name)
        .isEqualTo("_int8multirange");
  }
}
