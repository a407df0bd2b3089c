package dev.garrison.experiments.partitions;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.RowSources;
import java.util.Optional;

/**
 * Keeps each source's rows with one worker, so that f counts sources. Unless the packing is hashed,
 * the sources that look faulty share one worker. Immutable.
 */
@Plugin(name = BySource.NAME, summary = "each source's rows stay with one worker; see --source")
public final class BySource implements Partition {
  /** The plugin's name. */
  public static final String NAME = "by-source";

  private final boolean hashed;
  private final boolean checked;

  /** Packs by the sources' names if {@code hashed}, and otherwise by their sizes. */
  public BySource(
      @Arg(
              name = "hashed",
              value = "false",
              help = "whether only the sources' names decide their workers, as an ensemble needs")
          boolean hashed,
      @Arg(
              name = "checked",
              value = "true",
              earlier = "false",
              help =
                  "whether the sources that look faulty share a worker, instead of those that the screening suspects; hashed follows neither")
          boolean checked) {
    this.hashed = hashed;
    this.checked = checked;
  }

  /** Returns whether a partition's text, with any partitions around it, leaves that argument on. */
  public static boolean isChecked(String partition) {
    return findIn(partition).filter(spec -> "false".equals(spec.args().get("checked"))).isEmpty();
  }

  /** Finds this partition in a partition's text, within any others; an empty text has none. */
  public static Optional<PluginSpec> findIn(String partition) {
    if (partition.isBlank()) {
      return Optional.empty();
    }
    PluginSpec spec = PluginSpec.parse(partition);
    return spec.isOneOf(BySource.class)
        ? Optional.of(spec)
        : findIn(spec.args().getOrDefault("of", ""));
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    RowSources sources =
        data.rowSources()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "by-source: the examples have no sources; name a table's column with --source"));
    checkArgument(
        workers >= 1 && sources.count() >= workers,
        "by-source: %s sources have training rows, which cannot fill %s workers; lower --nb-workers",
        sources.count(),
        workers);
    int[] packing =
        hashed
            ? SourcePacking.byName(sources.names(), workers)
            : SourcePacking.bySize(
                sources.sizes(), SourceAudit.of(data).sharingAWorker(checked), workers);
    int[][] shards = sources.rowsByGroup(packing, workers);
    for (int worker = 0; worker < workers; worker++) {
      if (shards[worker].length == 0) {
        throw new IllegalArgumentException(
            "by-source: the source \"%s\" has no training row for its worker; leave it out with exclude-sources"
                .formatted(Escape.excerpt(sources.names().get(Ints.indexOf(packing, worker)))));
      }
    }
    return shards;
  }
}
