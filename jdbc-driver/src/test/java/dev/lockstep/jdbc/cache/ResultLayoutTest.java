package dev.lockstep.jdbc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Column;
import java.sql.Types;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ResultLayoutTest {
  @Test
  void cachedLayoutFollowsChangedTypesLabelsAndCounts() {
    assertThat(layout("INT", "a").type(0).jdbcType()).isEqualTo(Types.INTEGER);
    assertThat(layout("DATE", "a").type(0).jdbcType()).isEqualTo(Types.DATE);
    assertThat(layout("DATE", "a", "b").find("B")).isEqualTo(2);
    assertThat(layout("DATE", "b", "a").find("B")).isEqualTo(1);
    assertThat(layout("DATE", "b").find("a")).isZero();
  }

  @Test
  void firstColumnWinsInEverySpelling() {
    ResultLayout layout = layout("INT", "id", "Größe", "größe");
    for (String label : List.of("Größe", "größe", "GRÖßE", "gRöße", "grÖße", "größE", "GRÖßE")) {
      assertThat(layout.find(label)).as(label).isEqualTo(2);
    }
  }

  private static ResultLayout layout(String type, String... labels) {
    return ResultLayout.cached(
        "SELECT * FROM t",
        Stream.of(labels).map(label -> new Column(label, "t", type)).toList(),
        false);
  }
}
