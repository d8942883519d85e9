/** The command {@code lockstep feed}, which shows change feeds. */
package dev.lockstep.cli.feed;
