package dev.garrison.cluster.update;

import dev.garrison.core.Seed;
import java.util.random.RandomGenerator;

/** The random numbers of one stage in one worker. One thread at a time. */
@FunctionalInterface
interface RandomSource {
  /** The stage's seed. A secret source gives a new one at each call. */
  Seed seed();

  /** The generator of a step or a gradient. A secret source never repeats itself. */
  default RandomGenerator generator(long number) {
    return seed().derive("generator", number).random();
  }
}
