/** Imports SQL files: splits them into statements, and executes these. */
package dev.lockstep.importer.script;
