/** The command {@code lockstep check}, which tries migrations on a throwaway node. */
package dev.lockstep.cli.check;
