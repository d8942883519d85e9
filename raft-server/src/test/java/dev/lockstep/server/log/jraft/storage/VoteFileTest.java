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
import dev.lockstep.server.log.jraft.ListMachine;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.nio.file.Files;
import java.nio.file.Path;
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

  @BeforeEach
  void open() throws Exception {
    EngineSettings.apply();
    EngineStorage storage =
        new EngineStorage(new LogCluster(root, 1).options("n0"), new ListMachine());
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
    log.shutdown();
  }

  @Test
  void memberThatStandsVotesForItself() {
    assertThat(votes.setTermAndVotedFor(5, SELF)).isTrue();

    assertThat(votes.getTerm()).isEqualTo(5);
    assertThat(votes.getVotedFor()).isEqualTo(SELF);
  }

  /** Else a member alone takes itself for elected, finds that it does not stand, and fails. */
  @Test
  void voteThatComesWhenTheTimeForTheElectionIsOverDoesNotCount() throws Exception {
    state = State.STATE_FOLLOWER;

    assertThat(votes.setTermAndVotedFor(5, SELF)).isFalse();

    assertThat(votes.getTerm()).isEqualTo(5);
    assertThat(Files.readString(root.resolve("meta").resolve(VoteFile.NAME))).contains("\n5\n");
    assertThat(votes.setTermAndVotedFor(6, PeerId.emptyPeer())).isTrue();
    assertThat(votes.setVotedFor(OTHER)).isTrue();
  }

  /** The engine may ask for the next vote before it has heard that the member stops. */
  @Test
  void nothingCountsAfterAVoteThatCouldNotBeStored() throws Exception {
    assertThat(votes.setTermAndVotedFor(5, SELF)).isTrue();
    // Nothing can be written there.
    Path unfinished = Files.createDirectory(root.resolve("meta").resolve(VoteFile.NAME + ".new"));

    assertThat(votes.setTerm(6)).isFalse();

    Files.delete(unfinished);
    assertThat(votes.setVotedFor(OTHER)).isFalse();
    assertThat(votes.getVotedFor()).isEqualTo(SELF);
    assertThat(Files.readString(root.resolve("meta").resolve(VoteFile.NAME)))
        .contains("\n5\n" + SELF + "\n");
  }
}
