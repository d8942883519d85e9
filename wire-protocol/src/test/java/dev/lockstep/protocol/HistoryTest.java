package dev.lockstep.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryTest {
  private static final String DERIVED = UUID.nameUUIDFromBytes("shop".getBytes(UTF_8)).toString();
  private static final History FIRST = History.founded("a", 1);

  @Test
  void twoFoundingsFromOneMemberListDifferOnceTheyHaveIds() {
    History unrecorded = History.of(DERIVED);
    History one = unrecorded.completed("one", 1);

    assertThat(one.clusterId()).isEqualTo(DERIVED);
    assertThat(one.mayBe(unrecorded)).isTrue();
    assertThat(one.mayBe(unrecorded.completed("two", 2))).isFalse();
  }

  @Test
  void recoveriesReplaceAllTheirAncestors() {
    History third = FIRST.recovered("b", 2).recovered("c", 3);

    assertThat(third.replaces(FIRST)).isTrue();
    assertThat(FIRST.replaces(third)).isFalse();
  }

  @Test
  void rehearsalReplacesNothing() {
    History second = FIRST.recovered("b", 2);
    History rehearsal = second.restored("c", 3, 9, false);

    assertThat(List.of(FIRST, second))
        .allMatch(rehearsal::descendsFrom)
        .noneMatch(rehearsal::replaces);
  }

  @Test
  void historyThatTakesItsOwnSuccessorsDataDoesNotRetireItself() {
    History setBack = FIRST.withAncestor(FIRST.restored("b", 2, 9, true), 12, true);

    assertThat(setBack.replaces(setBack)).isFalse();
    assertThat(setBack.ancestors()).extracting(History.Ancestor::id).containsExactly("b");
  }

  @Test
  void clusterThatReplacesOneWithTheSameMemberListDoesNotRetireItsNewMembers() {
    History joiner = History.of(DERIVED);
    History lost = joiner.completed("one", 1);

    History refounded = joiner.completed("two", 2).withAncestor(lost, 9, true);

    assertThat(refounded.replaces(lost)).isTrue();
    assertThat(refounded.replaces(joiner)).isFalse();
  }

  @Test
  void textIsFixed() {
    History history = FIRST.restored("b", 2, 9, false).recovered("c", 3).branchedAt(12);

    assertThat(history.text()).isEqualTo("c,c,recovered,3 b,b,replaced,12 a,a,copied,9");
    assertThat(History.parse(history.text())).isEqualTo(history);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a,a,born,1", "a,a,founded,x", "a,a,founded,1 b,b,gone,1"})
  void otherTextsAreRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> History.parse(text));
  }

  @Test
  void longestHistoryFitsIntoAMessage() {
    History history = FIRST;
    for (int i = 0; i < 100; i++) {
      history =
          history.restored(UUID.randomUUID().toString(), Long.MAX_VALUE, Long.MAX_VALUE, true);
    }
    WireWriter out = new WireWriter();
    history.encode(out);

    assertThat(History.decode(new WireReader(out.toByteArray()))).isEqualTo(history);
  }

  @Test
  void messagesEndWithTheHistory() {
    for (Message message :
        List.of(
            new AdminResponse.Members("shop", "a", "shop", 1, "", false, List.of(), FIRST),
            new ServerMessage.Welcome(
                6, "n1", "a", "", "", 1, 1, Topology.UNKNOWN, "", false, FIRST),
            new ServerMessage.Welcome(
                6, "n1", "a", "", "", 1, 1, Topology.UNKNOWN, "", true, FIRST))) {
      byte[] content = ExampleMessages.content(1, message);

      assertThat(new String(content, UTF_8)).endsWith("\15a,a,founded,1");
      assertThat(ExampleMessages.decode(message.type(), content).message()).isEqualTo(message);
    }
  }
}
