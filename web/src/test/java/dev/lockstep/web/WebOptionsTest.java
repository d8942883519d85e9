package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.tls.HttpsCertificate;
import dev.lockstep.server.tls.TlsFiles;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.TestAuthority;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WebOptionsTest {
  @Test
  void outsideLoopbackAPortNeedsTlsEvenIfItIsDeclaredInsecure() {
    assertThatThrownBy(() -> new WebOptions("0.0.0.0", 0, null, false, true, List.of(), List.of()))
        .hasMessageContaining("--web-tls-cert");
  }

  @Test
  void outsideLoopbackAPortNeedsUsers(@TempDir Path directory) throws IOException {
    TlsFiles files = new TestAuthority("web").node(directory, "n1");
    HttpsCertificate certificate = new HttpsCertificate(files.certificate(), files.key());

    assertThat(
            new WebOptions("0.0.0.0", 0, certificate, false, false, List.of(), List.of())
                .requiresUsers())
        .isTrue();
    assertThat(WebOptions.loopback(0).requiresUsers()).isFalse();
  }

  @Test
  void aRenewedCertificateCountsOnceItsKeyIsThere(@TempDir Path directory, @TempDir Path renewal)
      throws IOException {
    TestAuthority authority = new TestAuthority("web");
    TlsFiles files = authority.node(directory, "n1");
    TlsFiles renewed = authority.node(renewal, "n1");
    HttpsCertificate certificate = new HttpsCertificate(files.certificate(), files.key());
    SslContext first = certificate.context();

    Files.move(renewed.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    certificate.readIfChanged();
    assertThat(certificate.context()).isSameAs(first);

    Files.move(renewed.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    certificate.readIfChanged();
    assertThat(certificate.context()).isNotSameAs(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "null", "app.example.com", "https://app.example.com/"})
  void anOriginIsASchemeWithAHost(String origin) {
    assertThatThrownBy(
            () -> new WebOptions("127.0.0.1", 0, null, false, false, List.of(), List.of(origin)))
        .hasMessageContaining("--web-origins");
  }
}
