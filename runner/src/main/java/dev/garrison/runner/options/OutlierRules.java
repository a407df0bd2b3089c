package dev.garrison.runner.options;

import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the parts of a defence that may reject or shrink an unusual proposal. */
public final class OutlierRules {
  private OutlierRules() {}

  /**
   * The names of the rules, nested ones too, that do not declare {@link KeepsOutliers}.
   *
   * @param plugins by the option that names them
   * @param f the declared number of Byzantine workers
   */
  public static List<String> among(
      PluginRegistry registry, Map<String, List<PluginSpec>> plugins, int f) {
    Set<String> names = new LinkedHashSet<>();
    PluginTree.Rewrite collect =
        (plugin, spec, nested) -> {
          if (rejects(plugin.type(), f > 0 || share(plugin, spec).isPresent())) {
            names.add(plugin.name());
          }
          return spec;
        };
    PluginTree tree = new PluginTree(registry);
    plugins.forEach((option, specs) -> specs.forEach(spec -> tree.rewrite(option, spec, collect)));
    return List.copyOf(names);
  }

  /** Returns the share of the rows that a rule cuts in place of f of them, if it cuts any. */
  public static Optional<Double> share(PluginDescription plugin, PluginSpec spec) {
    if (!plugin.type().isAnnotationPresent(KeepsOutliers.class)) {
      return Optional.empty();
    }
    return Optional.ofNullable(spec.args().get("share"))
        .map(Doubles::tryParse)
        .filter(share -> share > 0);
  }

  private static boolean rejects(Class<?> type, boolean cuts) {
    KeepsOutliers promise = type.getAnnotation(KeepsOutliers.class);
    return Stream.of(Aggregator.class, PreAggregator.class, PeerAlgorithm.class)
            .anyMatch(kind -> kind.isAssignableFrom(type))
        && (promise == null || (promise.onlyAtZeroF() && cuts));
  }
}
