/** An application that reads its catalog from a local replica. */
package dev.lockstep.examples.replica;
