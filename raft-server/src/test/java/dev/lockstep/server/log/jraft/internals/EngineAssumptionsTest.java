package dev.lockstep.server.log.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fails if a version of SOFAJRaft no longer has the private details that this package uses. */
final class EngineAssumptionsTest {
  @Test
  void privateFieldsExist() {
    assertThatCode(EngineFields::findAll).doesNotThrowAnyException();
  }

  @Test
  void missingFieldIsNamed() {
    assertThatThrownBy(() -> EngineFields.find(NodeImpl.class, "gone", Object.class))
        .isInstanceOf(LinkageError.class)
        .hasMessageContaining("gone");
  }

  @Test
  void logManagerSubmitsOnlyTasksThatDoNotBlock() {
    assertThat(methodsUsing(LogManagerImpl.class, "runInThread"))
        .as("GroupThreads runs these tasks on an event loop")
        .containsExactlyInAnyOrder("notifyOnNewLog", "wakeupAllWaiter", "stopDiskThread");
  }

  @Test
  void replicatorAsksForItsWindowBeforeEachRequestAndAfterEachAnswer() {
    assertThat(methodsUsing(Replicator.class, "getMaxReplicatorInflightMsgs"))
        .as("SendWindow answers these callers")
        .containsExactlyInAnyOrder("getNextSendIndex", "onRpcReturned");
  }

  @Test
  void entryExposesItsDataOnlyThroughKnownMethods() {
    assertThat(methodsUsing(LogEntry.class, "data"))
        .as("LazyEntry must override each method that gives the data away")
        .containsExactlyInAnyOrder(
            "getData",
            "sliceData",
            "getReadOnlyData",
            "estimatedSize",
            "checksum",
            "<init>",
            "setData",
            "toString",
            "hashCode",
            "equals");
  }

  private static List<String> methodsUsing(Class<?> engineClass, String member) {
    return new ClassFileImporter()
        .importClass(engineClass).getAccessesFromSelf().stream()
            .filter(access -> access.getTarget().getName().equals(member))
            .map(access -> access.getOrigin().getName())
            .distinct()
            .toList();
  }
}
