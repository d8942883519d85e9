/** A transaction's steps: their requests and outcomes, and what they depend on. */
package dev.lockstep.server.transaction.script;
