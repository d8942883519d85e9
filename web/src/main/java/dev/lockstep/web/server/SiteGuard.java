package dev.lockstep.web.server;

import dev.lockstep.server.web.WebOptions;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rejects cross-site requests by checking the Host and Origin headers. On a cluster without users,
 * only these checks keep a web page in the developer's browser from accessing the database.
 */
final class SiteGuard {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("([^:\\[\\]]+|\\[[^]]+])(:[0-9]{1,5})?");

  private final WebOptions options;

  SiteGuard(WebOptions options) {
    this.options = options;
  }

  /**
   * Rejects an unknown host name in the Host header, because the name's owner could point it at
   * this server (DNS rebinding).
   */
  void checkHost(String header) throws HttpException {
    Matcher parts = HOST_AND_PORT.matcher(header.toLowerCase(Locale.ROOT));
    if (!parts.matches() || !isAllowed(parts.group(1))) {
      throw HttpException.forbidden(
          "the web port does not answer to this host name: add the name to --web-hosts");
    }
  }

  private boolean isAllowed(String host) {
    return NetUtil.isValidIpV4Address(host)
        || NetUtil.isValidIpV6Address(host)
        || host.equals("localhost")
        || host.equalsIgnoreCase(options.bind())
        || options.hosts().contains(host);
  }

  /**
   * Whether the request is same-origin: the Origin header matches the request's own scheme, host
   * and port.
   */
  boolean isOwnOrigin(String origin, String hostHeader) {
    boolean https = options.certificate() != null || options.behindProxy();
    return origin.equalsIgnoreCase((https ? "https://" : "http://") + hostHeader)
        || (options.certificate() == null
            && isLoopback(hostHeader)
            && origin.equalsIgnoreCase("http://" + hostHeader));
  }

  /**
   * Whether the Host header names a loopback address. Such requests may come through a tunnel or a
   * container's published port, bypassing the TLS proxy.
   */
  private static boolean isLoopback(String hostHeader) {
    return Stream.of("localhost:", "127.0.0.1:", "[::1]:").anyMatch(hostHeader::startsWith);
  }

  void checkListed(String origin) throws HttpException {
    if (!options.origins().contains(origin.toLowerCase(Locale.ROOT))) {
      throw HttpException.forbidden(
          "pages of this origin may not use the web port: add the origin to --web-origins");
    }
  }
}
