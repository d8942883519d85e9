package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classifies the exceptions of real TLS handshakes, because their texts belong to the JDK. */
final class PeerWarningsTest {
  private static final int FLIGHTS = 4;
  private static SSLContext member;

  private final List<Throwable> failures = new ArrayList<>();

  @BeforeAll
  static void createCertificate(@TempDir Path directory) throws Exception {
    String options = "-genkeypair -keyalg EC -dname CN=n1 -keystore keys -storepass secret";
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    assertThat(new ProcessBuilder(command).directory(directory.toFile()).start().waitFor())
        .isZero();
    char[] password = "secret".toCharArray();
    KeyStore store = KeyStore.getInstance(directory.resolve("keys").toFile(), password);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    member = SSLContext.getInstance("TLSv1.3");
    member.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
  }

  @Test
  void peerThatGivesUpAtAnyStepHasOnlyDisconnected() {
    for (int flights = 0; flights < FLIGHTS; flights++) {
      shakeHandsAndClose(member, flights, true);
      shakeHandsAndClose(member, flights, false);
    }

    assertThat(failures).allMatch(PeerWarnings::isDisconnect);
  }

  @Test
  void untrustedCertificateIsWorthAWarningOnBothSides() throws Exception {
    shakeHandsAndClose(SSLContext.getDefault(), FLIGHTS, true);

    assertThat(failures).hasSizeGreaterThanOrEqualTo(2).noneMatch(PeerWarnings::isDisconnect);
  }

  private void shakeHandsAndClose(SSLContext caller, int flights, boolean callerCloses) {
    EmbeddedChannel client = open(caller, true);
    EmbeddedChannel server = open(member, false);
    for (int i = 0; i < flights; i++) {
      deliver(i % 2 == 0 ? client : server, i % 2 == 0 ? server : client);
    }
    EmbeddedChannel closing = callerCloses ? client : server;
    closing.close();
    deliver(closing, callerCloses ? server : client);
    client.finishAndReleaseAll();
    server.finishAndReleaseAll();
  }

  private EmbeddedChannel open(SSLContext tls, boolean client) {
    SSLEngine engine = tls.createSSLEngine();
    engine.setUseClientMode(client);
    engine.setNeedClientAuth(true);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(0);
    return new EmbeddedChannel(
        handler,
        new ChannelInboundHandlerAdapter() {
          @Override
          public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            failures.add(PeerWarnings.causeOf(thrown));
          }
        });
  }

  private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
    while (to.isOpen() && !from.outboundMessages().isEmpty()) {
      to.writeInbound(from.outboundMessages().remove());
    }
  }
}
