package dev.lockstep.server.cli.common;

/**
 * An option's value from the environment or the settings file.
 *
 * @param value the value, without surrounding spaces
 * @param origin where it was set, for error messages
 */
record Setting(String value, String origin) {}
