package dev.garrison.runner.diagnostics;

import dev.garrison.cluster.Assignment;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.sources.PackedSources;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.partitions.AllExamples;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.SimulatedWorkers;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says whose rows the workers have, or that they are nobody's in particular. */
public final class RowOwners {
  private static final int MAX_NAMES = 3;

  private static final Pattern SOURCE_NAMES =
      Pattern.compile(
          "((.* )?(source|rater|annotator|labell?er|reviewer|grader|coder|judge|observer|interviewer|enumerator|inspector|operator|worker|contributor|branch|store|shop|office|plant|clinic|hospital|lab|laboratory|site|cent(er|re)|school|sensor|device|station|vendor|supplier|provider|partner)|(entered|labell?ed|rated|reported|submitted) by)(?<key> ?(id|no|nr|code|name|number))?");

  private RowOwners() {}

  /** Returns the files or the largest sources of each worker, for findings about it. */
  public static Map<Integer, String> byWorker(Dataset train, Trainer trainer) {
    Map<Integer, String> names = new TreeMap<>();
    Optional<ShardedDataset> shards = ShardedDataset.of(train);
    Optional<RowSources> sources = train.rowSources();
    if (shards.isEmpty() && sources.isEmpty()) {
      return names;
    }
    Optional<PackedSources> packed = PackedSources.of(train);
    for (Map.Entry<Integer, Assignment> own : trainer.assignments().byWorker().entrySet()) {
      int[] shard = own.getValue().shard();
      if (sources.isPresent()) {
        names.put(own.getKey(), largest(sources.get().only(shard)));
      } else if (packed.isPresent()) {
        names.put(own.getKey(), largest(packed.get(), shard));
      } else {
        names.put(own.getKey(), shards.get().names(shard));
      }
    }
    return names;
  }

  private static String largest(PackedSources packed, int[] shards) {
    List<SourceFinding> own = packed.in(shards).mapToObj(packed.findings()::get).toList();
    return largest(
        own.stream().map(SourceFinding::name).toList(),
        own.stream().mapToLong(SourceFinding::rows).toArray());
  }

  private static String largest(RowSources sources) {
    return largest(sources.names(), sources.sizes());
  }

  private static String largest(List<String> names, long[] sizes) {
    List<Integer> bySize =
        IntStream.range(0, sizes.length)
            .filter(source -> sizes[source] > 0)
            .boxed()
            .sorted(Comparator.comparingLong(source -> -sizes[source]))
            .toList();
    return Phrases.firstFew(bySize, MAX_NAMES, source -> Escape.excerpt(names.get(source)));
  }

  /**
   * Returns a clause for a run that mixes the user's rows, since its defence cannot cover bad ones.
   */
  public static Optional<String> mixedRowsNote(TrainerParts parts, Identity identity) {
    RunConfig config = parts.config();
    Dataset train = parts.experiment().train();
    if (SimulatedWorkers.hasDealtShards(identity) && PackedSources.of(train).isEmpty()) {
      return Optional.of(
              "a hash dealt the rows to the workers of one process, so no worker is judged")
          .filter(note -> SimulatedWorkers.areUndisturbed(config));
    }
    PluginSpec partition = PluginSpec.of(SimulatedWorkers.partition(identity));
    boolean same = partition.isOneOf(AllExamples.class);
    boolean dealt =
        partition.isOneOf(Iid.class)
            && TableFindings.of(train).isPresent()
            && config.population().declared() > 0
            && config.peers().isEmpty();
    if (train.rowSources().isPresent() || !(same || dealt)) {
      return Optional.empty();
    }
    return Optional.of(
        (same
                ? "all workers draw from the same rows, so "
                : "the rows are dealt to the workers at random, so ")
            + (same && SimulatedWorkers.areUndisturbed(config) ? "no worker is judged, and " : "")
            + (same ? "" : "more than f ")
            + "bad rows are not covered"
            + sourceHint(parts.experiment().schema()).map("; "::concat).orElse(""));
  }

  /**
   * Suggests {@code --source} for the first column whose name says that it holds who supplied each
   * row.
   */
  private static Optional<String> sourceHint(Schema schema) {
    if (!(schema.inputs() instanceof TableInputs table)) {
      return Optional.empty();
    }
    return Stream.concat(
            table.columns().stream().filter(RowOwners::mayHoldSources).map(Column::name),
            table.ignored().stream())
        .filter(name -> matchName(name).matches())
        .findFirst()
        .map(name ->
            "if the column %s says who supplied each row, add --source %s"
                .formatted(Escape.excerpt(name), ShellWords.quoted(name)));
  }

  /** A column of numbers like {@code pressure_sensor} holds readings, unlike {@code sensor_id}. */
  private static boolean mayHoldSources(Column column) {
    Matcher name = matchName(column.name());
    return column instanceof Column.Categorical
        ? column.width() >= 3
        : name.matches() && (name.group("key") != null || !name.group().contains(" "));
  }

  private static Matcher matchName(String name) {
    return SOURCE_NAMES.matcher(
        name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[._-]", " ").toLowerCase(Locale.ROOT));
  }
}
