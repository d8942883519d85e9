package dev.lockstep.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.lock.ContentionPolicy.Profile;
import dev.lockstep.server.lock.ContentionPolicy.Site;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ContentionPolicyTest {
  private static final String FIRST = "SELECT v FROM t WHERE id = 1";
  private static final Site SITE = new Site(1, "t");

  private final ContentionPolicy policy = new ContentionPolicy();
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
    learn(ContentionPolicy.PROBATION - 1, false);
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
    learn(ContentionPolicy.MEMORY - 1, false);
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
      runCleanly(ContentionPolicy.CLEAN_COMMITS);
      policy.lostDeadlock(profile, profile);
      assertThat(policy.admission(profile)).isNull();
    }

    runCleanly(ContentionPolicy.CLEAN_COMMITS - 1);
    policy.lostDeadlock(profile, profile);
    assertThat(policy.admission(profile)).isNotNull();
  }

  @Test
  void transactionsThatOnlyReadExcuseNoLoss() {
    for (int i = 0; i < ContentionPolicy.CLEAN_COMMITS; i++) {
      learn(1, false);
      policy.ended(policy.began(FIRST));
    }

    policy.lostDeadlock(profile, profile);

    assertThat(policy.admission(profile)).isNotNull();
  }

  @Test
  void burstOfLossesSetsALimitEvenAfterManyCleanCommits() {
    runCleanly(100 * ContentionPolicy.CLEAN_COMMITS);
    for (int i = 0; i < ContentionPolicy.TOLERATED_LOSSES_MAX; i++) {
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

    runCleanly(ContentionPolicy.CLEAN_COMMITS - 1);
    assertThat(slotsOf(profile)).isEqualTo(1);
    runCleanly(1);
    assertThat(slotsOf(profile)).isEqualTo(2);
    runCleanly(2 * ContentionPolicy.CLEAN_COMMITS);
    assertThat(policy.admission(profile)).isNull();
  }

  @Test
  void lengthOfAListIsNoPartOfTheShape() {
    assertThat(ContentionPolicy.shapeOf("SELECT a FROM t WHERE b IN (?, ?, ?) AND c IN (1,2)"))
        .isEqualTo(ContentionPolicy.shapeOf("SELECT a FROM t WHERE b IN (?) AND c IN (3)"));
  }
}
