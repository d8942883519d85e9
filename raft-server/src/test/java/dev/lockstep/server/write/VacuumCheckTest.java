package dev.lockstep.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.disk.VacuumRoom;
import dev.lockstep.server.request.PeerStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whether n1, which has room, and n2 may compact a database of 100 MiB. */
final class VacuumCheckTest {
  private static final long MIB = 1 << 20;

  private static Failure refusal(Map<String, String> second) {
    Map<String, PeerStatus> statuses = new HashMap<>();
    statuses.put("n1", PeerStatus.parse(Map.of("node", "n1", VacuumRoom.KEY, mib(100))));
    if (!second.isEmpty()) {
      statuses.put("n2", PeerStatus.parse(second));
    }
    return VacuumCheck.refusal(List.of("n1", "n2"), statuses, 100 * MIB);
  }

  private static String mib(long count) {
    return String.valueOf(count * MIB);
  }

  @Test
  void allMembersMustServe() {
    assertThat(refusal(Map.of()).sqlState()).isEqualTo("55000");
    assertThat(refusal(Map.of()).message()).contains("n2 does not answer");
    assertThat(refusal(Map.of("node", "other", VacuumRoom.KEY, mib(100))).message())
        .contains("n2 does not answer");
    assertThat(refusal(Map.of("node", "n2", VacuumRoom.KEY, mib(100), "fault", "I/O")).message())
        .contains("n2 is out of service");
  }

  @Test
  void allMembersMustHaveRoom() {
    assertThat(refusal(Map.of("node", "n2", VacuumRoom.KEY, mib(100)))).isNull();

    Failure refusal = refusal(Map.of("node", "n2", VacuumRoom.KEY, mib(99)));
    assertThat(refusal.sqlState()).isEqualTo("53100");
    assertThat(refusal.message()).contains("holds 100 MiB, but n2 has room to compact only 99 MiB");
  }
}
