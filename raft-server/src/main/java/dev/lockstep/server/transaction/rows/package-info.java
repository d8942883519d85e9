/** Lists the rows that writes produce at READ COMMITTED, so that the commit stores just these. */
package dev.lockstep.server.transaction.rows;
