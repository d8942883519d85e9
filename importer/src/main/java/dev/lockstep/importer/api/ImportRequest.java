package dev.lockstep.importer.api;

import java.nio.file.Path;
import java.util.Map;

/**
 * A file to import, and the user's choices for each kind of file that it may be.
 *
 * @param file a regular file, because an import reads it several times
 * @param table the table for the rows of a CSV file; null to take the file's name
 * @param settings the settings in the manifest of a backup; empty without one
 */
public record ImportRequest(
    Path file,
    String table,
    ImportOptions options,
    CsvOptions csv,
    ScriptOptions script,
    Map<String, String> settings) {}
