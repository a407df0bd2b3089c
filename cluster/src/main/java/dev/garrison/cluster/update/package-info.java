/** The stages that turn a worker's examples into its update. Not API. */
package dev.garrison.cluster.update;
