package dev.lockstep.cli.feed;

import picocli.CommandLine.Command;

/** The {@code lockstep feed} command, which only groups its subcommands. */
@Command(
    name = "feed",
    description = "Shows the changes of a feed as they are committed.",
    mixinStandardHelpOptions = true,
    subcommands = TailCommand.class)
public final class FeedCommand {}
