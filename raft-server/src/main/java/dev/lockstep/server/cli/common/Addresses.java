package dev.lockstep.server.cli.common;

import java.net.InetSocketAddress;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Parses and formats {@code HOST:PORT} addresses. */
public final class Addresses {
  /** Characters that indicate a URL instead of an address. */
  private static final String OF_URLS = "/@?;=";

  private Addresses() {}

  /**
   * Reads {@code HOST:PORT}.
   *
   * @throws ParameterException if the address is malformed
   */
  public static InetSocketAddress parse(CommandLine commandLine, String address) {
    if (address.chars().anyMatch(c -> OF_URLS.indexOf(c) >= 0)) {
      // Do not echo the input, which may contain a password.
      throw new ParameterException(
          commandLine, "an address is HOST:PORT alone, not a URL, and without a user or password");
    }
    if (address.contains(",")) {
      throw new ParameterException(
          commandLine, "give one HOST:PORT, not the list '" + address + "'");
    }
    int colon = address.lastIndexOf(':');
    try {
      if (colon > 0) {
        int port = Integer.parseInt(address.substring(colon + 1));
        return new InetSocketAddress(address.substring(0, colon), port);
      }
    } catch (IllegalArgumentException e) {
      // An invalid port, reported below.
    }
    throw new ParameterException(commandLine, "'" + address + "' is not of the form HOST:PORT");
  }

  /** Formats an address as {@code HOST:PORT}, with an IPv6 address in brackets. */
  public static String text(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
