package dev.lockstep.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ArgumentCastsTest {
  @Test
  void theEscapedOperatorIsNoParameter() {
    List<Class<?>> classes = List.of(String.class, Integer.class);

    assertThat(ArgumentCasts.in("SELECT doc ?? ?, f(doc ??| keys, ?) FROM t", classes::get))
        .isEqualTo("SELECT doc ?? ?, f(doc ??| keys,  CAST(? AS INTEGER)) FROM t");
  }
}
