package dev.lockstep.server.lock;

/** A granted lock. */
record Held(LockOwner owner, Lock lock) {}
