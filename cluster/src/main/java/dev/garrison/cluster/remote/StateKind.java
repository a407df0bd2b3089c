package dev.garrison.cluster.remote;

import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.List;

/** What a worker's proposals reveal of the state that it keeps between steps. */
enum StateKind {
  /** The worker keeps nothing. */
  NONE,
  /** It keeps only its momentum, which follows from its finite proposals. */
  SENT,
  /** The server learns the state only by asking for it. */
  HIDDEN;

  /** Classifies a worker by its stages, its codec and the classes of its local attacks. */
  static StateKind of(UpdateSpec update, Codec codec, List<Class<?>> attacks) {
    boolean hasErrorFeedback = codec instanceof SparseCodec sparse && !sparse.sharesMask();
    if (hasErrorFeedback || attacks.stream().anyMatch(Stateful.class::isAssignableFrom)) {
      return HIDDEN;
    }
    if (update.memories().isEmpty()) {
      return NONE;
    }
    boolean isUnchanged =
        codec instanceof Float32 && attacks.stream().noneMatch(StateKind::tampers);
    return isUnchanged && update.yieldsItsState() ? SENT : HIDDEN;
  }

  /** Whether an attack overrides the only method that can change a finished proposal. */
  private static boolean tampers(Class<?> attack) {
    return Arrays.stream(attack.getMethods())
        .filter(method -> method.getName().equals("tamper"))
        .anyMatch(method -> method.getDeclaringClass() != LocalAttack.class);
  }
}
