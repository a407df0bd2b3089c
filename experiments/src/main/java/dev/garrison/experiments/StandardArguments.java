package dev.garrison.experiments;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.Map;

/**
 * Gives {@code batch-size} and {@code partition} to a user's experiment that does not declare them.
 * Validation and class weights arrive as partitions.
 */
public final class StandardArguments {
  private static final String BATCH_SIZE = "batch-size";
  private static final String PARTITION = "partition";

  private StandardArguments() {}

  /** Returns those arguments of an experiment that Garrison applies in its place. */
  public static Map<String, String> in(PluginRegistry registry, PluginSpec spec) {
    PluginDescription plugin = registry.describe(Experiment.KIND, spec.name());
    if (plugin.type().getPackageName().startsWith(Experiment.class.getPackageName())) {
      return Map.of();
    }
    return Maps.filterKeys(
        registry.spelled(Experiment.KIND, spec).args(),
        key ->
            (key.equals(BATCH_SIZE) || key.equals(PARTITION))
                && plugin.arguments().stream().noneMatch(own -> own.name().equals(key)));
  }

  /** Returns the spec without the arguments that Garrison applies. */
  public static PluginSpec declared(PluginRegistry registry, PluginSpec spec) {
    Map<String, String> standard = in(registry, spec);
    Map<String, String> args = registry.spelled(Experiment.KIND, spec).args();
    return new PluginSpec(
        spec.name(), ImmutableMap.copyOf(Maps.filterKeys(args, key -> !standard.containsKey(key))));
  }

  static Experiment create(PluginRegistry registry, PluginSpec spec, Bindings bindings) {
    Map<String, String> standard = in(registry, spec);
    if (standard.isEmpty()) {
      return registry.create(Experiment.KIND, spec, bindings);
    }
    Experiment own = registry.create(Experiment.KIND, declared(registry, spec), bindings);
    return new RebatchedExperiment(
        own,
        standard.containsKey(BATCH_SIZE)
            ? OptionValues.none()
                .with(BATCH_SIZE, standard.get(BATCH_SIZE))
                .integer(BATCH_SIZE, 1, 1)
            : own.batchSize(),
        standard.containsKey(PARTITION)
            ? partition(registry, PluginSpec.parse(standard.get(PARTITION)), own)
            : own.partition());
  }

  /**
   * Options like --validation-share wrap iid if no partition is named, which must not replace the
   * experiment's own unnoticed.
   */
  private static Partition partition(PluginRegistry registry, PluginSpec spec, Experiment own) {
    PluginSpec inner = spec;
    while (inner.args().containsKey("of")) {
      inner = PluginSpec.parse(inner.args().get("of"));
    }
    boolean isIid = registry.describe(Partition.KIND, inner.name()).name().equals("iid");
    if (!inner.equals(spec) && isIid && inner.args().isEmpty()) {
      Partition iid = Partition.create(registry, inner);
      Seed seed = new Seed(0);
      if (!iid.getClass().isInstance(own.partition())
          || !Arrays.deepEquals(
              iid.assign(own.train(), 1, seed), own.partition().assign(own.train(), 1, seed))) {
        throw new UserException(
            "%s has a partition of its own, which %s would replace; name that one with --partition, or extend DatasetExperiment"
                .formatted(own.getClass().getName(), spec.name()));
      }
    }
    return Partition.create(registry, spec);
  }
}
