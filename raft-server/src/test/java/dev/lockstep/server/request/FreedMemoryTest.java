package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class FreedMemoryTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void hotSpotKnowsTheCommand() {
    assumeTrue(System.getProperty("java.vm.name").contains("Server VM"));

    assertThat(FreedMemory.giveBack()).isTrue();
  }
}
