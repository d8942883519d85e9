package dev.lockstep.cli.importer.foreign;

/** A definition would not mean in the target what it means in the dump. The message says why. */
final class NotImportable extends Exception {
  private static final long serialVersionUID = 1;

  NotImportable(String reason) {
    super(reason);
  }
}
