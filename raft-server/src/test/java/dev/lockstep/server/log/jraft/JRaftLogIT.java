package dev.lockstep.server.log.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.ThreadId;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.LogStatus.Role;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import dev.lockstep.server.log.jraft.snapshot.ServedSnapshot;
import dev.lockstep.server.log.jraft.transport.MemberOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
@Tag("slow")
final class JRaftLogIT {
  private static final Duration FAILOVER = Duration.ofSeconds(8);

  /** Several election timeouts. */
  private static final Duration FORGETFUL_ELECTION = Duration.ofSeconds(4);

  @TempDir Path root;
  private LogCluster cluster;

  @AfterEach
  void closeAll() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void allMembersApplyTheSameCommandsInTheSameOrder() throws Exception {
    cluster = new LogCluster(root, 3).startAll();

    List<WaitingProposal> written = cluster.write("a", 500);

    assertThat(cluster.leader().machine().commands())
        .containsExactlyElementsOf(written.stream().map(WaitingProposal::text).toList());
    cluster.awaitSameState();
    assertThat(written).allMatch(proposal -> proposal.ends() == 1);
  }

  @Test
  void followerRefusesProposals() throws Exception {
    cluster = new LogCluster(root, 3).startAll();

    WaitingProposal refused = cluster.follower().propose("x");

    assertThat(refused.failure().kind()).isEqualTo(Kind.NOT_LEADER);
    assertThat(refused.ends()).isEqualTo(1);
  }

  @Test
  void proposalOfAnEarlierTermIsRefused() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running leader = cluster.leader();

    WaitingProposal refused = new WaitingProposal("x");
    leader.log().propose(leader.log().status().term() - 1, refused);

    assertThat(refused.failure().kind()).isEqualTo(Kind.NOT_LEADER);
  }

  @Test
  void whatTheEngineItselfRefusesIsKnownNotToBeInTheLog() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running follower = cluster.follower();
    Running leader = cluster.leader();
    long term = leader.log().status().term();

    WaitingProposal notLeader = new WaitingProposal("x");
    follower.log().append(term, notLeader);
    WaitingProposal earlierTerm = new WaitingProposal("y");
    leader.log().append(term - 1, earlierTerm);

    await().atMost(LogCluster.PATIENCE).until(() -> notLeader.ends() + earlierTerm.ends() == 2);
    assertThat(notLeader.failure().kind()).isEqualTo(Kind.NOT_LEADER);
    assertThat(earlierTerm.failure().kind()).isEqualTo(Kind.NOT_LEADER);
  }

  @Test
  void followerKnowsTheIndexOfAWriteThatWasAcknowledged() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running follower = cluster.follower();

    long written = cluster.write("a", 10).get(9).index();

    assertThat(readIndex(follower).join()).isGreaterThanOrEqualTo(written);
    assertThat(readIndex(cluster.leader()).join()).isGreaterThanOrEqualTo(written);
  }

  @Test
  void nobodyWaitsForTheElectionTimeoutWhenTheLeaderIsGone() throws Exception {
    int never = 60_000;
    cluster =
        new LogCluster(root, 3)
            .electionTimeout("n1", never)
            .electionTimeout("n2", never)
            .startAll();
    Running leader = cluster.leader();
    assertThat(leader.id()).isEqualTo("n0");
    cluster.write("before", 10);
    cluster.follower();

    cluster.kill(leader);
    cluster.write("after", 10);

    cluster.awaitSameState();
    assertThat(cluster.leader().machine().commands()).hasSize(20);
  }

  @Test
  void connectionsOfOthersDeposeNoLeader() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("before", 1);
    Running leader = cluster.leader();
    long term = leader.log().status().term();

    for (LogOptions.Member member : cluster.options("n0").members()) {
      for (int i = 0; i < 5; i++) {
        new Socket(member.host(), member.port()).close();
      }
    }
    cluster.stop(cluster.follower());
    cluster.write("after", 10);

    assertThat(leader.log().status().term()).isEqualTo(term);
    assertThat(leader.leads()).isTrue();
  }

  @Test
  void restartedFollowerCatchesUp() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("before", 20);
    Running follower = cluster.follower();

    cluster.stop(follower);
    cluster.write("meanwhile", 20);
    cluster.start(follower.id());

    cluster.awaitSameState();
    assertThat(follower.machine().stopReason()).isNull();
  }

  /** As after an error while the engine made a request: nothing is left that wakes it. */
  @Test
  void memberThatTheEngineHasForgottenIsSentEntriesAgain() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("before", 1);
    cluster.awaitSameState();
    for (ThreadId id : cluster.leader().log().replicators()) {
      Object replicator = id.lock();
      try {
        Field waiter = replicator.getClass().getDeclaredField("waitId");
        Field options = replicator.getClass().getDeclaredField("options");
        waiter.setAccessible(true);
        options.setAccessible(true);
        LogManager log = ((ReplicatorOptions) options.get(replicator)).getLogManager();
        assertThat(log.removeWaiter((long) waiter.get(replicator))).isTrue();
      } finally {
        id.unlock();
      }
    }

    cluster.write("after", 1);

    cluster.awaitSameState();
  }

  @Test
  void replayedEntriesComeInBatchesOfBoundedSize() throws Exception {
    cluster = new LogCluster(root, 1).startAll();
    cluster.write("a", 3 * CommittedBatch.ENTRIES_MAX);
    cluster.stop(cluster.leader());

    Running restarted = cluster.start("n0");

    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> restarted.machine().commands().size() == 3 * CommittedBatch.ENTRIES_MAX);
    assertThat(restarted.machine().largestBatch()).isEqualTo(CommittedBatch.ENTRIES_MAX);
  }

  @Test
  void entriesThatTheStoredStateHasAreNotReadAgain() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 500);
    cluster.awaitSameState();
    Running follower = cluster.follower();
    cluster.stop(follower);
    cluster.write("b", 10);

    cluster.start(follower.id(), follower.machine());

    cluster.awaitSameState();
    assertThat(follower.machine().commands()).hasSize(510);
    assertThat(follower.machine().givenAgain()).isOne();
  }

  @Test
  void entriesThatAreNotReadAgainCountTowardsASnapshot() throws Exception {
    cluster = new LogCluster(root, 1).snapshotLogBytes(4 << 20).startAll();
    String large = "x".repeat(100 << 10);
    cluster.write(large, 25);
    Running before = cluster.leader();
    cluster.stop(before);
    assertThat(snapshotsOf("n0")).isEmpty();

    cluster.start("n0", before.machine());
    cluster.write(large, 25);

    await().atMost(LogCluster.PATIENCE).until(() -> snapshotsOf("n0").size() == 1);
  }

  @Test
  void memberThatIsFarBehindGetsASnapshotAndKeepsOnlyTheNewest() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 50);
    Running behind = cluster.follower();
    cluster.stop(behind);
    // The engine keeps the log back to the snapshot before the last.
    for (String round : List.of("b", "c")) {
      cluster.write(round, 50);
      assertThat(snapshot(cluster.leader()).join()).isNull();
    }

    Running restarted = cluster.start(behind.id());

    cluster.awaitSameState();
    assertThat(restarted.machine().loadedSnapshots()).isEqualTo(1);
    cluster.write("d", 10);
    cluster.awaitSameState();
    assertThat(snapshot(restarted).join()).isNull();
    await().atMost(LogCluster.PATIENCE).until(() -> snapshotsOf(restarted.id()).size() == 1);
  }

  @Test
  void newMemberGetsASnapshotInsteadOfASlowEntry() throws Exception {
    cluster = new LogCluster(root, 3).snapshotLogBytes(1 << 20);
    cluster.start("n0");
    cluster.start("n1");
    Running leader = cluster.leader();
    leader.machine().workOnNextBatch(Duration.ofMillis(300));
    cluster.write("migration", 1);
    await().atMost(LogCluster.PATIENCE).until(() -> leader.log().committedCommand(1) == null);

    Running joined = cluster.start("n2");
    cluster.write("later", 1);
    cluster.awaitSameState();

    assertThat(joined.machine().loadedSnapshots()).isEqualTo(1);
    cluster.stop(leader);
    cluster.start(leader.id());
    cluster.write("after a restart", 1);
    cluster.awaitSameState();
  }

  @Test
  void logIsTrimmedByItsSizeAndItsDiskSpaceComesBack() throws Exception {
    cluster = new LogCluster(root, 1).snapshotLogBytes(4 << 20).startAll();
    String large = "x".repeat(1 << 20);

    for (int i = 0; i < 120; i++) {
      cluster.write(large, 1);
      cluster.leader().machine().forget();
    }

    // The store keeps some segments of 8 MiB for reuse.
    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> bytesBelow(cluster.directory("n0").resolve("entries")) < 80 << 20);
    assertThat(snapshotsOf("n0")).hasSize(1);
  }

  private static long bytesBelow(Path directory) throws IOException {
    long sum = 0;
    try (Stream<Path> walk = Files.walk(directory)) {
      for (Path file : walk.filter(Files::isRegularFile).toList()) {
        sum += Files.size(file);
      }
    } catch (java.io.UncheckedIOException | java.nio.file.NoSuchFileException e) {
      // A file went while it was looked at.
      return Long.MAX_VALUE;
    }
    return sum;
  }

  @Test
  void snapshotsAreTakenByNumberOfEntries() throws Exception {
    cluster = new LogCluster(root, 1).snapshotEntries(100).startAll();

    cluster.write("a", 150);

    await().atMost(LogCluster.PATIENCE).until(() -> snapshotsOf("n0").size() == 1);
    cluster.stop(cluster.leader());
    Running restarted = cluster.start("n0");
    await().atMost(LogCluster.PATIENCE).until(() -> restarted.machine().commands().size() == 150);
    assertThat(restarted.machine().loadedSnapshots()).isEqualTo(1);
  }

  @Test
  void snapshotsOfAWrongStateAreGivenToNobody() throws Exception {
    cluster = new LogCluster(root, 3).snapshotEntries(20).startAll();
    Running away = cluster.follower();
    cluster.stop(away);
    Running leader = cluster.leader();
    // The engine keeps the log back to the snapshot before the last.
    int written = 0;
    Set<Path> taken = new HashSet<>();
    while (taken.size() < 3) {
      cluster.write("a", 10);
      written += 10;
      taken.addAll(snapshotsOf(leader.id()));
    }
    leader.machine().trust(false);

    Running back = cluster.start(away.id());
    await().atMost(LogCluster.PATIENCE).until(() -> ServedSnapshot.open() > 0);
    await().atMost(LogCluster.PATIENCE).until(() -> ServedSnapshot.open() == 0);

    assertThat(back.machine().loadedSnapshots()).isZero();
    assertThat(back.machine().stopReason()).isNull();
    leader.machine().trust(true);
    cluster.awaitSameState();
    assertThat(back.machine().loadedSnapshots()).isEqualTo(1);
    assertThat(back.machine().commands()).hasSize(written);
    await().atMost(LogCluster.PATIENCE).until(() -> ServedSnapshot.open() == 0);
  }

  @Test
  void tooManyProposalsAreRefusedAndNoneIsLost() throws Exception {
    cluster = new LogCluster(root, 3).proposalsMax(64).startAll();
    Running leader = cluster.leader();
    leader.machine().pause();

    List<WaitingProposal> all = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      all.add(leader.propose("a" + i));
    }
    leader.machine().resume();

    await().atMost(LogCluster.PATIENCE).until(() -> all.stream().allMatch(p -> p.ends() > 0));
    assertThat(all).allMatch(proposal -> proposal.ends() == 1);
    assertThat(all).anyMatch(proposal -> kindOf(proposal) == Kind.BUSY);
    assertThat(all)
        .filteredOn(proposal -> !proposal.succeeded())
        .allMatch(p -> kindOf(p) == Kind.BUSY);
    assertThat(leader.machine().commands())
        .isEqualTo(
            all.stream().filter(WaitingProposal::succeeded).map(WaitingProposal::text).toList());
  }

  @Test
  void memberWhoseStateMachineFailsStopsAndTheOthersGoOn() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 10);
    Running broken = cluster.leader();
    broken.machine().poison("boom");

    List<WaitingProposal> open = new ArrayList<>();
    open.add(broken.propose("boom"));
    for (int i = 0; i < 200; i++) {
      open.add(broken.propose("after" + i));
    }

    await().atMost(LogCluster.PATIENCE).until(() -> open.stream().allMatch(p -> p.ends() > 0));
    assertThat(open).allMatch(proposal -> proposal.ends() == 1);
    assertThat(open).noneMatch(WaitingProposal::succeeded);
    await().atMost(LogCluster.PATIENCE).until(() -> broken.machine().stopReason() != null);
    assertThat(broken.machine().stopReason()).contains("poisoned");
    assertThat(broken.log().status().role()).isEqualTo(Role.STOPPED);
    assertThat(broken.propose("late").failure().kind()).isEqualTo(Kind.STOPPED);
    assertThat(broken.machine().commands()).hasSize(10);
    cluster.stop(broken);
    cluster.write("b", 10);
    assertThat(cluster.leader().machine().commands()).contains("boom", "b9");
  }

  @Test
  void closedLeaderHandsOverAndLosesNothing() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running first = cluster.leader();
    List<WaitingProposal> open = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      open.add(first.propose("a" + i));
    }

    cluster.stop(first);

    assertThat(open).allMatch(proposal -> proposal.ends() == 1);
    assertThat(open).allMatch(WaitingProposal::succeeded);
    assertThat(first.machine().events()).containsExactly("gained", "lost");
    cluster.write("b", 1);
    assertThat(cluster.leader().machine().commands()).contains("a0", "a499", "b0");
  }

  @Test
  void abruptlyClosedLeaderEndsEveryProposalOnce() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running leader = cluster.leader();
    List<WaitingProposal> open = new ArrayList<>();
    Thread writer = new Thread(() -> writeUntilStopped(leader, open));
    writer.start();
    await().atMost(LogCluster.PATIENCE).until(() -> leader.machine().commands().size() > 1_000);

    leader.log().close(false);

    writer.join();
    await().atMost(LogCluster.PATIENCE).until(() -> open.stream().allMatch(p -> p.ends() > 0));
    assertThat(open).allMatch(proposal -> proposal.ends() == 1);
    Set<String> acknowledged =
        open.stream()
            .filter(WaitingProposal::succeeded)
            .map(WaitingProposal::text)
            .collect(Collectors.toSet());
    cluster.stop(leader);
    // Well below the 15 seconds for which the engine's own handling of appends stops a follower.
    await().atMost(FAILOVER).until(() -> cluster.running().stream().anyMatch(Running::leads));
    cluster.write("marker", 1);
    assertThat(cluster.leader().machine().commands()).containsAll(acknowledged);
  }

  @Test
  void leadershipGoesToTheMemberThatIsNamed() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    Running target = cluster.follower();
    Running leader = cluster.leader();
    leader.propose("a").index();

    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    leader.log().transferLeadership(target.id(), end::complete);

    assertThat(end.join()).isNull();
    await().atMost(LogCluster.PATIENCE).until(target::leads);
    target.propose("b").index();
  }

  @Test
  void nothingAcknowledgedIsLostWhenTheLeadersProcessIsKilled() throws Exception {
    cluster = new LogCluster(root, 3);
    cluster.start("n0");
    cluster.start("n1");
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    Process child = startProcess("n2");
    try {
      Thread reader = new Thread(() -> collect(child, acknowledged));
      reader.setDaemon(true);
      reader.start();
      awaitLeaderInChild();
      await().atMost(LogCluster.PATIENCE).until(() -> acknowledged.size() > 500);
    } finally {
      child.destroyForcibly().waitFor();
    }
    assertThat(root.resolve("temporary")).isEmptyDirectory();

    await().atMost(FAILOVER).until(() -> cluster.running().stream().anyMatch(Running::leads));
    cluster.write("marker", 1);
    assertThat(cluster.leader().machine().commands()).containsAll(acknowledged).contains("marker0");
    cluster.awaitSameState();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void abstainingMemberElectsNeitherItselfNorAnother(int voters) throws Exception {
    cluster = new LogCluster(root, voters).electionTimeout("n0", 300).electionTimeout("n1", 300);
    cluster.abstaining.add("n0");
    cluster.startAll();

    await()
        .during(Duration.ofSeconds(2))
        .until(() -> cluster.running().stream().noneMatch(Running::leads));

    cluster.abstaining.clear();
    assertThat(cluster.leader().id()).isIn("n0", "n1");
  }

  @Test
  void memberThatLacksNothingBecomesAVoterInAnIdleGroup() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 1);
    JRaftLog leader = cluster.leader().log();
    LogMembers all = leader.members().orElseThrow();
    LogOptions.Member follower = cluster.member(cluster.follower().id());
    LogMembers.Address address = new LogMembers.Address(follower.host(), follower.port());
    change(leader, all.without(Set.of(address)));
    // Force the order in which the member answers before the engine begins to wait for it.
    ((MemberOptions) leader.member().getOptions())
        .client()
        .replicators()
        .addReplicator(new PeerId(follower.host(), follower.port()));
    cluster.write("b", 1);
    cluster.awaitSameState();

    change(leader, all);
  }

  private static void change(JRaftLog leader, LogMembers members) {
    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    leader.changeMembers(members, end::complete);
    assertThat(end).succeedsWithin(LogCluster.PATIENCE).isNull();
  }

  @Test
  void memberWhoseVoteIsNeededIsNotTakenAway() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 1);
    cluster.awaitSameState();
    Running dead = cluster.leader();
    LogMembers all = dead.log().members().orElseThrow();
    cluster.kill(dead);
    Running leader = cluster.leader();
    String follower = cluster.follower().id();
    LogOptions.Member needed =
        cluster.options(follower).members().stream()
            .filter(member -> member.id().equals(follower))
            .findFirst()
            .orElseThrow();

    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    leader
        .log()
        .changeMembers(
            all.without(Set.of(new LogMembers.Address(needed.host(), needed.port()))),
            end::complete);

    assertThat(end)
        .succeedsWithin(LogCluster.PATIENCE)
        .extracting(LogFailure::message, STRING)
        .contains("no majority of the remaining members answers");
    cluster.write("b", 1);
  }

  @Test
  void memberThatLostItsDiskElectsNobodyWhoLacksWhatItHadAcknowledged() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 3);
    cluster.awaitSameState();
    Running late = cluster.follower();
    cluster.kill(late);
    cluster.write("b", 3);
    Running complete = cluster.leader();
    Running forgetful = cluster.follower();
    cluster.kill(forgetful);
    cluster.kill(complete);
    Files.move(cluster.directory(forgetful.id()), root.resolve("lost"));

    cluster.start(forgetful.id());
    cluster.start(late.id());

    await()
        .during(FORGETFUL_ELECTION)
        .atMost(LogCluster.PATIENCE)
        .until(() -> cluster.running().stream().noneMatch(Running::leads));
    cluster.start(complete.id());
    assertThat(cluster.leader().machine().commands())
        .containsExactly("a0", "a1", "a2", "b0", "b1", "b2");
    cluster.awaitSameState();
  }

  @Test
  void memberWithAnOlderCopyOfItsFilesElectsNobodyWhoLacksWhatItHadAcknowledged() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 3);
    cluster.awaitSameState();
    Running late = cluster.follower();
    cluster.kill(late);
    Running complete = cluster.leader();
    Running restored = cluster.follower();
    cluster.kill(restored);
    copy(cluster.directory(restored.id()), root.resolve("copy"));
    cluster.start(restored.id());
    cluster.write("b", 3);
    cluster.awaitSameState();
    LogOptions.Member address = cluster.member(restored.id());
    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> acknowledged(complete, address) >= complete.machine().appliedIndex());
    long index = acknowledged(complete, address);
    cluster.running().forEach(cluster::kill);
    Files.move(cluster.directory(restored.id()), root.resolve("newer"));
    Files.move(root.resolve("copy"), cluster.directory(restored.id()));

    cluster.acknowledged(restored.id(), index).start(restored.id());
    cluster.start(late.id());

    await()
        .during(FORGETFUL_ELECTION)
        .atMost(LogCluster.PATIENCE)
        .until(() -> cluster.running().stream().noneMatch(Running::leads));
    cluster.start(complete.id());
    assertThat(cluster.leader().machine().commands())
        .containsExactly("a0", "a1", "a2", "b0", "b1", "b2");
    cluster.awaitSameState();
  }

  private static long acknowledged(Running leader, LogOptions.Member member) {
    Map<String, String> values = new HashMap<>();
    leader.log().describe(values);
    return JRaftLog.acknowledgedIn(values, new LogMembers.Address(member.host(), member.port()));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> walk = Files.walk(from)) {
      for (Path path : walk.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }

  @Test
  void snapshotThatWasGivenToAnotherMemberGoesWhenThisOneStops() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 50);
    Running behind = cluster.follower();
    cluster.stop(behind);
    Running giver = cluster.leader();
    // The engine keeps the log back to the snapshot before the last.
    for (String round : List.of("b", "c")) {
      cluster.write(round, 50);
      assertThat(snapshot(giver).join()).isNull();
    }
    cluster.start(behind.id());
    cluster.awaitSameState();
    cluster.write("d", 50);
    // Beside the former one, which the other member may go on asking for.
    assertThat(snapshot(giver).join()).isNull();

    cluster.stop(giver);

    assertThat(snapshotsOf(giver.id())).hasSize(1);
  }

  @Test
  void addressInUseIsReportedAndNothingIsKept() throws Exception {
    cluster = new LogCluster(root, 1);
    int port = cluster.options("n0").members().get(0).port();
    try (java.net.ServerSocket taken =
        new java.net.ServerSocket(port, 1, java.net.InetAddress.getByName("127.0.0.1"))) {
      assertThat(taken.isBound()).isTrue();
      assertThatThrownBy(() -> cluster.start("n0"))
          .isInstanceOf(java.net.BindException.class)
          .hasMessageContaining("raft port " + port + " at 127.0.0.1");
    }
    cluster.start("n0");
    cluster.write("a", 1);
  }

  @Test
  void closedMembersLeaveOnlyTheEnginesSharedThreads() throws Exception {
    EngineThreads threads = new EngineThreads();
    cluster = new LogCluster(root, 3).snapshotEntries(10).startAll();
    cluster.write("a", 50);
    readIndex(cluster.follower()).join();
    for (Running member : cluster.running()) {
      cluster.stop(member);
    }

    threads.awaitEnd();
  }

  private static void writeUntilStopped(Running member, List<WaitingProposal> open) {
    Kind refusal = null;
    while (refusal != Kind.STOPPED) {
      WaitingProposal proposal = member.propose("a" + open.size());
      open.add(proposal);
      refusal = kindOf(proposal);
      if (refusal == Kind.BUSY) {
        LockSupport.parkNanos(100_000);
      }
    }
  }

  private void awaitLeaderInChild() {
    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> {
          for (Running member : cluster.running()) {
            if (member.leads()) {
              member.log().transferLeadership("n2", failure -> {});
            }
          }
          return cluster.running().stream()
              .allMatch(member -> member.log().status().leader().equals("n2"));
        });
  }

  private Process startProcess(String id) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Path temporary = Files.createDirectories(root.resolve("temporary"));
    command.add("-Djava.io.tmpdir=" + temporary);
    command.addAll(
        List.of(
            "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(MemberProcess.class.getName(), id, cluster.directory(id).toString()));
    cluster.options(id).members().forEach(m -> command.add(Integer.toString(m.port())));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private static void collect(Process child, Set<String> acknowledged) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(child.getInputStream(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("ack ")) {
          acknowledged.add(line.substring("ack ".length()));
        }
      }
    } catch (IOException e) {
      // The child was killed.
    }
  }

  private List<Path> snapshotsOf(String id) throws IOException {
    Path directory = cluster.directory(id).resolve("snapshots");
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(p -> p.getFileName().toString().startsWith("snapshot_")).toList();
    }
  }

  private static Kind kindOf(WaitingProposal proposal) {
    return proposal.failure() == null ? null : proposal.failure().kind();
  }

  private static CompletableFuture<Long> readIndex(Running member) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    member
        .log()
        .readIndex((index, failure) -> {
          if (failure == null) {
            result.complete(index);
          } else {
            result.completeExceptionally(new IllegalStateException(failure.toString()));
          }
        });
    return result;
  }

  private static CompletableFuture<LogFailure> snapshot(Running member) {
    CompletableFuture<LogFailure> result = new CompletableFuture<>();
    member.log().snapshot(result::complete);
    return result;
  }
}
