package io.quorate.loadgen.engine.client;

import java.io.PrintStream;
import java.util.List;

/**
 * The environment in which a command runs.
 *
 * @param out where results go
 * @param terminal whether {@code out} is a terminal
 * @param stop the user's request to stop
 * @param nodeCommand the command that starts a node
 */
public record CommandContext(
    PrintStream out, boolean terminal, StopSignal stop, List<String> nodeCommand) {}
