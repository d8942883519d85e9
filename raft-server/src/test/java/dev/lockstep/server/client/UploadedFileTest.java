package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.StateRequest.Upload;
import dev.lockstep.server.request.RefusedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UploadedFileTest {
  private static final UUID TOKEN = new UUID(1, 2);
  private static final byte[] CONTENT = {1, 2, 3, 4, 5};

  @TempDir Path directory;

  private static Upload part(int from, int to) {
    CRC32C checksum = new CRC32C();
    checksum.update(CONTENT, 0, to);
    return new Upload(
        TOKEN,
        CONTENT.length,
        from,
        Arrays.copyOfRange(CONTENT, from, to),
        (int) checksum.getValue());
  }

  @Test
  void fileHasItsNameFromItsLastPartUntilTheDisconnect() throws Exception {
    UploadedFile upload = new UploadedFile(directory);
    Path file = directory.resolve(TOKEN + ".db");

    upload.append(part(0, 2));
    assertThat(file).doesNotExist();
    upload.append(part(2, 5));
    assertThat(file).hasBinaryContent(CONTENT);

    upload.close(Runnable::run);
    assertThatThrownBy(() -> upload.append(part(0, 2))).isInstanceOf(RefusedException.class);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void wrongPartEndsTheUpload() throws Exception {
    UploadedFile upload = new UploadedFile(directory);
    Upload damaged = new Upload(TOKEN, 5, 2, new byte[] {3, 4, 6}, part(2, 5).checksum());
    Upload huge = new Upload(TOKEN, Long.MAX_VALUE, 0, new byte[0], 0);

    for (Upload wrong : List.of(part(3, 5), damaged, huge)) {
      upload.append(part(0, 2));
      assertThatThrownBy(() -> upload.append(wrong)).isInstanceOf(RefusedException.class);
      assertThat(directory).isEmptyDirectory();
    }
  }
}
