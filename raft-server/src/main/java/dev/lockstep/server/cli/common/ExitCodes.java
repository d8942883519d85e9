package dev.lockstep.server.cli.common;

import dev.lockstep.server.node.NodeStartException;

/** The exit codes of the commands. */
public final class ExitCodes {
  public static final int OK = 0;

  /** A general failure, which the error message explains. */
  public static final int FAILED = 1;

  /** Invalid options or values. Picocli uses the same exit code for usage errors. */
  public static final int USAGE = 2;

  /** A port is in use, or the address is not this machine's. */
  public static final int ADDRESS_NOT_AVAILABLE = 3;

  /**
   * The data directory is in use or belongs to another or a removed node, or the directory or
   * cluster uses a format newer than this release supports.
   */
  public static final int DATA_DIRECTORY = 4;

  /**
   * The node's certificate or key is currently unusable: it has expired, is not yet valid because
   * the clock is not set, or is being replaced. The start should be retried later.
   */
  public static final int CERTIFICATE = 5;

  private ExitCodes() {}

  public static int of(NodeStartException failure) {
    return switch (failure.reason()) {
      case FOREIGN_DATA_DIRECTORY, NEWER_FORMAT, DATA_DIRECTORY_IN_USE, REMOVED -> DATA_DIRECTORY;
      case ADDRESS_NOT_AVAILABLE -> ADDRESS_NOT_AVAILABLE;
      case FAILED -> FAILED;
    };
  }
}
