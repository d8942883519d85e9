package dev.lockstep.testkit.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.any;
import static org.jooq.impl.DSL.arrayAgg;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.table;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JooqPostgresTypesIT {
  private static final Table<Record> POST = table(name("post"));
  private static final Field<Long> ID = field(name("id"), SQLDataType.BIGINT);
  private static final Field<String[]> TAGS = field(name("tags"), SQLDataType.CLOB.array());
  private static final Field<JSONB> SETTINGS = field(name("settings"), SQLDataType.JSONB);
  private static final Field<byte[]> IMAGE = field(name("image"), SQLDataType.BLOB);

  @Test
  void valuesAreStoredAndFound(@TempDir Path directory) throws Exception {
    String[] tags = {"a \"b\"", null};
    JSONB settings = JSONB.valueOf("{\"a\": 1}");
    byte[] image = {0, -1};
    try (LocalCluster node = LocalCluster.start(directory, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl())) {
      DSLContext jooq = DSL.using(connection, SQLDialect.POSTGRES);
      jooq.execute("CREATE TABLE post (id BIGINT, tags TEXT ARRAY, settings JSONB, image BYTEA)");
      jooq.insertInto(POST, ID, TAGS, SETTINGS, IMAGE).values(1L, tags, settings, image).execute();

      assertThat(
              jooq.select(TAGS, SETTINGS, IMAGE)
                  .from(POST)
                  .where(ID.eq(any(1L, 2L)))
                  .fetchSingleArray())
          .containsExactly(tags, settings, image);
      assertThat(jooq.select(arrayAgg(ID)).from(POST).fetchSingle().value1()).containsExactly(1L);
    }
  }
}
