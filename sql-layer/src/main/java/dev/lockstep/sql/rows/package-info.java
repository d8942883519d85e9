/** Which rows a statement touches, so that transactions on other rows need not wait for it. */
package dev.lockstep.sql.rows;
