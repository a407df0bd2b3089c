package dev.garrison.experiments.traits;

import dev.garrison.aggregators.python.ClientMemory;

/**
 * What a user's own client is told about a round, as a site would be.
 *
 * @param step number of the server's step, from 0
 * @param localSteps the run's number of local steps, which the client need not follow
 * @param rate the run's local learning rate at this step, likewise
 * @param memory the worker's, which the round changes
 * @param isHostile whether the worker attacks in this round, with any client of the attackers
 */
public record ClientRound(
    long step, int localSteps, float rate, ClientMemory memory, boolean isHostile) {}
