package dev.garrison.sites.server;

import java.util.List;

/**
 * Which sites a run has, and which it waits for.
 *
 * @param step steps made so far
 * @param needed sites that the run needs to begin, and after that the proposals that a step needs
 * @param present the connected sites that have a seat
 * @param absent those that have a seat, or would get one, and are not connected
 * @param owing those present from which the current step has no proposal yet
 */
public record Attendance(
    long step, int needed, List<String> present, List<String> absent, List<String> owing) {}
