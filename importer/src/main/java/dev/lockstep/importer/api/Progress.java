package dev.lockstep.importer.api;

/** Receives the progress of an import or a dump. */
public interface Progress {
  /**
   * Reports progress.
   *
   * @param doing the current phase
   * @param how how far the phase has come
   */
  void at(String doing, String how);

  /** Reports progress as a percentage. */
  default void at(String doing, long done, long total) {
    at(doing, ": " + 100 * Math.min(done, total) / Math.max(1, total) + " %");
  }
}
