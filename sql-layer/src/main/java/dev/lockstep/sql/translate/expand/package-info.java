/**
 * Expands syntax and functions that SQLite lacks into those that it has, without knowing any types.
 */
package dev.lockstep.sql.translate.expand;
