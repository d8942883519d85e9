package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsException;
import dev.lockstep.server.tls.TlsFiles;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTlsTest {
  private final TestAuthority authority = new TestAuthority("nodes");
  @TempDir private Path directory;

  @Test
  void nodesKnowEachOtherByTheirAuthority() throws Exception {
    NodeTls first = NodeTls.open(authority.node(directory, "first"));
    NodeTls second = NodeTls.open(authority.node(directory, "second"));
    assertThat(first.isNode(shake(first.forNodes(), second.toNodes()))).isTrue();
    assertThat(first.isNode(shake(first.forClients(), second.toNodes()))).isTrue();
  }

  @Test
  void aForeignNodeIsRefusedAndAClientIsNoNode() throws Exception {
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    TlsFiles foreign = new TestAuthority("others").node(elsewhere, "foreign");
    // It trusts our nodes, but is none.
    NodeTls node = NodeTls.open(authority.node(directory, "node"));
    NodeTls stranger = NodeTls.open(foreign);
    assertThatThrownBy(() -> shake(node.forNodes(), stranger.toNodes()))
        .isInstanceOf(SSLException.class);
    SslContext client =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .endpointIdentificationAlgorithm(null)
            .trustManager(directory.resolve("ca.crt").toFile())
            .build();
    assertThat(node.isNode(shake(node.forClients(), client))).isFalse();
    assertThatThrownBy(() -> shake(node.forNodes(), client)).isInstanceOf(SSLException.class);
  }

  @Test
  void takesNewFilesAndKeepsTheFormerWhileTheyDoNotFit() throws Exception {
    TlsFiles files = authority.node(directory, "node");
    Path later = Files.createDirectory(directory.resolve("later"));
    TlsFiles renewed = authority.node(later, "node", Instant.now().plus(Duration.ofDays(30)));
    NodeTls tls = NodeTls.open(files);
    Instant before = tls.expires();
    Files.move(renewed.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    tls.readIfChanged();
    assertThat(tls.expires()).isEqualTo(before);
    shake(tls.forNodes(), tls.toNodes());

    Files.move(renewed.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    tls.readIfChanged();
    assertThat(tls.expires()).isAfter(before);
    shake(tls.forNodes(), tls.toNodes());
  }

  @Test
  void anExpiredCertificateIsRefusedByBothSides() throws Exception {
    TlsFiles expired = authority.node(directory, "old", Instant.now().minusSeconds(60));
    assertThatThrownBy(() -> NodeTls.open(expired))
        .isInstanceOf(TlsException.class)
        .hasMessageContaining("old.crt: expired at");
  }

  @Test
  void errorsNameTheFileAndWhatIsWrong() throws Exception {
    TlsFiles good = authority.node(directory, "node");
    TlsFiles other = authority.node(directory, "other");
    Path empty = Files.writeString(directory.resolve("empty.pem"), "nothing\n");
    Path old =
        Files.writeString(
            directory.resolve("old.pem"),
            "-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----\n");
    assertRefused(
        new TlsFiles(directory.resolve("no.crt"), good.key(), good.authority()),
        "no.crt: does not exist");
    assertRefused(
        new TlsFiles(empty, good.key(), good.authority()), "empty.pem: has no certificate");
    assertRefused(
        new TlsFiles(good.certificate(), empty, good.authority()), "empty.pem: has no private key");
    assertRefused(
        new TlsFiles(good.certificate(), old, good.authority()),
        "old.pem: is not the EC key that the certificate needs");
    Path closed =
        Files.writeString(
            directory.resolve("closed.pem"),
            "-----BEGIN EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\n"
                + "AAAA\n-----END EC PRIVATE KEY-----\n");
    assertRefused(
        new TlsFiles(good.certificate(), closed, good.authority()), "the key has a password");
    assertRefused(
        new TlsFiles(good.certificate(), other.key(), good.authority()),
        "other.key: is not the key of the certificate");
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    Path foreign = new TestAuthority("others").node(elsewhere, "x").authority();
    assertRefused(
        new TlsFiles(good.certificate(), good.key(), foreign), "other nodes would refuse it");
  }

  /** As cert-manager writes keys unless it is told otherwise, and OpenSSL did for long. */
  @Test
  @Tag("slow")
  void keysInTheFormOfTheirOwnKindAreRead() throws Exception {
    for (String kind : new String[] {"RSA", "RSASSA-PSS", "EC"}) {
      TlsFiles files = ownAuthority(kind);
      NodeTls tls = NodeTls.open(files);
      assertThat(tls.isNode(shake(tls.forNodes(), tls.toNodes()))).as(kind).isTrue();

      String label = kind.equals("EC") ? "EC PRIVATE KEY" : "RSA PRIVATE KEY";
      byte[] key = Base64.getMimeDecoder().decode(withoutLabels(files.key()));
      // Behind tag and length of the whole: a version, the kind, and then the key itself.
      ByteBuffer content = part(ByteBuffer.wrap(key));
      part(content);
      part(content);
      write(files.key(), label, part(content));

      NodeTls again = NodeTls.open(files);
      assertThat(again.isNode(shake(again.forNodes(), tls.toNodes()))).as(kind).isTrue();
    }
  }

  private static String withoutLabels(Path file) throws IOException {
    return Files.readString(file).replaceAll("-----.*-----", "");
  }

  /** The content of the next element (X.690); the buffer is behind it then. */
  private static ByteBuffer part(ByteBuffer der) {
    der.get();
    int length = der.get() & 0xff;
    if (length > 0x7f) {
      int bytes = length & 0x7f;
      length = 0;
      for (int i = 0; i < bytes; i++) {
        length = length << 8 | der.get() & 0xff;
      }
    }
    ByteBuffer content = der.slice(der.position(), length);
    der.position(der.position() + length);
    return content;
  }

  /** A certificate that has signed itself, made by the JDK's tool. */
  private TlsFiles ownAuthority(String kind) throws Exception {
    Path store = directory.resolve(kind + ".p12");
    Process tool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keystore",
                store.toString(),
                "-storepass",
                "secret",
                "-alias",
                "node",
                "-dname",
                "CN=node",
                "-keyalg",
                kind)
            .redirectErrorStream(true)
            .start();
    String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(said).isZero();
    KeyStore keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
    Path certificate = directory.resolve(kind + ".crt");
    write(certificate, "CERTIFICATE", ByteBuffer.wrap(keys.getCertificate("node").getEncoded()));
    Path key = directory.resolve(kind + ".key");
    write(
        key,
        "PRIVATE KEY",
        ByteBuffer.wrap(keys.getKey("node", "secret".toCharArray()).getEncoded()));
    return new TlsFiles(certificate, key, certificate);
  }

  private static void write(Path file, String label, ByteBuffer content) throws IOException {
    byte[] bytes = new byte[content.remaining()];
    content.get(bytes);
    Files.writeString(
        file,
        "-----BEGIN "
            + label
            + "-----\n"
            + Base64.getMimeEncoder().encodeToString(bytes)
            + "\n-----END "
            + label
            + "-----\n");
  }

  private static void assertRefused(TlsFiles files, String why) {
    assertThatThrownBy(() -> NodeTls.open(files))
        .isInstanceOf(TlsException.class)
        .hasMessageContaining(why);
  }

  /** A handshake without a network; the accepting side's session. */
  private static SSLSession shake(SslContext accepting, SslContext connecting) throws IOException {
    SSLEngine server = accepting.newEngine(UnpooledByteBufAllocator.DEFAULT);
    SSLEngine client = connecting.newEngine(UnpooledByteBufAllocator.DEFAULT);
    ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
    ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < 100; round++) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
      if (idle(client) && idle(server) && toServer.position() == 0 && toClient.position() == 0) {
        return server.getSession();
      }
    }
    throw new SSLException("no end of the handshake");
  }

  private static boolean idle(SSLEngine engine) {
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    ByteBuffer plain = ByteBuffer.allocate(1 << 17);
    in.flip();
    while (in.hasRemaining() && engine.unwrap(in, plain).bytesConsumed() > 0) {
      runTasks(engine);
    }
    in.compact();
    runTasks(engine);
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
      engine.wrap(ByteBuffer.allocate(0), out);
      runTasks(engine);
    }
  }

  private static void runTasks(SSLEngine engine) {
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }
}
