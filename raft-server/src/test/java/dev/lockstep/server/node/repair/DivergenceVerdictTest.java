package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.repair.DivergenceVerdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is right at a checkpoint. */
final class DivergenceVerdictTest {
  @Test
  void majorityIsRightWhoeverLeads() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "b")).kind()).isEqualTo(Kind.DIVERGED);
    assertThat(of(3, Map.of("n1", "a", "n2", "a", "n3", "b")).kind()).isEqualTo(Kind.ALIKE);
    assertThat(of(3, Map.of("n1", "a", "n2", "a")).kind()).isEqualTo(Kind.ALIKE);
  }

  @Test
  void oneOtherOpinionOfThreeIsNotEnough() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b")).kind()).isEqualTo(Kind.OPEN);
    assertThat(of(3, Map.of("n1", "a")).kind()).isEqualTo(Kind.OPEN);
  }

  @Test
  void withoutAMajorityNobodyIsRight() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "c")).kind()).isEqualTo(Kind.NO_MAJORITY);
    assertThat(of(2, Map.of("n1", "a", "n2", "b")).kind()).isEqualTo(Kind.NO_MAJORITY);
    assertThat(of(4, Map.of("n1", "a", "n2", "a", "n3", "b", "n4", "b")).kind())
        .isEqualTo(Kind.NO_MAJORITY);
  }

  @Test
  void halfIsNoMajority() {
    assertThat(of(4, Map.of("n1", "a", "n2", "b", "n3", "b")).kind()).isEqualTo(Kind.OPEN);
    assertThat(of(5, Map.of("n1", "a", "n2", "b", "n3", "b", "n4", "b")).kind())
        .isEqualTo(Kind.DIVERGED);
  }

  @Test
  void reasonNamesTheDigestsAndWhoHasThem() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "b")).reason())
        .isEqualTo(
            "this replica has diverged: its digests at index 7 are a, those of n2, n3 are b");
  }

  @Test
  void unconfirmedCopySharesTheVoteOfItsDonor() {
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "b", "n3", "b"))).isEqualTo(Kind.NO_MAJORITY);
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "b", "n3", "a"))).isEqualTo(Kind.ALIKE);
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "a", "n3", "a"))).isEqualTo(Kind.ALIKE);
  }

  private static Kind withCopyOfN2(Map<String, String> heard) {
    return DivergenceVerdict.of(7, "n1", heard, id -> id.equals("n3") ? "n2" : id, 3).kind();
  }

  private static DivergenceVerdict of(int members, Map<String, String> heard) {
    return DivergenceVerdict.of(7, "n1", heard, member -> member, members);
  }

  @Test
  void upgradedMembersDoNotOverruleTheOneThatAnswered(@TempDir Path directory) throws IOException {
    Map<String, String> origins = new HashMap<>();
    for (String id : List.of("n1", "n2", "n3")) {
      StateOrigin origin =
          new StateOrigin(Files.createDirectory(directory.resolve(id)).resolve("origin"), id);
      origin.runsWith("3.54.1");
      origin.runsWith(id.equals("n1") ? "3.54.1" : "3.55.0");
      origins.put(id, origin.read());
    }

    assertThat(
            DivergenceVerdict.of(7, "n1", Map.of("n1", "a", "n2", "b", "n3", "b"), origins::get, 3)
                .kind())
        .isEqualTo(Kind.NO_MAJORITY);
    assertThat(
            DivergenceVerdict.of(7, "n3", Map.of("n1", "a", "n2", "a", "n3", "b"), origins::get, 3)
                .kind())
        .isEqualTo(Kind.DIVERGED);
  }
}
