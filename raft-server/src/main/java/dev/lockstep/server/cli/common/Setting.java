package dev.lockstep.server.cli.common;

/**
 * The value of an option that was not given by a flag.
 *
 * @param value as it stands there, without spaces around it
 * @param origin where it stands, for messages
 */
record Setting(String value, String origin) {}
