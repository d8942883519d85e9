package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ValueFunctionsTest {
  @Test
  void tableWithTheNameOfAFunctionIsNoCall() {
    assertThat(ValueFunctions.areCalledBy("INSERT INTO regexp (a) VALUES ('b')")).isFalse();
    assertThat(ValueFunctions.areCalledBy("DELETE FROM t WHERE a REGEXP 'b'")).isTrue();
  }
}
