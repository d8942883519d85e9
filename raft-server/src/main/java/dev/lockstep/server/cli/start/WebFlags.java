package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.tls.HttpsCertificate;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.tls.TlsFiles;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.server.web.WebProvider;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The options of the web port that {@code lockstep start} and {@code lockstep web} share. */
final class WebFlags {
  private static final int PORT_MAX = 65_535;

  @Option(
      names = "--web-bind",
      defaultValue = "127.0.0.1",
      paramLabel = "ADDRESS",
      description =
          "Address for the web port. Outside loopback it needs TLS and users. Default:"
              + " ${DEFAULT-VALUE}.")
  private String bind;

  @Option(
      names = "--web-tls-cert",
      paramLabel = "FILE",
      description =
          "PEM file with the web port's certificate. Default: the node's certificate, unless the"
              + " port is behind a proxy.")
  private Path certificate;

  @Option(
      names = "--web-tls-key",
      paramLabel = "FILE",
      description = "PEM file with the private key of --web-tls-cert.")
  private Path key;

  @Option(
      names = "--web-behind-proxy",
      description =
          "A proxy ends TLS for the web port, and adds the client's address to X-Forwarded-For.")
  private boolean behindProxy;

  @Option(
      names = "--web-hosts",
      defaultValue = "",
      paramLabel = "NAME,...",
      description =
          "Host names by which clients reach the web port, besides localhost and the node's host.")
  private String hosts;

  @Option(
      names = "--web-origins",
      defaultValue = "",
      paramLabel = "ORIGIN,...",
      description =
          "Other sites whose pages may use the web port with a user's token, such as"
              + " https://app.example.com.")
  private String origins;

  @Option(
      names = "--web-zoned-timestamps",
      description =
          "Sends the timestamps of the standard SQL mode with their zone, as in"
              + " 2026-07-01T10:00:00+00:00.")
  private boolean zonedTimestamps;

  /**
   * Opens the web port inside a node's process. The node's certificate is presented only to HTTP
   * clients; the web port authenticates to the cluster solely with its callers' passwords.
   *
   * @throws IllegalArgumentException if the options are inconsistent
   */
  WebProvider.OpenPort openInNode(int port, NodeConfig node, SecurityFlags security)
      throws NodeStartException, TlsException {
    Optional<TlsFiles> tls = security.tlsFiles();
    HttpsCertificate https = ownCertificate();
    if (https == null && !behindProxy && tls.isPresent()) {
      https = new HttpsCertificate(tls.get().certificate(), tls.get().key());
    }
    List<String> nodes =
        Stream.concat(Stream.of(node.self()), node.members().stream())
            .map(member -> Addresses.text(member.host(), member.clientPort()))
            .toList();
    String ownHost = node.self().host();
    String allHosts = ownHost.contains(":") ? hosts : hosts + "," + ownHost;
    return open(
        options(port, https, security.isInsecure(), allHosts),
        nodes,
        tls.map(TlsFiles::authority).orElse(null));
  }

  /**
   * Opens a standalone web port, in a process that runs no node.
   *
   * @throws IllegalArgumentException if the options are inconsistent
   */
  WebProvider.OpenPort openAlone(int port, boolean insecure, List<String> nodes, Path authority)
      throws NodeStartException, TlsException {
    return open(options(port, ownCertificate(), insecure, hosts), nodes, authority);
  }

  private HttpsCertificate ownCertificate() throws TlsException {
    if ((certificate == null) != (key == null)) {
      throw new IllegalArgumentException(
          "TLS for the web port needs both --web-tls-cert and --web-tls-key");
    }
    // Reject client-initiated TLS renegotiation, which could be repeated to overload the web port.
    // The JDK reads this property when its TLS classes load.
    System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    return certificate == null ? null : new HttpsCertificate(certificate, key);
  }

  private WebOptions options(int port, HttpsCertificate https, boolean insecure, String allHosts) {
    return new WebOptions(
        bind,
        Range.check("--web-port", port, 0, PORT_MAX),
        https,
        behindProxy,
        insecure,
        List.of(allHosts.split(",")),
        List.of(origins.split(",")),
        zonedTimestamps);
  }

  private static WebProvider.OpenPort open(WebOptions options, List<String> nodes, Path authority)
      throws NodeStartException, TlsException {
    WebProvider provider =
        WebProvider.find()
            .orElseThrow(() ->
                new IllegalArgumentException("the web port needs lockstep-web on the class path"));
    try {
      WebProvider.OpenPort port = provider.open(options, nodes, authority);
      LoggerFactory.getLogger(WebFlags.class).info("the web port is at {}", port.uri());
      return port;
    } catch (TlsException e) {
      throw e;
    } catch (IOException e) {
      throw new NodeStartException(
          e instanceof BindException
              ? NodeStartException.Reason.ADDRESS_NOT_AVAILABLE
              : NodeStartException.Reason.FAILED,
          e.getMessage(),
          e);
    }
  }
}
