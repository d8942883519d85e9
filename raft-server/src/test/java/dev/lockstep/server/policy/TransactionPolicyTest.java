package dev.lockstep.server.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TransactionPolicyTest {
  private static final String FIRST = "SELECT v FROM t WHERE id = 1";
  private static final Site SITE = new Site(1, "t");

  private final TransactionPolicy policy = new TransactionPolicy();
  private final Profile profile = policy.began(FIRST);

  private void learn(int times, boolean changesWhatItRead) {
    for (int i = 0; i < times; i++) {
      policy.learn(profile, changesWhatItRead, Map.of(SITE, changesWhatItRead));
    }
  }

  /** How many transactions of a profile may be open at once. */
  private long slotsOf(Profile of) {
    return policy.admission(of).limit();
  }

  private void runCleanly(int transactions) {
    for (int i = 0; i < transactions; i++) {
      learn(1, true);
      policy.ended(policy.began(FIRST));
    }
  }

  @Test
  void textsThatDifferInLiteralsShareAProfile() {
    assertThat(profile.isRecurring()).isFalse();

    assertThat(policy.began("SELECT v FROM t WHERE id = 4711")).isSameAs(profile);
    assertThat(policy.began("SELECT v FROM t WHERE id = 'it''s'")).isSameAs(profile);
    assertThat(policy.began("SELECT v FROM t2 WHERE id = 1")).isNotSameAs(profile);
    assertThat(profile.isRecurring()).isTrue();
  }

  @Test
  void newQueryTakesUpdateLocksOnProbation() {
    learn(Profile.PROBATION - 1, false);
    assertThat(profile.takesUpdateLock(SITE)).isTrue();

    learn(1, false);
    assertThat(profile.takesUpdateLock(SITE)).isFalse();
    assertThat(profile.takesUpdateLock(new Site(2, "t"))).isTrue();
    assertThat(profile.takesLocks()).isTrue();
  }

  @Test
  void oneChangeIsRememberedForLongAndThenNoLocksAreTaken() {
    learn(1_000, false);
    assertThat(profile.takesLocks()).isFalse();

    learn(1, true);
    learn(Profile.MEMORY - 1, false);
    assertThat(profile.takesUpdateLock(SITE)).isTrue();
    assertThat(profile.takesLocks()).isTrue();

    learn(1, false);
    assertThat(profile.takesUpdateLock(SITE)).isFalse();
    assertThat(profile.takesLocks()).isFalse();
  }

  @Test
  void eachLossHalvesTheTransactionsThatAreAdmitted() {
    for (int i = 1; i < 8; i++) {
      policy.began(FIRST);
    }
    assertThat(policy.admission(profile)).isNull();

    for (int slots : List.of(4, 2, 1, 1)) {
      policy.lostDeadlock(profile, profile);
      assertThat(slotsOf(profile)).isEqualTo(slots);
    }
  }

  @Test
  void oneLossInAThousandSetsNoLimit() {
    for (int i = 0; i < 5; i++) {
      runCleanly(TransactionPolicy.CLEAN_COMMITS);
      policy.lostDeadlock(profile, profile);
      assertThat(policy.admission(profile)).isNull();
    }

    runCleanly(TransactionPolicy.CLEAN_COMMITS - 1);
    policy.lostDeadlock(profile, profile);
    assertThat(policy.admission(profile)).isNotNull();
  }

  @Test
  void transactionsThatOnlyReadExcuseNoLoss() {
    for (int i = 0; i < TransactionPolicy.CLEAN_COMMITS; i++) {
      learn(1, false);
      policy.ended(policy.began(FIRST));
    }

    policy.lostDeadlock(profile, profile);

    assertThat(policy.admission(profile)).isNotNull();
  }

  @Test
  void burstOfLossesSetsALimitEvenAfterManyCleanCommits() {
    runCleanly(100 * TransactionPolicy.CLEAN_COMMITS);
    for (int i = 0; i < TransactionPolicy.TOLERATED_LOSSES_MAX; i++) {
      policy.lostDeadlock(profile, profile);
    }
    assertThat(policy.admission(profile)).isNull();

    policy.lostDeadlock(profile, profile);
    assertThat(policy.admission(profile)).isNotNull();
  }

  @Test
  void loserAndWinnerShareTheirSlotsWithNobodyElse() {
    Profile winner = policy.began("DELETE FROM t");

    policy.lostDeadlock(profile, winner);

    assertThat(policy.admission(winner)).isNotNull().isEqualTo(policy.admission(profile));
    assertThat(policy.admission(policy.began("DELETE FROM u"))).isNull();
  }

  @Test
  void cleanCommitsDoubleTheLimitUntilItHoldsNobodyBack() {
    policy.began(FIRST);
    policy.began(FIRST);
    policy.lostDeadlock(profile, profile);

    runCleanly(TransactionPolicy.CLEAN_COMMITS - 1);
    assertThat(slotsOf(profile)).isEqualTo(1);
    runCleanly(1);
    assertThat(slotsOf(profile)).isEqualTo(2);
    runCleanly(2 * TransactionPolicy.CLEAN_COMMITS);
    assertThat(policy.admission(profile)).isNull();
  }

  @Test
  void lengthOfAListIsNoPartOfTheShape() {
    assertThat(SqlShape.of("SELECT a FROM t WHERE b IN (?, ?, ?) AND c IN (1,2)"))
        .isEqualTo(SqlShape.of("SELECT a FROM t WHERE b IN (?) AND c IN (3)"));
  }

  @Test
  void eachRelapseDoublesTheWritersThatReplayAllSteps() {
    for (int factor : List.of(1, 2, 4, 8, 16, 32, 64, 64)) {
      // Transactions that were open together miss the same dependency.
      policy.missedDependency(profile);
      policy.missedDependency(profile);
      learn(factor * TransactionPolicy.FULL_REPLAYS_MIN - 1, true);
      learn(10, false);
      assertThat(policy.needsFullReplay(profile)).isTrue();
      learn(1, true);
      assertThat(policy.needsFullReplay(profile)).isFalse();
    }
  }

  @Test
  void ruleIsCountedUntilItIsSwitchedOff() {
    policy.neededSnapshot(profile);
    assertThat(policy.needsSnapshot(profile)).isTrue();
    policy.rules().switchOff(Rule.KEPT_SNAPSHOTS);
    assertThat(policy.needsSnapshot(profile)).isFalse();
    Map<String, String> status = new HashMap<>();
    policy.rules().describe(status);
    assertThat(status).containsEntry("transactions.guesses.kept_snapshots", "1");
  }

  @Test
  void deletedRuleKeepsItsSwitchAndItsCounter() {
    Rules rules = new Rules("group_commit,deadlock_forecast");
    Map<String, String> status = new HashMap<>();
    rules.describe(status);

    assertThat(rules.fires(Rule.GROUP_COMMIT, true)).isFalse();
    assertThat(status).containsEntry("transactions.guesses.deadlock_forecast", "0");
  }
}
