package dev.lockstep.server.web;

import dev.lockstep.server.tls.HttpsCertificate;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The address and access rules of the web port. The constructor rejects settings that would send
 * passwords over a network in plain text.
 *
 * @param port the port, or 0 for any free port
 * @param certificate the HTTPS certificate, or null for plain HTTP
 * @param behindProxy whether a proxy terminates TLS and names the client in {@code X-Forwarded-For}
 * @param insecure whether other machines may use a cluster that has no users
 * @param hosts the names allowed in {@code Host}, besides IP addresses and localhost
 * @param origins other sites whose pages may send requests
 * @param zonedTimestamps whether the timestamps of the standard SQL mode are sent with their zone
 */
public record WebOptions(
    String bind,
    int port,
    HttpsCertificate certificate,
    boolean behindProxy,
    boolean insecure,
    List<String> hosts,
    List<String> origins,
    boolean zonedTimestamps) {
  private static final Pattern HOST = Pattern.compile("[a-z0-9_.-]+");
  private static final Pattern ORIGIN =
      Pattern.compile("https?://([a-z0-9_.-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?");

  public WebOptions {
    hosts = checked(hosts, HOST, "--web-hosts takes names like db.example.com");
    origins = checked(origins, ORIGIN, "--web-origins takes origins like https://app.example.com");
    if (!isLoopback(bind) && certificate == null && !behindProxy) {
      throw new IllegalArgumentException(
          "passwords would reach the web port at "
              + bind
              + " in plain text: give --web-tls-cert and --web-tls-key, or --web-behind-proxy if a"
              + " proxy ends TLS");
    }
  }

  /** Creates options under which timestamps are sent as they are stored. */
  public WebOptions(
      String bind,
      int port,
      HttpsCertificate certificate,
      boolean behindProxy,
      boolean insecure,
      List<String> hosts,
      List<String> origins) {
    this(bind, port, certificate, behindProxy, insecure, hosts, origins, false);
  }

  public WebOptions withZonedTimestamps(boolean zoned) {
    return new WebOptions(bind, port, certificate, behindProxy, insecure, hosts, origins, zoned);
  }

  /** Returns options for plain HTTP on the loopback interface only. */
  public static WebOptions loopback(int port) {
    return new WebOptions("127.0.0.1", port, null, false, false, List.of(), List.of());
  }

  /**
   * Whether the web port must reject all callers until the cluster has a user account. True if
   * other machines can reach the port, unless {@code insecure} is set.
   */
  public boolean requiresUsers() {
    return !insecure && (behindProxy || !isLoopback(bind));
  }

  private static List<String> checked(List<String> given, Pattern form, String expected) {
    List<String> values =
        given.stream()
            .map(value -> value.strip().toLowerCase(Locale.ROOT))
            .filter(value -> !value.isEmpty())
            .toList();
    for (String value : values) {
      if (!form.matcher(value).matches()) {
        throw new IllegalArgumentException(expected + ", not '" + value + "'");
      }
    }
    return values;
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("--web-bind: the host '" + host + "' is unknown", e);
    }
  }
}
