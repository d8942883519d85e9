/** The {@code lockstep sql} shell, which runs SQL interactively or from scripts. */
package dev.lockstep.cli.shell;
