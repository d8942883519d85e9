/** Access control: holds the committed users, their password verifiers and their privileges. */
package dev.lockstep.server.access;
