package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.garrison.experiments.tuning.GraphSession;
import dev.garrison.experiments.tuning.WeightForms;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;

/**
 * Computes a session's {@link WeightForms} once for all gradients at the same {@link Parameters}.
 * It holds those of one vector only; a gradient at another one meanwhile computes its own, to the
 * same bits. Any thread.
 */
final class SharedWeights implements AutoCloseable {
  private final ImmutableList<Operand<?>> feeds;
  private final SessionCall call;

  /** Only compared, so it may be closed. */
  @GuardedBy("this")
  private Parameters reserved;

  @GuardedBy("this")
  private int users;

  @GuardedBy("this")
  private boolean closed;

  @GuardedBy("call")
  private Parameters computed;

  private SharedWeights(GraphSession session, Operand<?> parameters, WeightForms forms) {
    feeds = forms.uses();
    call =
        new SessionCall(session.session(), session.graph(), List.of(parameters), forms.sources());
  }

  /** Returns nothing if the graph has too little to share. */
  static Optional<SharedWeights> of(GraphSession session, Operand<?> parameters) {
    return WeightForms.in(session.graph(), parameters.op().name())
        .map(forms -> new SharedWeights(session, parameters, forms));
  }

  /** The last feeds of a call that takes the values. */
  ImmutableList<Operand<?>> feeds() {
    return feeds;
  }

  /** Keeps the values at these parameters until {@link #release}, unless others are in use. */
  synchronized boolean tryReserve(Parameters parameters) {
    if (closed || (users > 0 && !parameters.equals(reserved))) {
      return false;
    }
    reserved = parameters;
    users++;
    return true;
  }

  /** Gives a call the values at the reserved parameters. The session is not closed meanwhile. */
  void feed(SessionCall gradient, Parameters parameters) {
    synchronized (call) {
      if (!parameters.equals(computed)) {
        computed = null;
        call.release();
        call.run(parameters.tensor());
        computed = parameters;
      }
      gradient.feedLast(call);
    }
  }

  synchronized void release() {
    users--;
  }

  /** Frees the values, which nobody has reserved. */
  @Override
  public synchronized void close() {
    closed = true;
    call.release();
    call.close();
  }
}
