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

  /** Returns whether the fault is aimed at one copy of one database. */
  boolean damagesCopy() {
    return EnumSet.of(DELETE_FOLDER, DAMAGE_LOG, DAMAGE_STATE, DAMAGE_SNAPSHOT).contains(this);
  }
}
