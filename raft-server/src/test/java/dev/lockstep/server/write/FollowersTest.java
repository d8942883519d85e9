package dev.lockstep.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whether a majority has applied what this node, n1, has. */
final class FollowersTest {
  private final Map<String, PeerStatus> statuses = new HashMap<>();

  private boolean haveApplied(Role... roles) {
    List<ClusterMember> members = new ArrayList<>();
    for (Role role : roles) {
      members.add(new ClusterMember("n" + (members.size() + 1), "h", 1, 2, role, ""));
    }
    return new Followers(() -> members, new Statuses()).haveApplied(10);
  }

  private void applied(String node, long index) {
    statuses.put(node, PeerStatus.parse(Map.of("applied.index", String.valueOf(index))));
  }

  @Test
  void oneOfTwoFollowersIsEnough() {
    applied("n2", 9);
    applied("n3", 9);
    assertThat(haveApplied(Role.VOTER, Role.VOTER, Role.VOTER)).isFalse();

    applied("n3", 10);
    assertThat(haveApplied(Role.VOTER, Role.VOTER, Role.VOTER)).isTrue();
  }

  @Test
  void whoDoesNotAnswerOrVoteDoesNotCount() {
    applied("n3", 10);
    assertThat(haveApplied(Role.VOTER, Role.VOTER, Role.LEARNER)).isFalse();
    assertThat(haveApplied(Role.VOTER, Role.LEARNER, Role.LEARNER)).isTrue();
    assertThat(haveApplied(Role.VOTER)).isTrue();
  }

  private final class Statuses implements NodeStatuses {
    @Override
    public Map<String, PeerStatus> ask() {
      return statuses;
    }

    @Override
    public Map<String, List<OpenConnection>> connections() {
      throw new AssertionError("nobody asks for connections");
    }

    @Override
    public boolean end(String node, long connection, boolean whole) {
      throw new AssertionError("nobody ends a connection");
    }
  }
}
