/** Tests of what connections to a database of PostgreSQL's kind have from pgjdbc. */
package dev.lockstep.testkit.dialect;
