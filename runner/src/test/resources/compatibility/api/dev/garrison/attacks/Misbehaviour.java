package dev.garrison.attacks;

import dev.garrison.core.Seed;

public record Misbehaviour(Kind kind, Seed seed) {
  public enum Kind {
    WRONG_LENGTH,
    WRONG_STEP,
    DUPLICATE,
    TRUNCATED,
    RANDOM_BYTES,
    OVERSIZED,
    TRICKLE;

    public boolean arrives() {
      return this == DUPLICATE;
    }

    public boolean isMalformed() {
      return switch (this) {
        case WRONG_LENGTH, TRUNCATED, RANDOM_BYTES, OVERSIZED -> true;
        case WRONG_STEP, DUPLICATE, TRICKLE -> false;
      };
    }

    public boolean isLate() {
      return switch (this) {
        case WRONG_STEP, DUPLICATE -> true;
        case WRONG_LENGTH, TRUNCATED, RANDOM_BYTES, OVERSIZED, TRICKLE -> false;
      };
    }
  }
}
