/**
 * Defines forms of the standard mode by simpler SQL, as the function table defines functions. The
 * binder chooses a paraphrase, gives it names and numbers, and inlines the result.
 */
package dev.lockstep.sql.type.paraphrase;
