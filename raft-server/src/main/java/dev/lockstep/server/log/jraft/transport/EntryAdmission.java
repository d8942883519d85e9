package dev.lockstep.server.log.jraft.transport;

/** Lets a follower's state machine refuse new entries while its disk is full. */
public interface EntryAdmission {
  /** Whether this member can store new entries. */
  boolean hasRoom();
}
