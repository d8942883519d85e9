/**
 * The leader's upkeep: planner statistics, the retention of feeds, resetting the clock, and
 * stepping down after a fault.
 */
package dev.lockstep.server.maintenance;
