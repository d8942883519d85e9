package dev.lockstep.server.transaction.state;

/** Why a transaction has become long, and so runs its further steps after all earlier ones. */
public enum LongReason {
  /** Key ranges cannot describe a step's effects, as with DDL and virtual tables. */
  HIDDEN_EFFECTS,
  /** It updates the row of a sequence, which its SQL does not show. */
  SEQUENCE_ROW,
  FOREIGN_KEYS_OFF,
  /** The key ranges of a similar transaction have proved wrong. */
  MISSED_DEPENDENCY,
  /** Its commit takes so long that the leader runs it first, where it can be interrupted. */
  COSTLY,
  RETRY_PRIORITY,
  /** Its commit must be validated on the very state that its entry will find. */
  EXACT_STATE,
  /** It is the trial run of an autocommit write. */
  TRIAL
}
