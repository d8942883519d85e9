package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.compare.CheckpointReport;
import dev.lockstep.server.compare.ResultHistory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.Diagnosis;
import dev.lockstep.server.node.repair.Divergence.Kind;
import dev.lockstep.server.node.repair.Divergence.Led;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and records the log index at which this replica began to differ from the others. The index
 * lies between the last checkpoint whose digests matched and the first that did not. If command
 * results differ, another node's {@link ResultHistory} narrows that range to one entry. Confined to
 * the thread of {@link DivergenceDetector}.
 */
public final class DivergenceSearch {
  private static final Logger LOG = LoggerFactory.getLogger(DivergenceSearch.class);
  private static final int ANSWER_MILLIS = 3_000;

  private final NodeConfig config;
  private final ResultHistory history;
  private final LeadershipHistory terms;
  private final StateQuarantine condemned;

  /**
   * The index of the last checkpoint at which this replica matched the majority; 0 if there is
   * none.
   */
  private long resultsAlikeIndex;

  /**
   * The latest log index at which all of this replica's rows are known to have matched those of the
   * majority; 0 if unknown. Comparing the whole database takes many log entries, so this is the
   * index at which the last successful comparison began.
   */
  private long contentAlikeIndex;

  public DivergenceSearch(
      NodeConfig config, Replica replica, LeadershipHistory terms, StateQuarantine condemned) {
    this.config = config;
    this.history = replica.history();
    this.terms = terms;
    this.condemned = condemned;
  }

  /** Records that this replica's results match the majority's up to a log index. */
  void resultsAlike(long index) {
    resultsAlikeIndex = Math.max(resultsAlikeIndex, index);
  }

  /** Records that all rows have matched the majority's in a pass that began at a log index. */
  void contentAlike(long index) {
    contentAlikeIndex = index;
  }

  /**
   * Determines and records where this replica began to diverge, after a mismatch at a checkpoint.
   *
   * @param digests the majority's digests at that checkpoint
   */
  void diverged(CheckpointReport report, String digests, List<Member> majority) {
    Divergence divergence =
        report.hasResultsOf(digests)
            ? new Divergence(Kind.CONTENT, contentAlikeIndex + 1, report.index())
            : new Divergence(Kind.RESULTS, resultsAlikeIndex + 1, report.index())
                .narrowed(history.digests(), digestsOfOne(majority));
    Led led =
        terms.within(history.termFrom(divergence.first()), history.termFrom(divergence.last()));
    LOG.error("node {} has diverged: {}", config.node(), divergence.inWords(led));
    condemned.note(divergence.values(led));
  }

  /**
   * Fetches the digests of recent command results from the first member that provides them. Returns
   * an empty map if no member does; old versions do not send them.
   */
  private NavigableMap<Long, Digest> digestsOfOne(List<Member> members) {
    for (Member member : members) {
      try (AdminClient client =
          AdminClient.open(config.login(), member.host(), member.clientPort(), "", ANSWER_MILLIS)
              .client()) {
        NavigableMap<Long, Digest> digests = Diagnosis.digestsIn(Diagnosis.ask(client));
        if (!digests.isEmpty()) {
          return digests;
        }
      } catch (IOException | IllegalArgumentException e) {
        LOG.warn("{} did not report its result digests: {}", member.id(), e.getMessage());
      }
    }
    return new TreeMap<>();
  }
}
