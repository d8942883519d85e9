package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The programs of the manual compile, and the first one prints what it should. */
final class ManualProgramsIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.threeNodes();

  private static final String DOCUMENTED_URL = "jdbc:lockstep://127.0.0.1:7400/shop";

  @TempDir private Path directory;

  /** Kills the leader inside the migration's transaction, and again before the program's write. */
  public static final class LeaderKiller extends BaseCallback {
    private static final List<String> KILLED = new ArrayList<>();

    @Override
    public boolean supports(Event event, Context context) {
      return event == Event.AFTER_EACH_MIGRATE_STATEMENT || event == Event.AFTER_MIGRATE_APPLIED;
    }

    @Override
    public void handle(Event event, Context context) {
      KILLED.forEach(LOCKSTEP::start);
      KILLED.add(LOCKSTEP.killLeader());
    }
  }

  @Test
  void firstProgramMigratesAndCounts() throws Exception {
    compileFirstProgram(UnaryOperator.identity());

    assertThat(run("Shop")).contains("1 products");
  }

  @Test
  void firstProgramRunsThroughKilledLeaders() throws Exception {
    String callback = ".callbacks(\"" + LeaderKiller.class.getName() + "\")";
    compileFirstProgram(program -> program.replace(".load()", callback + ".load()"));

    assertThat(run("Shop")).contains("1 products");
    assertThat(LeaderKiller.KILLED).hasSize(2);
    assertThat(run("Shop")).contains("2 products");
  }

  private void compileFirstProgram(UnaryOperator<String> change) throws IOException {
    String program = block("../../docs/guides/FLYWAY.md", "java");
    assertThat(program).contains('"' + DOCUMENTED_URL + '"');
    compile("Shop", change.apply(program.replace(DOCUMENTED_URL, LOCKSTEP.jdbcUrl())));
    Path migrations = Files.createDirectories(directory.resolve("db/migration"));
    Files.writeString(
        migrations.resolve("V1__product.sql"), block("../../docs/guides/FLYWAY.md", "sql"));
  }

  @Test
  void linesOfTheReadmeStoreAProduct() throws Exception {
    String lines = block("../../README.md", "java");
    assertThat(lines).contains(DOCUMENTED_URL);
    compile(
        "Readme",
        """
        import java.sql.*;
        public class Readme { public static void main(String[] args) throws Exception { %s } }
        """
            .formatted(lines.replace(DOCUMENTED_URL, LOCKSTEP.jdbcUrl())));

    run("Readme");

    try (var connection = LOCKSTEP.dataSource().getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT price FROM product WHERE id = 1")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getBigDecimal(1)).isEqualTo("4199.90");
    }
  }

  @Test
  void loopThatRunsTransactionsAgainCompiles() throws Exception {
    String imports = "import java.sql.*; import javax.sql.DataSource;";
    compile(
        "Loop",
        imports + "class Loop {" + block("../../docs/guides/TRANSACTIONS.md", "java") + "}");
  }

  /** The first block of code of a page in a language. */
  private static String block(String page, String language) throws IOException {
    Matcher block =
        Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of(page)));
    assertThat(block.find()).as("%s in %s", language, page).isTrue();
    return block.group(1);
  }

  private void compile(String name, String source) throws IOException {
    Path file = Files.writeString(directory.resolve(name + ".java"), source);
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-d", directory.toString(), file.toString());
    assertThat(result).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  /** What the program prints; Flyway finds its migrations beside it. */
  private String run(String name) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    PrintStream console = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (URLClassLoader loader = classPath()) {
      thread.setContextClassLoader(loader);
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    } finally {
      System.setOut(console);
      thread.setContextClassLoader(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  /** The program's directory, without the migrations of the examples on the tests' class path. */
  private URLClassLoader classPath() throws IOException {
    return new URLClassLoader(new URL[] {directory.toUri().toURL()}) {
      @Override
      public Enumeration<URL> getResources(String name) throws IOException {
        return name.startsWith("db/") ? findResources(name) : super.getResources(name);
      }
    };
  }
}
