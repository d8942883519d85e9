/** SQL functions written in Java, which give the same result on every replica. */
package dev.lockstep.sql.runtime.function;
