package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.bundled.Npz;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.PluginTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lets the options that name a stored run's data mean what they meant when it began. */
public final class StoredData {
  private static final String EXPERIMENT = Flags.EXPERIMENT.name();

  /** The options, and arguments of a federation's experiment, that name a party's data. */
  public static final ImmutableList<String> OF_PARTIES =
      ImmutableList.of(
          Flags.TEST_DATA.name(), Flags.VALIDATION_DATA.name(), Flags.SITE_DATA.name());

  private final PluginRegistry registry;
  private final PluginTree tree;

  /** Uses the registry to find the data's plugins, nested ones too. */
  public StoredData(PluginRegistry registry) {
    this.registry = registry;
    tree = new PluginTree(registry);
  }

  /** Refuses a reading that only stored runs may have, unless the options resume a run. */
  public static void refuseInNewRun(OptionValues options) {
    boolean resumes =
        !HostFlags.OVERWRITE.isGiven(options)
            && HostFlags.CHECKPOINT_DIR.get(options).flatMap(SavedRun::findIntact).isPresent();
    if (!resumes) {
      Flags.EXPERIMENT.find(options).ifPresent(Retired::refuseStoredReading);
    }
  }

  /** Returns a stored run's options, or a command that resumes it, in today's form. */
  public OptionValues migrate(OptionValues options, SavedRun run) {
    if (!run.mayNameRetired()) {
      return options;
    }
    OptionValues current = options;
    Optional<PluginSpec> given = Flags.EXPERIMENT.find(options);
    if (given.isPresent()) {
      PluginSpec data = tree.rewrite(EXPERIMENT, given.get(), StoredData::ofExperiment);
      data = StoredTable.asRead(registry, data, run);
      if (!data.equals(given.get())) {
        current = AddedArguments.replace(current, EXPERIMENT, List.of(data));
      }
    }
    for (String option : OF_PARTIES) {
      List<String> texts = new ArrayList<>();
      for (String text : options.all(option)) {
        PluginSpec spec = OptionValues.spec(option, text, List.of());
        PluginSpec data = tree.rewrite(EXPERIMENT, spec, StoredData::ofParty);
        texts.add(data.equals(spec) ? text : data.toString());
      }
      if (!texts.equals(options.all(option))) {
        current = current.with(option, texts);
      }
    }
    return current;
  }

  /**
   * Returns the text of a party's data, or of all seats' data, without what {@link #migrate} adds
   * or removes, so that two runs can be compared.
   */
  public String comparable(String argument, String text) {
    if (argument.equals(Flags.SITE_DATA.name())) {
      return PluginSpec.parse("seats," + text).args().values().stream()
          .map(seat -> comparable(EXPERIMENT, seat))
          .collect(Collectors.joining(" "));
    }
    PluginTree.Rewrite strip =
        (plugin, spec, nested) -> {
          PluginSpec whole = Retired.withEarlierDefaults(RetiredForms.remove(plugin, spec, nested));
          return new PluginSpec(
              whole.name(),
              ImmutableSortedMap.copyOf(
                  Maps.filterKeys(
                      whole.args(), key -> !key.matches("encoding|isolated|findings"))));
        };
    return tree.rewrite(EXPERIMENT, PluginSpec.parse(text), strip).toString();
  }

  private static PluginSpec ofExperiment(
      PluginDescription plugin, PluginSpec spec, boolean nested) {
    return Retired.withEarlierDefaults(nested ? StoredTable.withEncoding(spec) : spec);
  }

  /**
   * A party's table had the isolated reading and a random split, and its arrays are scaled as the
   * schema says.
   */
  private static PluginSpec ofParty(PluginDescription plugin, PluginSpec spec, boolean nested) {
    PluginSpec current = StoredTable.withEncoding(RetiredForms.remove(plugin, spec, nested));
    if (plugin.type() == Csv.class) {
      current = current.set("findings", "ignore");
      return current.args().containsKey("isolated") ? current : current.set("isolated", "true");
    }
    return plugin.type() == Npz.class ? current : Retired.withEarlierDefaults(current);
  }
}
