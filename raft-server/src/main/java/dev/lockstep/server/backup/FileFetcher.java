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
          // A local file is not a downloaded copy, so it must not be discarded.
        }
      };

  /** Downloads the file's content if necessary, blocking until it is available. */
  void fetch(Path file) throws IOException;

  /** Allows the file's downloaded content to be discarded. The file can be fetched again later. */
  void release(Path file) throws IOException;
}
