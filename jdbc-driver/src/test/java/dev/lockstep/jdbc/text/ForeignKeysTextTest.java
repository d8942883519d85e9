package dev.lockstep.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ForeignKeysTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRAGMA foreign_keys = OFF",
        "pragma foreign_keys=0;",
        "PRAGMA main.foreign_keys(no) ;;",
        "-- off\n PRAGMA \"foreign_keys\" = 'false'",
      })
  void theSettingAloneIsRead(String sql) {
    assertThat(ForeignKeysText.of(sql))
        .isEqualTo(new ForeignKeysText(List.of(false), "", List.of()));
  }

  @Test
  void theStatementsOfAScriptStandBetweenItsSettings() {
    String sql =
        "PRAGMA foreign_keys=OFF;\nCREATE TRIGGER t AFTER INSERT ON a BEGIN DELETE FROM b; END;\n"
            + "DROP TABLE a;\nPRAGMA foreign_keys=ON;\n";
    assertThat(ForeignKeysText.of(sql))
        .isEqualTo(
            new ForeignKeysText(
                List.of(false),
                "CREATE TRIGGER t AFTER INSERT ON a BEGIN DELETE FROM b; END;\nDROP TABLE a",
                List.of(true)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "SELECT 'PRAGMA foreign_keys=OFF'",
        "PRAGMA foreign_keys",
        "PRAGMA foreign_keys = maybe",
        "PRAGMA foreign_key_list(a)",
        "PRAGMA defer_foreign_keys = ON",
        "DELETE FROM a; PRAGMA foreign_keys=OFF; DELETE FROM b",
      })
  void anythingElseIsLeftToTheNodes(String sql) {
    assertThat(ForeignKeysText.of(sql)).isNull();
  }

  @Test
  void theQuestionIsKnown() {
    assertThat(ForeignKeysText.isQuery("PRAGMA foreign_keys;")).isTrue();
    assertThat(ForeignKeysText.isQuery("PRAGMA main.foreign_keys")).isTrue();
    assertThat(ForeignKeysText.isQuery("PRAGMA foreign_keys=1")).isFalse();
    assertThat(ForeignKeysText.isQuery("SELECT foreign_keys")).isFalse();
  }
}
