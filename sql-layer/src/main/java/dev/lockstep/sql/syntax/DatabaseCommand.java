package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.value.Collation;
import java.util.List;

/** A statement that creates, moves or drops a database. Unquoted names are in lower case. */
public sealed interface DatabaseCommand extends AccessCommand {
  String name();

  /**
   * CREATE DATABASE.
   *
   * @param nodes empty if the cluster chooses them
   * @param sqlMode {@code standard} or {@code sqlite}; null for the mode of the first database
   * @param upload {@code node/token} of an uploaded file; null for an empty database
   * @param collation the database's default
   */
  record Create(
      boolean ifNotExists,
      String name,
      List<String> nodes,
      String sqlMode,
      String upload,
      Collation collation)
      implements DatabaseCommand {
    /** Creates a database whose texts sort by code point. */
    public Create(
        boolean ifNotExists, String name, List<String> nodes, String sqlMode, String upload) {
      this(ifNotExists, name, nodes, sqlMode, upload, Collation.C);
    }
  }

  /**
   * ALTER DATABASE name SET NODES.
   *
   * @param nodes empty for DEFAULT, which leaves them to the cluster
   */
  record Move(String name, List<String> nodes) implements DatabaseCommand {}

  /** DROP DATABASE. */
  record Drop(boolean ifExists, String name, boolean force) implements DatabaseCommand {}
}
