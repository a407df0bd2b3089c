package dev.garrison.attacks;

import dev.garrison.core.Seed;

/**
 * A breach of the protocol instead of a proper answer.
 *
 * @param kind what is done
 * @param seed of what is drawn for it
 * @deprecated use {@link ProtocolFault}
 */
@Deprecated
public record Misbehaviour(Kind kind, Seed seed) {
  /** The constants of {@link ProtocolFault.Kind}. */
  public enum Kind {
    WRONG_LENGTH,
    WRONG_STEP,
    DUPLICATE,
    TRUNCATED,
    RANDOM_BYTES,
    OVERSIZED,
    TRICKLE;

    /** Whether the step gets the worker's proposal nevertheless. */
    public boolean arrives() {
      return toFault().arrives();
    }

    /** Whether it is counted as malformed. */
    public boolean isMalformed() {
      return toFault().isMalformed();
    }

    /** Whether something is counted as late. */
    public boolean isLate() {
      return toFault().isLate();
    }

    private ProtocolFault.Kind toFault() {
      return ProtocolFault.Kind.valueOf(name());
    }
  }

  /** Converts either type that {@link LocalAttack#misbehaviour} may return. */
  static ProtocolFault toFault(Object breach) {
    return breach instanceof Misbehaviour old
        ? new ProtocolFault(old.kind.toFault(), old.seed)
        : (ProtocolFault) breach;
  }
}
