/**
 * Trains on data that no single process holds. Not an API.
 *
 * <p>A {@code Manifest} lists the shards and gives them to workers. A host's {@code ShardStore}
 * verifies its own and decodes each once into a {@code RowFile}, from which batches are drawn.
 */
package dev.garrison.experiments.shards;
