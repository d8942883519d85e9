package dev.lockstep.importer.foreign;

/** A definition would not mean in the target what it means in the dump. The message says why. */
public final class NotImportable extends Exception {
  private static final long serialVersionUID = 1;

  public NotImportable(String reason) {
    super(reason);
  }
}
