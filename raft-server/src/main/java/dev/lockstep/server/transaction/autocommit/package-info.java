/** What the leader does with an autocommit write before it proposes it: locks and trial runs. */
package dev.lockstep.server.transaction.autocommit;
