/** Builds the attacks that run inside workers, for the data of a run. */
package dev.garrison.cluster.attack;
