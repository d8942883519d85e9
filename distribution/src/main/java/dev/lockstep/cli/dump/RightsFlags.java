package dev.lockstep.cli.dump;

import picocli.CommandLine.Option;

/** The options that say which rights a dump has. */
final class RightsFlags {
  @Option(
      names = {"-O", "--no-owner"},
      description = "Leave out the owners. Whoever loads the dump then owns everything.")
  private boolean noOwner;

  @Option(
      names = {"-x", "--no-privileges"},
      description = "Leave out grants, default privileges and memberships.")
  private boolean noPrivileges;

  boolean hasOwners() {
    return !noOwner;
  }

  boolean hasPrivileges() {
    return !noPrivileges;
  }
}
