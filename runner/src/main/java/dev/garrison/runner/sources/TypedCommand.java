package dev.garrison.runner.sources;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.data.sources.SourceList;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A training command, from which the one without the suspected sources is made.
 *
 * @param operands the short form's file, or nothing
 */
public record TypedCommand(List<String> operands, OptionValues options) {
  /** Returns the full form's command of a run. */
  public static TypedCommand of(RunConfig config) {
    return new TypedCommand(List.of(), config.options());
  }

  /** Returns the command for a new run without some sources, with no more workers than remain. */
  public String excluding(List<String> sources, int remaining) {
    OptionValues next = RunOptions.anew(RunOptions.repeatable(options));
    if (next.all(Flags.EXPERIMENT.argsName()).isEmpty()) {
      next = next.without(Set.of(Flags.EXPERIMENT.argsName()));
    }
    if (Flags.EXPERIMENT.isGiven(next)) {
      PluginSpec data = Flags.EXPERIMENT.get(next);
      List<String> excluded =
          new ArrayList<>(SourceList.parse(data.args().getOrDefault(SourceList.ARGUMENT, "")));
      excluded.addAll(sources);
      data = data.set(SourceList.ARGUMENT, SourceList.format(excluded));
      next = next.without(Set.of(Flags.EXPERIMENT.argsName())).with(Flags.EXPERIMENT.name(), data);
    }
    if (Flags.NB_WORKERS.find(next).orElse(0) > remaining) {
      next = next.with(Flags.NB_WORKERS.name(), remaining);
    }
    if (2L * Flags.NB_DECL_BYZ_WORKERS.find(next).orElse(0) >= remaining) {
      next = next.with(Flags.NB_DECL_BYZ_WORKERS.name(), (remaining - 1) / 2);
    }
    List<String> words = new ArrayList<>(operands);
    if (!operands.isEmpty()) {
      words.add(SourceList.ARGUMENT + ":" + SourceList.format(sources));
    }
    words.addAll(next.words());
    return "garrison train " + ShellWords.join(words);
  }
}
