package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.tools.translated.OwnWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The request of one {@code garrison detox} command line.
 *
 * @param run what the runner is to do
 * @param hosts the cluster that does it; empty for this process
 * @param checkpointStep step of the checkpoint to go on from; 0 for whatever is there
 * @param ignored options that were given and change nothing
 */
record DetoxRequest(
    RunConfig run, Optional<Hosts> hosts, int checkpointStep, ImmutableList<String> ignored) {
  /** This program's options by those of the runner that are made of them. */
  static final OwnWords WORDS =
      new OwnWords(
          ImmutableMap.<String, String>builder()
              .put("np", "-n")
              .put("nb-workers", "-n")
              .put("nb-decl-byz-workers", "--worker-fail")
              .put("nb-real-byz-workers", "--worker-fail")
              .put("experiment", "--dataset, --network")
              .put("aggregator", "--mode")
              .put("pre-aggregators", "--mode")
              .put("assignment", "--approach")
              .put("optimizer", "--momentum")
              .put("learning-rate", "--lr")
              .put("server", "--hostfile")
              .put("until-step", "--max-steps")
              .put("checkpoint-dir", "--train-dir")
              .buildOrThrow(),
          "name another folder, or begin anew with --overwrite");

  /**
   * Reads a command line.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  static DetoxRequest of(Arguments arguments) {
    Translation.CHECKPOINT_STEP.refuseBeside(Translation.OVERWRITE, arguments);
    try {
      Optional<Hosts> hosts =
          Translation.HOSTFILE.find(arguments).map(file -> Hosts.read(file, System.getenv()));
      Translation translation = new Translation(arguments, hosts);
      return new DetoxRequest(
          translation.run(),
          hosts,
          Translation.CHECKPOINT_STEP.get(arguments),
          translation.ignored());
    } catch (UserException e) {
      throw WORDS.of(e);
    }
  }

  /** Refuses a checkpoint to go on from that is not the latest: runs go on from that one. */
  void checkStart() throws IOException {
    if (checkpointStep == 0) {
      return;
    }
    Path dir = run.outputs().runDir().orElseThrow();
    ImmutableSortedSet<Long> steps = new CheckpointStore(dir, 1, 1).steps();
    if (steps.isEmpty() || steps.last() != checkpointStep) {
      throw Translation.CHECKPOINT_STEP.refusal(
          checkpointStep,
          steps.isEmpty()
              ? "%s has no checkpoint; leave it out to begin".formatted(dir)
              : "runs go on from the latest checkpoint, in %s that of step %d; give that, or leave it out"
                  .formatted(dir, steps.last()));
    }
  }

  /** The program of {@code bin} that does the same. */
  String program() {
    return hosts.isPresent() ? "deploy" : "runner";
  }

  /** Its command line. */
  ImmutableList<String> words() {
    // The deployer itself tells its runner of the cluster
    List<String> runner = run.options().without(Flags.names(HostFlags.SERVER)).words();
    return hosts.isPresent()
        ? ImmutableList.of(hosts.get().source(), "--runner", ShellWords.join(runner))
        : ImmutableList.copyOf(runner);
  }
}
