package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.bundled.Npz;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Chooses a table's isolated reading, or raw arrays, where no row may decide about another. */
public final class IsolatedReading {
  /** The argument of the experiment csv. */
  public static final String ARGUMENT = "isolated";

  private IsolatedReading() {}

  /** Returns the data of a run, unchanged if the user has settled their reading. */
  public static PluginSpec choose(PluginSpec data, OptionValues options) {
    if (data.isOneOf(Npz.class) && !data.args().containsKey("scale") && needsRawArrays(options)) {
      return data.set("scale", "false");
    }
    boolean isOpen =
        data.isOneOf(Csv.class)
            && !Retired.withSuccessors(Csv.class, data).args().containsKey(ARGUMENT);
    boolean learnsInputs = !data.args().containsKey("schema");
    return isOpen && (boundsInfluence(options) || (learnsInputs && needsFixedInputs(options)))
        ? data.set(ARGUMENT, "true")
        : data;
  }

  /** Returns whether a stored run's table has this reading, as those from before it have. */
  public static boolean isUsedBy(SavedRun run) {
    return !"false"
        .equals(Retired.withSuccessors(Csv.class, run.experiment()).args().get(ARGUMENT));
  }

  /** Peers may have different files, and initial weights may have been trained without scaling. */
  private static boolean needsRawArrays(OptionValues options) {
    Optional<Path> weights = HostFlags.INIT_FROM.get(options);
    if (weights.isEmpty()) {
      return HostFlags.PEERS.isGiven(options);
    }
    Path schema = weights.get().resolve(Schema.FILE_NAME);
    return !Files.exists(schema)
        || (Schema.read(schema).inputs() instanceof ArrayInputs array
            && array.channels().isEmpty());
  }

  /** A privacy budget and a certificate bound the influence of one row or one worker. */
  private static boolean boundsInfluence(OptionValues options) {
    return Flags.PRIVACY.isGiven(options) || RunConfig.isEnsemble(options);
  }

  /** Peers, and weights without a schema, expect inputs that do not depend on a file's rows. */
  private static boolean needsFixedInputs(OptionValues options) {
    Optional<Path> weights = HostFlags.INIT_FROM.get(options);
    return HostFlags.PEERS.isGiven(options)
        || (weights.isPresent() && !Files.exists(weights.get().resolve(Schema.FILE_NAME)));
  }
}
