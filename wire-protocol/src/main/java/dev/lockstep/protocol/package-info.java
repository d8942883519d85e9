/**
 * The protocol between clients and nodes. Each message is a record that encodes and decodes itself.
 * The package also defines the size limits and the encoding of values and rows. {@code
 * docs/internals/PROTOCOL.md} describes the order in which messages are exchanged.
 */
package dev.lockstep.protocol;
