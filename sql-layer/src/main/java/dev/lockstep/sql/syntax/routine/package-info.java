/**
 * Parses the definitions of routines and of their triggers, and bodies in PL/pgSQL. Unquoted names
 * become lower case. The SQL inside a body stays text, which takes the usual pipeline later.
 */
package dev.lockstep.sql.syntax.routine;
