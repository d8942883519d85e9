/** Result sets and arrays, with their metadata. */
package dev.lockstep.jdbc.result;
