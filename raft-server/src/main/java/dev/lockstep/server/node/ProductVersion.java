package dev.lockstep.server.node;

/** The version of Lockstep that is running. */
public final class ProductVersion {
  private ProductVersion() {}

  /** Returns the version in the jar's manifest, or "development" outside a jar. */
  public static String get() {
    String version = ProductVersion.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}
