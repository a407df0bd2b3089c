package dev.garrison.cluster;

import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Stands for memory that runs out in a worker, at a moment to choose. */
@Plugin(name = "exhausted", summary = "throws an error")
public final class ExhaustedAttack implements LocalAttack, Stateful {
  /** What the worker is doing then. */
  public enum Moment {
    COMPUTING,
    ANSWERING,
    SAVING
  }

  private final Moment moment;

  /** The registry's. */
  public ExhaustedAttack(@Arg(name = "moment", help = "when") Moment moment) {
    this.moment = moment;
  }

  @Override
  public boolean tamper(long step, float[] proposal) {
    fail(Moment.COMPUTING);
    return true;
  }

  @Override
  public Duration delay(long step) {
    return moment == Moment.ANSWERING ? Duration.ofMillis(1) : Duration.ZERO;
  }

  /** Without a seed, a node that acts it out throws while it sends. */
  @Override
  public Optional<ProtocolFault> protocolFault(long step) {
    return moment == Moment.ANSWERING
        ? Optional.of(new ProtocolFault(ProtocolFault.Kind.RANDOM_BYTES, null))
        : Optional.empty();
  }

  @Override
  public Map<String, float[]> state() {
    fail(Moment.SAVING);
    return Map.of();
  }

  @Override
  public void restore(Map<String, float[]> state) {}

  private void fail(Moment now) {
    if (moment == now) {
      throw new OutOfMemoryError("Java heap space");
    }
  }
}
