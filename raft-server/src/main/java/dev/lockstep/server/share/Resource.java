package dev.lockstep.server.share;

/** Something of which a node has a limited amount for all its databases together. */
public enum Resource {
  CONNECTIONS,
  WORKERS,
  READERS,
  REQUEST_BYTES,
  RESULT_BYTES,
  CURSOR_BYTES,
  PROPOSAL_BYTES,
  TRANSACTION_BYTES
}
