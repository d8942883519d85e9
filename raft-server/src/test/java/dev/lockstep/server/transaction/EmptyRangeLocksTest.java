package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The locks of a write that searches a range and changes nothing. */
final class EmptyRangeLocksTest extends TransactionFixture {
  @BeforeEach
  void createTable() {
    given(
        "CREATE TABLE post(id INTEGER PRIMARY KEY, version INTEGER)",
        "CREATE TABLE tag(id INTEGER PRIMARY KEY, post INTEGER, hidden INTEGER)",
        "CREATE INDEX tag_post ON tag(post)");
  }

  private static String insert(int post) {
    return "INSERT INTO tag(post, hidden) VALUES (" + post + ", 0)";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM tag WHERE post = %d",
        "UPDATE tag SET hidden = 1 WHERE post = %d AND NOT hidden"
      })
  void replacementsThatFirstUpdateTheParentAllCommit(String removal) throws Exception {
    Random random = new Random(1);
    for (int post = 0; post < 40; post++) {
      Crowd crowd = new Crowd(cluster, random);
      given("INSERT INTO post VALUES (" + post + ", 0)");
      String lockParent = "UPDATE post SET version = version + 1 WHERE id = " + post;
      List<String> steps = List.of(lockParent, removal.formatted(post), insert(post));
      sessions.forEach(session -> crowd.add(session, steps));
      assertThat(crowd.run()).as("lost for post %d", post).isZero();
    }

    assertThat(cluster.counter("lostAtCommit")).isZero();
    assertThat(cluster.leader.query("SELECT count(*) FROM tag WHERE NOT hidden"))
        .containsExactly("40");
    cluster.assertEqual();
  }

  @Test
  void purgesThatFindNothingRunSideBySide() throws Exception {
    String purge = "DELETE FROM tag WHERE post = 1 AND hidden";
    commit(begin(alice, purge, insert(1)));
    begin(alice, purge);

    assertThat(begin(bob).send(purge).waits()).isFalse();
  }
}
