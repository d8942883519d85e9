package dev.lockstep.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One bash process that keeps its variables and background jobs between blocks of commands. */
final class BashSession implements AutoCloseable {
  private final Path transcript;
  private final Duration patience;
  private final Process bash;
  private final Writer input;

  private int blocks;
  private int blockOffset;

  BashSession(Path directory, Duration patience) throws IOException {
    this.patience = patience;
    transcript = directory.resolve("transcript.txt");
    ProcessBuilder builder =
        new ProcessBuilder("bash")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(transcript.toFile()));
    builder.environment().put("TMPDIR", directory.toString());
    bash = builder.start();
    input = bash.outputWriter(UTF_8);
    input.write("trap 'outcome=failed' ERR\n");
  }

  /** Runs a block of commands, and returns whether all its foreground commands succeeded. */
  boolean run(String commands) throws IOException {
    blockOffset = transcript().length();
    blocks++;
    String end = ": end of block " + blocks + ".";
    input.write("outcome=ok\n{\n" + commands + "} </dev/null\necho \"$outcome" + end + "\"\n");
    input.flush();
    await().atMost(patience).untilAsserted(() -> assertThat(output()).as(commands).contains(end));
    return output().contains("ok" + end);
  }

  /** Returns what was printed since the last block began, also by background jobs. */
  String output() throws IOException {
    return transcript().substring(blockOffset);
  }

  String transcript() throws IOException {
    // Unlike Files.readString, this tolerates a character that is only half written.
    return new String(Files.readAllBytes(transcript), UTF_8);
  }

  @Override
  public void close() {
    List<ProcessHandle> jobs = bash.descendants().toList();
    bash.destroyForcibly();
    jobs.forEach(ProcessHandle::destroyForcibly);
  }
}
