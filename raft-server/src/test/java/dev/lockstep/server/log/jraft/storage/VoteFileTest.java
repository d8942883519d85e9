package dev.lockstep.server.log.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.log.ForwardingStateMachine;
import dev.lockstep.server.log.jraft.ListMachine;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VoteFileTest {
  private static final PeerId SELF = new PeerId("127.0.0.1", 7410);
  private static final PeerId OTHER = new PeerId("127.0.0.1", 7411);

  @TempDir Path root;
  private State state = State.STATE_CANDIDATE;
  private LogStorage log;
  private RaftMetaStorage votes;
  private EngineStorage storage;
  private final DiskWatch disk = DiskWatch.none();

  @BeforeEach
  void open() throws Exception {
    EngineSettings.apply();
    storage =
        new EngineStorage(
            new LogCluster(root, 1).options("n0"),
            new ForwardingStateMachine(new ListMachine()) {
              @Override
              public CopyDisks disks() {
                return CopyDisks.of(disk);
              }
            });
    log = storage.createLogStorage(root.resolve("log").toString(), new RaftOptions());
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("shop");
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(log.init(options)).isTrue();
    votes = openedIn(storage);
  }

  private RaftMetaStorage openedIn(EngineStorage storage) {
    RaftMetaStorageOptions options = new RaftMetaStorageOptions();
    options.setNode(
        new NodeImpl("shop", SELF) {
          @Override
          public State getNodeState() {
            return state;
          }
        });
    RaftMetaStorage opened =
        storage.createRaftMetaStorage(root.resolve("meta").toString(), new RaftOptions());
    assertThat(opened.init(options)).isTrue();
    return opened;
  }

  @AfterEach
  void close() {
    storage.close();
  }

  private Path file() {
    return root.resolve("meta").resolve(VoteFile.NAME);
  }

  @Test
  void memberThatStandsVotesForItself() {
    assertThat(votes.setTermAndVotedFor(5, SELF)).isTrue();

    assertThat(votes.getTerm()).isEqualTo(5);
    assertThat(votes.getVotedFor()).isEqualTo(SELF);
  }

  /**
   * Otherwise a sole member considers itself elected, finds that it is no longer a candidate, and
   * fails.
   */
  @Test
  void voteThatComesWhenTheTimeForTheElectionIsOverDoesNotCount() throws Exception {
    state = State.STATE_FOLLOWER;

    assertThat(votes.setTermAndVotedFor(5, SELF)).isFalse();

    assertThat(votes.getTerm()).isEqualTo(5);
    assertThat(Files.readString(file())).contains("05\n");
    assertThat(votes.setTermAndVotedFor(6, PeerId.emptyPeer())).isTrue();
    assertThat(votes.setVotedFor(OTHER)).isTrue();
  }

  /** The engine may ask for the next vote before it has heard that the member stops. */
  @Test
  void nothingCountsAfterAVoteThatCouldNotBeStored() throws Exception {
    assertThat(votes.setTermAndVotedFor(5, SELF)).isTrue();
    disk.simulate(() -> {
      throw new IOException("Input/output error");
    });
    assertThat(votes.setTerm(6)).isFalse();
    disk.simulate(() -> {});

    assertThat(votes.setVotedFor(OTHER)).isFalse();
    assertThat(votes.getVotedFor()).isEqualTo(SELF);
    assertThat(Files.readString(file())).doesNotContain(OTHER.toString());
    assertThat(log.reset(7)).as("the log takes a change").isFalse();
  }

  @Test
  void voteIsWrittenAgainBeforeAnOpeningTrustsIt() throws Exception {
    votes.setTermAndVotedFor(5, OTHER);
    Files.setLastModifiedTime(file(), FileTime.fromMillis(0));
    AtomicInteger syncs = new AtomicInteger();
    disk.simulate(syncs::incrementAndGet);

    assertThat(openedIn(storage).getVotedFor()).isEqualTo(OTHER);

    assertThat(Files.getLastModifiedTime(file()).toMillis()).isPositive();
    assertThat(syncs).hasPositiveValue();
  }

  @Test
  void voteNeedsNoNewFileOnceAFileOfAnEarlierVersionIsOpen() throws Exception {
    Files.writeString(file(), "lockstep-vote 1\n5\n127.0.0.1:7411\n674eec2e\n");
    votes = openedIn(storage);
    assertThat(votes.getTerm()).isEqualTo(5);
    // A directory in its place makes it impossible to create the new file.
    Files.createDirectory(file().resolveSibling(VoteFile.NAME + ".new"));

    assertThat(votes.setTermAndVotedFor(10, PeerId.emptyPeer())).isTrue();
    assertThat(votes.setVotedFor(SELF)).isTrue();

    assertThat(openedIn(storage).getTerm()).isEqualTo(10);
    assertThat(Files.readString(file())).matches("lockstep-vote 1\n0+10\n" + SELF + "\n\\w{8}\n");
  }

  @Test
  void voteFailsWithoutWaitingForAHungDisk() {
    CountDownLatch mended = new CountDownLatch(1);
    disk.simulate(() -> {
      disk.advance(DiskWatch.HUNG_MILLIS);
      Uninterruptibles.awaitUninterruptibly(mended);
    });

    try {
      assertThat(votes.setTerm(6)).isFalse();
    } finally {
      mended.countDown();
    }
  }
}
