package dev.garrison.cluster.pools;

import java.util.List;
import java.util.Set;

/**
 * A pool whose workers lose their state with their connection, and get the server's copy when they
 * return. A worker is <em>reset</em> if that copy is outdated. The training loop calls it.
 */
public interface RestoringPool {
  /**
   * Names the classes of a worker's local attacks, before the first step. An attacker whose classes
   * are unknown is assumed to keep state that its proposals do not reveal.
   *
   * @param keptVectors how many vectors of the model's length these attacks keep together
   */
  void declareAttacks(int worker, List<Class<?>> attacks, long keptVectors);

  /**
   * Tells how many workers may lie, before any state is taken. So many cannot hold up checkpoints
   * by sending their state slowly.
   */
  void declareByzantine(int workers);

  /** Tells that no step follows, so that the next state is worth a wait for slow workers. */
  void expectLastState();

  /** Returns the workers whose first proposal after a reset was used since the last call. */
  Set<Integer> takeResets();

  /** Returns the workers for which the state that the pool has just returned is outdated. */
  Set<Integer> outdatedWorkers();
}
