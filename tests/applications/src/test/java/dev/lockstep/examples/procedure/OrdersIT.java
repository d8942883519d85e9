package dev.lockstep.examples.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
final class OrdersIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  @Test
  void refusedOrderTakesNothingFromTheStock() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    Orders.run(LOCKSTEP.jdbcUrl(), new PrintStream(output, true, StandardCharsets.UTF_8));

    assertThat(output.toString(StandardCharsets.UTF_8))
        .contains(
            "Ann pays 34.49 for order 1",
            "Bob is refused: product 2 is sold out",
            "Left of product 1: 9");
  }
}
