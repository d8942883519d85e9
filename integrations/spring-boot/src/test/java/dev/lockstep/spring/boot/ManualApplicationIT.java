package dev.lockstep.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The application of SPRING-BOOT.md compiles, and prints what the page says. */
@Tag("slow")
final class ManualApplicationIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private static final Path PAGE = Path.of("../../docs/guides/SPRING-BOOT.md");
  private static final String DOCUMENTED_URL = "jdbc:lockstep://127.0.0.1:7400/shop";
  private static final String OUTPUT = "Balances: [99.90, 0.10]";

  @TempDir private Path directory;

  @Test
  void applicationMigratesAndTransfersAnExactAmount() throws Exception {
    assertThat(block("properties")).contains(DOCUMENTED_URL);
    Files.writeString(
        directory.resolve("application.properties"),
        block("properties").replace(DOCUMENTED_URL, LOCKSTEP.jdbcUrl()));
    Files.writeString(directory.resolve("V1__account.sql"), block("sql"));
    Path source = Files.writeString(directory.resolve("Bank.java"), block("java"));
    String[] options = {"-proc:none", "-d", directory.toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();

    // Flyway's default location has the migrations of this module's other tests.
    String printed = run("--spring.flyway.locations=filesystem:" + directory);

    assertThat(printed).contains(OUTPUT);
    assertThat(PAGE).content(UTF_8).contains(OUTPUT);
  }

  /** Returns the page's first block of code in a language. */
  private static String block(String language) throws IOException {
    Matcher block =
        Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(PAGE));
    assertThat(block.find()).as(language).isTrue();
    return block.group(1);
  }

  private String run(String... args) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    PrintStream console = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      thread.setContextClassLoader(loader);
      System.setOut(new PrintStream(printed, true, UTF_8));
      loader.loadClass("bank.Bank").getMethod("main", String[].class).invoke(null, (Object) args);
    } finally {
      System.setOut(console);
      thread.setContextClassLoader(before);
    }
    return printed.toString(UTF_8);
  }
}
