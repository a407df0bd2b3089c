package dev.garrison.attacks;

import dev.garrison.core.Batch;
import java.time.Duration;
import java.util.Optional;

public non-sealed interface LocalAttack extends Attack {
  default void poison(long step, Batch batch) {}

  default boolean tamper(long step, float[] proposal) {
    return true;
  }

  default Duration delay(long step) {
    return Duration.ZERO;
  }

  default Optional<Misbehaviour> misbehaviour(long step) {
    return Optional.empty();
  }
}
