/** Both sides of the SCRAM-SHA-256 login, with TLS channel binding. */
package dev.lockstep.protocol.scram;
