package dev.lockstep.testkit.simulation;

/**
 * The delays and fault rates of a simulated Raft group. Times are upper bounds of random delays, in
 * virtual microseconds; probabilities are between 0 and 1.
 *
 * @param networkMicros the delay until a message is handled by its receiver
 * @param diskMicros the delay until appended entries are fsynced
 * @param applyMicros the delay until the next batch reaches the state machine
 * @param electionTimeoutMicros how long a leader may be silent before an election starts
 * @param messageLoss the probability that a message or its response is lost
 * @param busy the probability that a proposal is rejected although the queue is not full
 * @param synchronousRefusal the probability that a rejection is reported inside {@code propose}
 * @param proposalsMax the maximum number of pending proposals per member
 * @param batchMax the maximum number of entries per applied batch
 * @param replicatedMax the maximum number of entries per message
 * @param snapshotEntries the number of entries between snapshots, or 0 for no snapshots
 */
public record Conditions(
    long networkMicros,
    long diskMicros,
    long applyMicros,
    long electionTimeoutMicros,
    double messageLoss,
    double busy,
    double synchronousRefusal,
    int proposalsMax,
    int batchMax,
    int replicatedMax,
    int snapshotEntries) {

  /** Returns conditions with short delays and no faults. */
  public static Conditions calm() {
    return new Conditions(2_000, 1_000, 1_000, 150_000, 0, 0, 0, 1_000, 64, 64, 0);
  }

  /**
   * Returns random conditions: some seeds lose messages, others have slow disks or tiny batches.
   */
  public static Conditions drawn(Chance chance) {
    return new Conditions(
        chance.between(500, 40_000),
        chance.between(100, chance.with(0.2) ? 2_000_000 : 30_000),
        chance.between(100, chance.with(0.3) ? 200_000 : 10_000),
        chance.between(80_000, 300_000),
        chance.with(0.5) ? chance.between(1, 25) / 100.0 : 0,
        chance.with(0.5) ? chance.between(1, 15) / 100.0 : 0,
        chance.between(0, 100) / 100.0,
        chance.with(0.3) ? (int) chance.between(1, 5) : 1_000,
        (int) chance.between(1, chance.with(0.5) ? 4 : 64),
        (int) chance.between(1, chance.with(0.5) ? 3 : 64),
        chance.with(0.7) ? (int) chance.between(5, 60) : 0);
  }
}
