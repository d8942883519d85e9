package dev.lockstep.importer.script;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.importer.foreign.ForeignDump;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * An SQL file that can be read repeatedly.
 *
 * @param charset the encoding, unless the file is recognised as UTF-16
 * @param foreign translates the file; null if it is in SQLite's dialect
 */
record DumpFile(Path path, Charset charset, ForeignDump foreign) {
  StatementSource open() throws IOException, ImportException {
    return foreign == null ? new DumpReader(path, charset) : foreign.open();
  }
}
