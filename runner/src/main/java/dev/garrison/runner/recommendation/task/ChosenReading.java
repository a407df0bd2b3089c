package dev.garrison.runner.recommendation.task;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.runner.config.IsolatedReading;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Chooses how the short form reads a table. The user's arguments stay. */
final class ChosenReading {
  private ChosenReading() {}

  /** Whether the columns are guessed, and not given by a schema. */
  private static boolean isOpen(PluginSpec spec) {
    return spec.args().containsKey("identifiers") && !spec.args().containsKey("schema");
  }

  /** Adds what needs no look at the data. */
  static PluginSpec complete(PluginSpec spec, OptionValues given, Optional<EarlierRun> earlier) {
    if (spec.isOneOf(Csv.class)
        && !spec.args().containsKey("findings")
        && earlier.filter(run -> run.resumed() && run.saved().ignoresFindings()).isPresent()) {
      return complete(spec.set("findings", "ignore"), given, earlier);
    } else if (spec.isOneOf(Csv.class)
        && !spec.args().containsKey("guesses")
        && earlier.filter(run -> run.resumed() && run.saved().guessesLossily()).isPresent()) {
      return complete(spec.set("guesses", "lossy"), given, earlier);
    } else if (spec.isOneOf(Csv.class)
        && !spec.args().containsKey("codes")
        && earlier.filter(run -> run.resumed() && run.saved().guessesCodes()).isPresent()) {
      return complete(spec.set("codes", "guessed"), given, earlier);
    } else if (!isOpen(spec)) {
      return spec;
    }
    if (earlier.isEmpty()) {
      return IsolatedReading.choose(spec, given);
    }
    EarlierRun run = earlier.get();
    Map<String, String> settled = new LinkedHashMap<>(run.data().args());
    settled.keySet().retainAll(inherited(spec, run));
    if (run.resumed() && run.saved().readsSourcesTogether()) {
      settled.put("notation", "whole-file");
    }
    settled.put(IsolatedReading.ARGUMENT, Boolean.toString(IsolatedReading.isUsedBy(run.saved())));
    return ChosenColumns.inherit(spec.withDefaults(settled), run.data());
  }

  /** Returns the arguments that an earlier run has settled. */
  private static Set<String> inherited(PluginSpec spec, EarlierRun earlier) {
    Set<String> keys = new HashSet<>(Set.of("task", "text", "text-buckets"));
    if (!splits(spec)) {
      keys.addAll(Set.of("split", "split-by"));
    } else if (!choosesSplit(spec) && earlier.data().args().containsKey("test-file")) {
      keys.add("split-by");
    }
    return keys;
  }

  static boolean isFree(OptionValues given) {
    return HostFlags.INIT_FROM.get(given).isEmpty()
        && !HostFlags.PEERS.isGiven(given)
        && !Flags.PRIVACY.isGiven(given);
  }

  private static boolean splits(PluginSpec spec) {
    return choosesSplit(spec) || spec.args().containsKey("test-file");
  }

  private static boolean choosesSplit(PluginSpec spec) {
    return Stream.of("split", "split-by").anyMatch(spec.args()::containsKey);
  }

  /** Reads the data, with the parts of a table's dates if it has any. */
  static DataSummary read(PluginRegistry registry, PluginSpec spec) {
    if (!isOpen(spec) || spec.args().containsKey("calendar")) {
      return DataSummary.read(registry, spec);
    }
    DataSummary data = DataSummary.read(registry, spec.set("calendar", "true"));
    return data.hasDates() ? data : data.named(spec);
  }

  /** Returns the data with the reader's choice of split as arguments, and gives its reasons. */
  static DataSummary withChosenSplit(DataSummary data, Consumer<String> notes) {
    if (data.findings().isEmpty()) {
      return data;
    }
    TableFindings.ChosenSplit split = data.findings().get().chosenSplit();
    split.reasons().forEach(notes);
    PluginSpec spec = data.experiment();
    for (Map.Entry<String, String> argument : split.arguments().entrySet()) {
      spec = spec.set(argument.getKey(), argument.getValue());
    }
    return data.named(spec);
  }

  /** Keeps an earlier run's split by equal inputs. */
  static PluginSpec keepCopiesTogether(PluginSpec spec, EarlierRun earlier) {
    return "inputs".equals(earlier.data().args().get("split")) && !spec.args().containsKey("split")
        ? spec.set("split", "inputs")
        : spec;
  }
}
