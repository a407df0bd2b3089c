package dev.garrison.experiments;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.Version;
import dev.garrison.core.bytecode.UserCode;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.experiments.traits.WrappedModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Identifies the user's code in a run, for nodes, stored runs, red teams and sweeps. An identity
 * maps the name of each part, as messages show it, to a hash. {@link PluginRegistry#hashes} gives
 * those of plugins and their libraries, and this class adds the model's.
 */
public final class CodeIdentity {
  /** The part that stands for the model's operations and constants. */
  public static final String GRAPH = "the model's graph";

  /** The part that stands for the model's initializers. */
  public static final String INITIALIZERS = "the model's initial weights";

  private static final Logger LOG = LogManager.getLogger(CodeIdentity.class);

  private CodeIdentity() {}

  /** Returns the model's parts, or none if Garrison's own code and the options define the model. */
  public static ImmutableMap<String, String> ofModel(
      PluginRegistry registry, PluginSpec spec, Experiment experiment) {
    ImmutableMap.Builder<String, String> parts = ImmutableMap.builder();
    if (experiment.model() instanceof ComputedInPython python) {
      parts.putAll(python.codeHashes());
    } else if (hasUsersModel(registry, spec, experiment)) {
      graph(experiment).ifPresent(hash -> parts.put(GRAPH, hash));
      repeatable(() -> ModelHash.ofInitializers(experiment.model(), experiment.train().shape()))
          .ifPresent(hash -> parts.put(INITIALIZERS, hash));
    }
    return parts.buildOrThrow();
  }

  /** Returns the hash of {@link #GRAPH}, or empty if the model builds another graph each time. */
  public static Optional<String> graph(Experiment experiment) {
    return repeatable(() -> ModelHash.ofGraph(experiment.model(), experiment.train().shape()));
  }

  /** Returns the parts that both identities have, with comparable but different hashes. */
  public static List<String> differences(Map<String, String> first, Map<String, String> second) {
    return first.keySet().stream()
        .filter(second::containsKey)
        .filter(part -> version(first.get(part)).equals(version(second.get(part))))
        .filter(part -> !first.get(part).equals(second.get(part)))
        .toList();
  }

  /** Returns whether both identities have a hash of the graph, and the two are equal. */
  public static boolean haveSameGraph(Map<String, String> first, Map<String, String> second) {
    return first.containsKey(GRAPH) && first.get(GRAPH).equals(second.get(GRAPH));
  }

  private static String version(String hash) {
    return hash.substring(0, hash.indexOf('/') + 1);
  }

  private static boolean hasUsersModel(
      PluginRegistry registry, PluginSpec spec, Experiment experiment) {
    Model model = experiment.model();
    if (model instanceof Graphless || experiment.modelFile().isPresent()) {
      return false;
    }
    PluginDescription source = registry.describe(Experiment.KIND, spec.name());
    // The experiments with this prefix stand for the objects of a Java program.
    return source.name().startsWith("java-")
        || Stream.of(
                source.type(),
                WrappedModel.originOf(model),
                model.objective(experiment.train().shape()).getClass())
            .anyMatch(UserCode::isOutside);
  }

  /**
   * Prefixes Garrison's version, since another one may build the same model from other operations.
   */
  private static Optional<String> repeatable(Supplier<String> hash) {
    try {
      return Optional.of(hash.get())
          .filter(hash.get()::equals)
          .map(same -> Version.read() + "/" + same);
    } catch (RuntimeException e) {
      // If the model is at fault, building it for training reports that in full.
      LOG.warn(
          "changes of this model will not be noticed, since it cannot be hashed: {}", Reason.of(e));
      return Optional.empty();
    }
  }
}
