/**
 * What only old data formats need. Replicas execute this code for old entries, so its results never
 * change, and it uses no translator.
 */
package dev.lockstep.server.legacy;
