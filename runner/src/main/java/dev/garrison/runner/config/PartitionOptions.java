package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.ValidationSplit;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;

/**
 * Translates {@code --validation-share} and {@code --class-weights} into partitions around the
 * experiment's own, which is by-source if a table has sources. That way they reach every trainer
 * and node as part of the experiment.
 */
final class PartitionOptions {
  private static final String INNER = "of";

  private PartitionOptions() {}

  /** Applying this twice changes nothing, since programs write the result back into options. */
  static PluginSpec apply(OptionValues options, PluginSpec experiment) {
    PluginSpec spec = experiment;
    if (spec.isOneOf(Csv.class)
        && spec.args().containsKey(Flags.SOURCE.name())
        && !spec.args().containsKey(Flags.PARTITION.name())) {
      spec =
          spec.set(
              Flags.PARTITION.name(),
              BySource.NAME + (RunConfig.isEnsemble(options) ? ",hashed:true" : ""));
    }
    Optional<Double> share = Flags.VALIDATION_SHARE.unusual(options);
    if (share.isPresent() && spec.name().equals("sites")) {
      spec = spec.set("validation", share.get().toString());
    } else if (share.isPresent() && spec.name().equals(Tensors.NAME)) {
      throw Flags.VALIDATION_SHARE.refusal(
          "each Python site brings its own validation examples; leave it out, and give garrison.Site the argument validate");
    } else if (share.isPresent()) {
      spec =
          wrap(
              spec,
              ValidationSplit.class,
              PluginSpec.of("validation-split").set("share", share.get().toString()));
    }
    if (Flags.CLASS_WEIGHTS.unusual(options).isPresent() && spec.name().equals(Tensors.NAME)) {
      throw Flags.CLASS_WEIGHTS.refusal(
          "each site draws its own batches; leave it out, and use garrison.torch.soft_balancing or balanced_sampler there");
    }
    // Sites have no partition, and get a stage instead
    return Balancing.read(options).isFull() && !spec.name().equals("sites")
        ? wrap(spec, ClassBalanced.class, PluginSpec.of("class-balanced"))
        : spec;
  }

  private static PluginSpec wrap(PluginSpec experiment, Class<?> type, PluginSpec layer) {

    String key = Flags.PARTITION.name();
    PluginSpec partition =
        OptionValues.spec(key, experiment.args().getOrDefault(key, "iid"), List.of());
    return experiment.set(
        key,
        replace(partition, type, layer).orElse(layer.set(INNER, partition.toString())).toString());
  }

  /** The partition with the layer in place of its namesake; empty if it has none. */
  private static Optional<PluginSpec> replace(
      PluginSpec partition, Class<?> type, PluginSpec layer) {
    Optional<String> inner = Optional.ofNullable(partition.args().get(INNER));
    if (partition.isOneOf(type)) {
      return Optional.of(layer.set(INNER, inner.orElse("iid")).withDefaults(partition.args()));
    }
    return inner
        .flatMap(text -> replace(PluginSpec.parse(text), type, layer))
        .map(changed -> partition.set(INNER, changed.toString()));
  }
}
