/** What all commands share: flags, settings, exit codes and progress output. */
package dev.lockstep.server.cli.common;
