package dev.lockstep.server.backup;

import java.io.IOException;
import java.nio.file.Path;

/** Downloads a file on demand. Files mirrored from an object store are empty until fetched. */
public interface FileFetcher {
  /** Does nothing; for local files. */
  FileFetcher NONE =
      new FileFetcher() {
        @Override
        public void fetch(Path file) {
          // Local files need no download.
        }

        @Override
        public void release(Path file) {
          // Local files are kept.
        }
      };

  /** Returns when the file has its content. */
  void fetch(Path file) throws IOException;

  /** The content is not needed any more, or can be fetched again. */
  void release(Path file) throws IOException;
}
