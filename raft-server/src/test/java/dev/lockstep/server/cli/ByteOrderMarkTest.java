package dev.lockstep.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a login may be saved by an editor of Windows. */
final class ByteOrderMarkTest {
  @TempDir private Path directory;

  @Test
  void fileOfArgumentsLosesItsMark() throws IOException {
    Path file = write("\uFEFF--user admin # a comment\r\n--tls-ca \"my work/ca.crt\"\r\n");

    assertThat(ArgumentFiles.expandMarked("status", "@" + file, "@missing"))
        .containsExactly("status", "--user", "admin", "--tls-ca", "my work/ca.crt", "@missing");
  }

  @Test
  void passwordLosesItsMarkButTheSecretOfAClusterDoesNot() throws IOException {
    Path file = write("\uFEFFsesame\r\n");

    assertThat(Secret.readNewPassword(file).text()).isEqualTo("sesame");
    assertThat(Secret.read(file).text()).isEqualTo("\uFEFFsesame");
  }

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("file"), text);
  }
}
