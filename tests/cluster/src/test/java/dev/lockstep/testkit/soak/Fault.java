package dev.lockstep.testkit.soak;

import java.util.EnumSet;

/** A fault of nodes. {@link Nemesis} injects and heals it. */
enum Fault {
  KILL,
  /** Kills a node, which then returns with an empty disk. */
  WIPE,
  /** Kills a node, which then returns without the folder of one database. */
  DELETE_FOLDER,
  DAMAGE_LOG,
  DAMAGE_STATE,
  DAMAGE_SNAPSHOT,
  FULL_DISK,
  /** Each sync of a node waits until the fault ends. */
  HUNG_DISK,
  /** Each sync of a node fails. */
  IO_ERROR,
  /** Only the syncs of a node's logs fail, so the disk passes its probe, and reopening fails. */
  LOG_IO_ERROR,
  /** See {@link VolumeFaults}. The volume returns to a healthy cluster. */
  RETURN_VOLUME,
  /** The volume returns after a power failure, before the node that has the latest writes. */
  RETURN_VOLUME_EARLY,
  RESTART,
  PAUSE,
  CUT,
  CUT_INCOMING,
  CUT_OUTGOING,
  FATAL_ENTRY,
  /** See {@link Recovery}. */
  RECOVER,
  KILL_ALL;

  /** Returns whether the other nodes must take writes while the fault lasts. */
  boolean removesOneNode() {
    return !EnumSet.of(CUT_INCOMING, CUT_OUTGOING, FATAL_ENTRY, KILL_ALL).contains(this);
  }

  /** Returns whether the fault ends the process of the node at which it is aimed. */
  boolean endsProcess() {
    return EnumSet.of(KILL, WIPE, RESTART).contains(this) || returnsVolume();
  }

  boolean returnsVolume() {
    return this == RETURN_VOLUME || this == RETURN_VOLUME_EARLY;
  }

  /** Returns whether the fault needs {@link dev.lockstep.testkit.FaultyFsync}. */
  boolean breaksSyncs() {
    return EnumSet.of(HUNG_DISK, IO_ERROR, LOG_IO_ERROR).contains(this);
  }

  /** Returns whether the fault is aimed at one copy of one database. */
  boolean damagesCopy() {
    return EnumSet.of(DELETE_FOLDER, DAMAGE_LOG, DAMAGE_STATE, DAMAGE_SNAPSHOT).contains(this);
  }
}
