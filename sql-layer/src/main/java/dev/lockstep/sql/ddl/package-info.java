/**
 * Translates definitions. In the standard mode, {@code handler} works out what a statement means
 * for other objects. In both modes, {@code plan} chooses SQLite's statements for one object.
 */
package dev.lockstep.sql.ddl;
