/** PostgreSQL's regular expressions, in bounded time and independent of the JDK. */
package dev.lockstep.sql.runtime.regex;
