package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.ByteSource;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.objectives.Objective;
import java.util.Optional;

/**
 * What must be the same at the parameter server and on all nodes of a run, besides Garrison itself.
 *
 * @param data of the experiment
 * @param plugins as returned by {@link #plugins}, and the hashes of a user's model
 * @param modelFile contents of the file that the model comes from, if it comes from any; nodes get
 *     them from the parameter server
 */
public record SharedSetup(
    DataFingerprint data, ImmutableMap<String, String> plugins, Optional<ByteSource> modelFile) {
  private static final ImmutableList<Class<?>> BUILT_ON_NODES =
      ImmutableList.of(
          Experiment.class,
          Model.class,
          Partition.class,
          Objective.class,
          LocalAttack.class,
          Codec.class);

  /**
   * Hashes of the code of the user's plugins, which an edit of an unrelated class leaves unchanged;
   * only for plugins that nodes build too. Reads their files.
   */
  public static ImmutableMap<String, String> plugins(PluginRegistry registry) {
    return registry.codeHashes(BUILT_ON_NODES);
  }
}
