package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * An SQL file, which can be read as often as need be.
 *
 * @param charset its encoding, if it does not show it
 * @param foreign says its statements in SQLite's words; null if they are in those
 */
record DumpFile(Path path, Charset charset, ForeignDump foreign) {
  DumpReader open() throws IOException, ImportException {
    return new DumpReader(this);
  }
}
