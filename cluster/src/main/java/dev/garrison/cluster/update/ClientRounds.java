package dev.garrison.cluster.update;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.traits.ClientRound;

/**
 * Gives a worker's whole share of the examples to the user's own client. Immutable.
 *
 * @param shard indices into the training examples; not changed later
 */
@SuppressWarnings("ArrayRecordComponent")
public record ClientRounds(Dataset train, int[] shard, Seed draws) {

  /** Writes the model delta to the request's row, and returns the client's loss. */
  public float train(GradientRequest request, ClientRound round) {
    return train(request, round, Row.of(request.row()));
  }

  /** The same for a row of any space, in place of the request's. */
  public float train(GradientRequest request, ClientRound round, Row out) {
    Seed seed = draws.derive("step", request.number());
    Batch examples = request.poison(examples(seed));
    return request
        .lane()
        .clientDelta(request.parameters(), examples, round, seed, out, request.averages());
  }

  /** Returns all examples in a random order, since an attack may poison the first ones. */
  public Batch examples(Seed seed) {
    int[] order = shard.clone();
    Draws.shuffle(order, seed.derive("order", 0).random());
    Batch all = new Batch(train.shape(), order.length);
    for (int slot = 0; slot < order.length; slot++) {
      train.read(order[slot], all, slot);
    }
    return all;
  }
}
