package dev.lockstep.parsers;

import static dev.lockstep.parsers.Growth.CLASSES;
import static dev.lockstep.parsers.Growth.check;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * As {@link LongTextPropertyTest}, for files that tools and nodes read, for passwords and for the
 * messages of the protocol.
 */
@Tag("slow")
final class LongFilePropertyTest {
  private static final int TRIES = 100;
  private static Path file;

  @BeforeContainer
  static void create() throws IOException {
    file = Files.createTempFile("long", ".txt");
  }

  @AfterContainer
  static void delete() throws IOException {
    Files.delete(file);
  }

  private static Path holding(String text) throws IOException {
    return Files.writeString(file, text);
  }

  @Provide
  Arbitrary<RepeatedText> scripts() {
    return RepeatedText.of(
        "a ",
        "'",
        "\"",
        "[",
        "]",
        ";",
        "; ",
        "\n",
        "\\d\n",
        "/*",
        "*/",
        "--",
        "END",
        "CREATE TRIGGER ",
        "BEGIN ",
        "(1, 'a;'),\n");
  }

  @Property(tries = TRIES)
  void scriptsOfTheShell(@ForAll("scripts") RepeatedText text) throws Exception {
    check(text, script -> CLASSES.call("cli.shell.WholeScript", "read", script));
  }

  @Provide
  Arbitrary<RepeatedText> tables() {
    return RepeatedText.of("a", " ", ",", "\"", "\"\"", "\n", "\r\n", "é", "1,5");
  }

  @Property(tries = TRIES)
  void commaSeparatedValues(@ForAll("tables") RepeatedText text) throws Exception {
    check(text, csv -> CLASSES.call("importer.csv.WholeFile", "csv", holding(csv)));
  }

  @Provide
  Arbitrary<RepeatedText> cells() {
    return RepeatedText.of(
        "1", "12", ",", ".", "'", " ", "-", "+", "(", ")", "e", "$", "EUR", "0x", "ff", "2026", "/",
        ":", "May ", "st", "T", "\u00a0");
  }

  @Property(tries = TRIES)
  void numbersDatesAndTruthValues(@ForAll("cells") RepeatedText text) throws Exception {
    check(text, cell -> CLASSES.call("importer.csv.WholeFile", "cell", cell));
  }

  @Provide
  Arbitrary<RepeatedText> settings() {
    return RepeatedText.of(
        "a",
        "=",
        " ",
        "#",
        "\n",
        "-----BEGIN ",
        "CERTIFICATE",
        "-----",
        "\n-----END ",
        "MIIB",
        "-");
  }

  @Property(tries = TRIES)
  void settingsAndCertificates(@ForAll("settings") RepeatedText text) throws Exception {
    check(text, lines -> CLASSES.call("server.cli.common.SettingsFile", "read", holding(lines)));
    check(
        text, pem -> CLASSES.callOn(CLASSES.make("server.tls.PemFile", file, pem), "certificates"));
  }

  @Provide
  Arbitrary<RepeatedText> logins() {
    return RepeatedText.of(
        "SCRAM-SHA-256$",
        "4096",
        ":",
        "$",
        "QUJD",
        "=",
        ",",
        "n",
        "r=",
        "p=",
        "s3://",
        "/",
        "?",
        "&",
        "%41");
  }

  @Property(tries = TRIES)
  void passwordsAndPlacesOfBackups(@ForAll("logins") RepeatedText text) throws Exception {
    check(text, login -> CLASSES.call("protocol.scram.ScramServer", "attributes", login));
    check(text, verifier -> CLASSES.call("protocol.scram.ScramVerifier", "parse", verifier));
    check(text, url -> CLASSES.call("server.store.StoreLocation", "isUrl", url));
    check(text, url -> CLASSES.call("server.store.StoreLocation", "parse", url));
  }

  /** Of as many rows as the text has characters, each with the text's first ones. */
  @Property(tries = TRIES)
  void requestsOfTheProtocol(@ForAll("cells") RepeatedText text) throws Exception {
    check(
        text,
        values -> {
          Object[] row = {1L, null, 0.5, text.piece(), new byte[3]};
          WireWriter out = new WireWriter();
          Frame.encode(out, 1, execute(Collections.nCopies(values.length(), row)));
          byte[] content = Arrays.copyOfRange(out.buffer(), Frame.LENGTH_BYTES, out.size());
          CLASSES.call("protocol.Frame", "decodeFromClient", (Object) content);
        });
  }

  private static ClientMessage execute(List<Object[]> rows) {
    return new ClientMessage.Execute(
        SessionId.NONE,
        0,
        0,
        null,
        false,
        Expectation.ANY,
        GeneratedKeys.NONE,
        0,
        0,
        0,
        Consistency.LINEARIZABLE,
        0,
        0,
        RowsSeen.NONE,
        List.of(new StatementCall("INSERT INTO t VALUES (?, ?, ?, ?, ?)", rows)));
  }
}
