package dev.lockstep.protocol.scram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ScramTest {
  private static final byte[] BINDING = "certificate".getBytes(StandardCharsets.UTF_8);
  private final ScramVerifier verifier = ScramVerifier.of("pencil");

  private static String logIn(ScramClient client, ScramServer server) {
    String proof = server.check(client.answer(server.challenge(client.first())));
    assertThat(proof == null || client.isProof(proof)).isTrue();
    return proof;
  }

  /** The example of RFC 7677, section 3. */
  @Test
  void answersAsTheStandardSays() {
    ScramVerifier example =
        ScramVerifier.of("pencil", Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ=="), 4096);
    ScramServer server = new ScramServer(example, null, "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0");
    assertThat(server.challenge("n,,n=user,r=rOprNGfwEbeRWgbNEkqO"))
        .isEqualTo(
            "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
    assertThat(
            server.check(
                "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,"
                    + "p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="))
        .isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
  }

  @Test
  void bothSidesProveThatTheyKnowThePassword() {
    assertThat(logIn(new ScramClient("pencil", null), new ScramServer(verifier, null))).isNotNull();
    assertThat(logIn(new ScramClient("pencil", BINDING), new ScramServer(verifier, BINDING)))
        .isNotNull();
    assertThat(logIn(new ScramClient("pen", null), new ScramServer(verifier, null))).isNull();
    assertThat(logIn(new ScramClient("", null), new ScramServer(verifier, null))).isNull();
    ScramClient client = new ScramClient("pencil", null);
    assertThat(client.isProof("v=")).isFalse();
  }

  @Test
  void passwordsThatLookTheSameAreTheSame() {
    ScramVerifier composed = ScramVerifier.of("caf\u00e9\u00a0x");
    assertThat(logIn(new ScramClient("cafe\u0301 x", null), new ScramServer(composed, null)))
        .isNotNull();
  }

  @Test
  void nothingHeardBeforeIsOfUse() {
    ScramClient client = new ScramClient("pencil", null);
    ScramServer server = new ScramServer(verifier, null);
    String answer = client.answer(server.challenge(client.first()));
    assertThat(server.check(answer)).isNotNull();
    assertThat(server.check(answer)).isNull();

    ScramServer another = new ScramServer(verifier, null);
    another.challenge(client.first());
    assertThat(another.check(answer)).isNull();
  }

  @Test
  void somebodyBetweenTheTwoIsNoticed() {
    // He has a certificate of his own.
    assertThat(
            logIn(
                new ScramClient("pencil", "his".getBytes(StandardCharsets.UTF_8)),
                new ScramServer(verifier, BINDING)))
        .isNull();
    // He speaks plain text with the client, and TLS with the node.
    assertThatThrownBy(
            () -> new ScramServer(verifier, BINDING).challenge(new ScramClient("x", null).first()))
        .hasMessageContaining("somebody between the two");
    // He changes the client's word about it.
    ScramClient client = new ScramClient("pencil", null);
    ScramServer server = new ScramServer(verifier, BINDING);
    String challenge = server.challenge(client.first().replaceFirst("^y", "n"));
    assertThat(server.check(client.answer(challenge))).isNull();
  }

  @Test
  void aNodeCannotMakeGuessingCheap() {
    ScramClient client = new ScramClient(new ScramPassword("pencil"), null, "abc");
    assertThatThrownBy(() -> client.answer("r=abcdef,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=1"))
        .hasMessageContaining("iterations");
    assertThatThrownBy(() -> client.answer("r=abcdef,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=999999999"))
        .hasMessageContaining("iterations");
    assertThatThrownBy(() -> client.answer("r=abc,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096"))
        .hasMessageContaining("not for this login");
  }

  @Test
  void nonsenseIsRefused() {
    for (String first :
        new String[] {
          "", "n", "n,", "x,,r=a", "n,a=admin,r=a", "n,,m=1,r=a", "n,,n=", "p=x,,r=a"
        }) {
      assertThatThrownBy(() -> new ScramServer(verifier, null).challenge(first))
          .as(first)
          .isInstanceOf(ProtocolException.class);
    }
    for (String last : new String[] {"", "p=", ",p=", "c=biws,r=a,p=?", "c=biws,r=a,p=AAAA"}) {
      ScramServer server = new ScramServer(verifier, null);
      server.challenge("n,,n=,r=a");
      assertThat(server.check(last)).as(last).isNull();
    }
    assertThat(new ScramServer(verifier, null).check("c=biws,r=a,p=AAAA")).isNull();
  }

  @Test
  void aVerifierIsReadAsItIsWrittenAndNeverPrinted() {
    ScramVerifier read = ScramVerifier.parse(verifier.toText());
    assertThat(read.toText()).isEqualTo(verifier.toText());
    assertThat(logIn(new ScramClient("pencil", null), new ScramServer(read, null))).isNotNull();
    assertThat(verifier.toString()).isEqualTo("SCRAM-SHA-256");
    for (String none : new String[] {"", "pencil", "SCRAM-SHA-256$4096:AAAA$AAAA:AAAA"}) {
      assertThat(ScramVerifier.parse(none)).as(none).isNull();
    }
  }

  @Test
  void anUnknownUserIsAskedLikeAKnownOne() {
    byte[] secret = {1, 2, 3};
    assertThat(ScramVerifier.ofUnknown("ann", secret).salt())
        .isEqualTo(ScramVerifier.ofUnknown("ann", secret).salt())
        .isNotEqualTo(ScramVerifier.ofUnknown("bob", secret).salt())
        .hasSameSizeAs(verifier.salt());
    assertThat(
            logIn(
                new ScramClient("", null),
                new ScramServer(ScramVerifier.ofUnknown("ann", secret), null)))
        .isNull();
  }
}
