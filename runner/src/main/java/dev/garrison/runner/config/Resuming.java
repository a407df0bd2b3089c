package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a run does with an earlier run in its folder.
 *
 * @param withChanges whether it may resume the earlier run with other options or data
 * @param overwrite whether it replaces the earlier run and starts from the beginning
 * @param untilStep total number of updates to end at, including those made before the run was
 *     resumed; 0 if the run's length counts from where it resumes
 * @param initFrom the run or export whose weights a new run starts with
 */
public record Resuming(
    boolean withChanges, boolean overwrite, long untilStep, Optional<Path> initFrom) {

  static Resuming read(OptionValues options) {
    if (HostFlags.CHECKPOINT_DIR.get(options).isEmpty()) {
      for (RunOption<?> option :
          List.of(HostFlags.RESUME_WITH_CHANGES, HostFlags.OVERWRITE, Flags.UNTIL_STEP)) {
        option.refuseIfGiven(
            options, "is about what is in the run's folder; name it with --checkpoint-dir DIR");
      }
    }
    return new Resuming(
        HostFlags.RESUME_WITH_CHANGES.isGiven(options),
        HostFlags.OVERWRITE.isGiven(options),
        Flags.UNTIL_STEP.find(options).orElse(0),
        HostFlags.INIT_FROM.get(options));
  }

  /** The same with another total number of steps. */
  Resuming until(long step) {
    return new Resuming(withChanges, overwrite, step, initFrom);
  }
}
