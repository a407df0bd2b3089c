package dev.garrison.cluster.pools;

import dev.garrison.core.DataShape;
import dev.garrison.experiments.Model;
import java.util.List;
import java.util.Map;

/** Sites that train named tensors, some of which may be frozen. The training loop calls it. */
public interface TensorSites {
  /** By seat, the frozen tensors that a site says it changed for its latest answer, if any. */
  Map<Integer, List<String>> changedFrozen();

  /**
   * Offers the sites a model with the same parameters and more state, and gives them time to join
   * again.
   *
   * @param step the next one that they are asked for
   */
  void replaceModel(Model model, DataShape shape, long step);
}
