/** Converts between the values of Java and those that nodes store and send. */
package dev.lockstep.jdbc.value;
