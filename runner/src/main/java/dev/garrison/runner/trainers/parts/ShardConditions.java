package dev.garrison.runner.trainers.parts;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.cluster.Assignment;
import dev.garrison.cluster.Assignments;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.runner.config.OptionChecks;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What a run on shards refuses, and what it warns of. */
public final class ShardConditions {
  /** From this ratio of two workers' sizes on, equal weights distort the data noticeably. */
  private static final int UNEQUAL = 2;

  private ShardConditions() {}

  static void check(TrainerParts parts) {
    Optional<ShardedDataset> sharded = ShardedDataset.of(parts.experiment().train());
    if (sharded.isPresent()) {
      ShardedDataset data = sharded.get();
      OptionChecks.refuseForShards(parts.config());
      if (!parts.config().isServed()) {
        throw Flags.TRAINER.refusal(
            "peers evaluate on their training rows, and shards are only streamed; train with a server");
      }
      PluginSpec rule = parts.config().aggregator();
      if (RunRules.asks(parts.registry(), rule, TrustedGradient.class)) {
        throw Flags.AGGREGATOR.refusal(
            rule.name()
                + " needs training rows at the server, which reads no shard; choose another rule");
      }
      // Refuses too many workers before any node is asked
      parts
          .experiment()
          .partition()
          .assign(data, parts.config().population().workers(), parts.config().numerics().seed());
    }
  }

  /** A line for each way in which the workers' shards may spoil the model. */
  public static List<String> warnings(TrainerParts parts, Supplier<Assignments> assignments) {
    Optional<ShardedDataset> sharded = ShardedDataset.of(parts.experiment().train());
    if (sharded.isEmpty()) {
      return List.of();
    }
    ShardedDataset data = sharded.get();
    if (PackedSources.of(data).isPresent()) {
      // Such shards differ by design, and the findings about their sources say more
      return data.warnings();
    }
    Map<Integer, int[]> shards =
        Maps.transformValues(assignments.get().byWorker(), Assignment::shard);
    List<String> warnings = new ArrayList<>(data.warnings());
    warnings.addAll(Lists.transform(data.misfits(), "shards: "::concat));
    if (!RunRules.properties(parts.registry(), parts.config()).keepsOutliers()) {
      data.skew(shards)
          .ifPresent(skew ->
              warnings.add(
                  "shards: "
                      + skew
                      + ", so the rule may discard honest workers and let liars through; correct or remove a faulty file, and only if all are right, deal their rows out at random"));
    }
    IntSummaryStatistics sizes =
        shards.values().stream()
            .mapToInt(own -> ShardedDataset.examples(data, own))
            .summaryStatistics();
    long cap = new RowCounts(data, assignments.get(), parts.config().population().declared()).cap();
    shards.forEach((worker, own) -> {
      int rows = ShardedDataset.examples(data, own);
      if (rows > cap) {
        warnings.add(
            "shards: worker %d (%s) claims %d rows, and counts for %d in epochs and weights; check its files, and if that count is right, divide them evenly or add cap-counts:false"
                .formatted(worker, data.names(own), rows, cap));
      }
    });
    if (sizes.getMax() / UNEQUAL >= sizes.getMin() && !parts.config().rounds().weighted()) {
      warnings.add(
          "shards: workers have from %d to %d rows, but count the same; give each worker the same number of equally long files%s"
              .formatted(
                  sizes.getMin(),
                  sizes.getMax(),
                  RunRules.properties(parts.registry(), parts.config()).takesWeights()
                      ? ", or add --weights examples"
                      : ""));
    }
    return warnings;
  }
}
