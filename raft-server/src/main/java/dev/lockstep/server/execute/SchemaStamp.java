package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.state.Definitions;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.Set;

/**
 * Identifies one version of the committed schema, so that schema changes can be detected.
 *
 * @param version SQLite's schema version counter; not comparable between nodes
 * @param triggerDigest a hash of the triggers and views ({@link Command#triggerDigest}); 0 if the
 *     cluster still uses a log format without that hash
 * @param wholeDigest a hash of all definitions; 0 before {@link FirstFormat#WHOLE_TRIGGER_DIGEST}
 * @param isStandard whether the database is in the standard SQL mode
 * @param views the names of all views and virtual tables in lower case
 */
public record SchemaStamp(
    int version,
    int triggerDigest,
    int wholeDigest,
    boolean isStandard,
    Set<String> views,
    Definitions definitions) {}
