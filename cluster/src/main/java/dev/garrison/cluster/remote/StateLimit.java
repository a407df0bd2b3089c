package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.StateKeys;
import java.util.Optional;

/**
 * The state that one worker can have, which is all that the server takes from it.
 *
 * @param dimension d
 * @param names of the vectors that its stages and its codec keep, each of length d
 * @param attackValues the most values in all vectors of its local attacks
 * @param attackVectors the most vectors of its local attacks, however short
 */
record StateLimit(
    int dimension, ImmutableSet<String> names, long attackValues, long attackVectors) {
  /** Values for an attack's short vectors, such as its counters. */
  private static final long SHORT_VALUES = 1 << 16;

  private static final int SHORT_VECTORS = 16;

  /** Returns the limit of a worker that runs no attack with state. */
  static StateLimit of(UpdateSpec update, Codec codec, int dimension) {
    ImmutableSet.Builder<String> names = ImmutableSet.<String>builder().addAll(update.memories());
    if (codec instanceof SparseCodec sparse && !sparse.sharesMask()) {
      names.add(StateKeys.UNSENT);
    }
    return new StateLimit(dimension, names.build(), 0, 0);
  }

  /** Returns this limit for a worker whose attacks keep so many vectors of length d. */
  StateLimit withAttacks(long kept) {
    return new StateLimit(
        dimension, names, kept * dimension + SHORT_VALUES, 2 * kept + SHORT_VECTORS);
  }

  /** Returns why a further vector is not within this limit; empty if it is. */
  Optional<String> objection(String name, long length) {
    if (names.contains(name)) {
      return length == dimension
          ? Optional.empty()
          : Optional.of(
              "a state \"%s\" of %s values instead of %d"
                  .formatted(name, Long.toUnsignedString(length), dimension));
    }
    if (!name.startsWith(StateKeys.ATTACK) || attackValues + attackVectors == 0) {
      return Optional.of("a state \"" + name + "\" that its workers cannot have");
    }
    if (attackVectors == 0 || length < 0 || length > Math.min(attackValues, Integer.MAX_VALUE)) {
      return Optional.of("more state than its attack declares by keptVectors");
    }
    return Optional.empty();
  }

  /** Returns what is left after a vector without an objection. */
  StateLimit after(String name, long length) {
    return names.contains(name)
        ? this
        : new StateLimit(dimension, names, attackValues - length, attackVectors - 1);
  }
}
