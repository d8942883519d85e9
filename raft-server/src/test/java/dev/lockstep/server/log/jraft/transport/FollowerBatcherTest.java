package dev.lockstep.server.log.jraft.transport;

import static dev.lockstep.server.log.jraft.transport.FollowerBatcher.ENTRIES_MIN;
import static dev.lockstep.server.log.jraft.transport.FollowerBatcher.GATHER_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.Collections;
import org.junit.jupiter.api.Test;

final class FollowerBatcherTest {
  private static final long COMMITTED = 100;

  private long now = Long.MAX_VALUE - 5;
  private final FollowerBatcher spare = new FollowerBatcher(() -> now);

  @Test
  void entriesGatherForAMemberThatOthersHaveCommittedWithout() {
    assertThat(delay("b", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isEqualTo(GATHER_NANOS);
    now += 10;
    assertThat(delay("b", COMMITTED + ENTRIES_MIN, 1, COMMITTED - 1)).isEqualTo(GATHER_NANOS - 10);
  }

  @Test
  void onlyOneMemberIsSpareAtATime() {
    assertThat(delay("b", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isPositive();
    assertThat(delay("c", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isZero();
    now += GATHER_NANOS;
    assertThat(delay("c", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isPositive();
    assertThat(delay("b", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isZero();
  }

  @Test
  void aMemberThatCommitsWaitForIsSpareNoLonger() {
    assertThat(delay("b", COMMITTED, ENTRIES_MIN, COMMITTED - 1)).isPositive();
    now += GATHER_NANOS;
    assertThat(delay("b", COMMITTED + 50, ENTRIES_MIN, COMMITTED)).isZero();
  }

  @Test
  void nothingWaitsWithoutLoad() {
    assertThat(delay("b", COMMITTED, ENTRIES_MIN - 1, COMMITTED - 1)).isZero();
  }

  @Test
  void aMemberThatCatchesUpDoesNotWait() {
    assertThat(delay("b", 10, 50, 5)).isZero();
  }

  private long delay(String member, long before, int entries, long acknowledged) {
    EntryMeta entry = EntryMeta.newBuilder().setTerm(1).setType(EntryType.ENTRY_TYPE_DATA).build();
    AppendEntriesRequest request =
        AppendEntriesRequest.newBuilder()
            .setGroupId("group")
            .setServerId("a")
            .setPeerId(member)
            .setTerm(1)
            .setPrevLogTerm(1)
            .setPrevLogIndex(before)
            .setCommittedIndex(COMMITTED)
            .addAllEntries(Collections.nCopies(entries, entry))
            .build();
    return spare.delayNanos(request, index -> acknowledged < index);
  }
}
