package dev.lockstep.server.cli.common;

import java.net.InetSocketAddress;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Addresses as operators write and read them. */
public final class Addresses {
  /** Characters that no address has, but URLs and their properties. */
  private static final String OF_URLS = "/@?;=";

  private Addresses() {}

  /**
   * Reads {@code HOST:PORT}.
   *
   * @throws ParameterException if it is not of that form
   */
  public static InetSocketAddress parse(CommandLine commandLine, String address) {
    if (address.chars().anyMatch(c -> OF_URLS.indexOf(c) >= 0)) {
      // Not repeated: there may be a password in it.
      throw new ParameterException(
          commandLine, "an address is HOST:PORT alone, not a URL, and without a user or password");
    }
    int colon = address.lastIndexOf(':');
    try {
      if (colon > 0) {
        int port = Integer.parseInt(address.substring(colon + 1));
        return new InetSocketAddress(address.substring(0, colon), port);
      }
    } catch (IllegalArgumentException e) {
      // Told below: not a number, or not a port.
    }
    throw new ParameterException(commandLine, "'" + address + "' is not of the form HOST:PORT");
  }

  /** As {@link #parse} and URLs take it: an IPv6 address stands in brackets. */
  public static String text(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
