package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How the program makes a run: devices, waiting times and output. The GPU and the step timeout may
 * change the run's numbers, the others do not.
 *
 * @param gpu whether GPU devices are used if there are any
 * @param evaluationWait whether training waits for evaluations rather than postpone them
 * @param stepWait how long a step waits for proposals
 * @param longestWait longest wait for enough nodes, or for the rule or the attack at one step;
 *     empty for no limit
 * @param trace whether every phase of every step is printed
 * @param timeline where the timeline of all threads goes; empty for none
 * @param progress whether progress is shown
 * @param waitAtEnd whether the process waits for a signal when the run is over
 * @param endWithInput whether the end of standard input asks the run to stop
 * @param recording which proposals are kept; empty for none
 * @param plugins the jars and class folders with the user's plugins
 * @param checksPlugins whether the user's rules and attacks are searched for slips
 */
public record RuntimeOptions(
    boolean gpu,
    boolean evaluationWait,
    StepWait stepWait,
    Optional<Duration> longestWait,
    boolean trace,
    Optional<Path> timeline,
    boolean progress,
    boolean waitAtEnd,
    boolean endWithInput,
    Optional<Recording> recording,
    ImmutableList<Path> plugins,
    boolean checksPlugins) {

  static RuntimeOptions read(OptionValues options, boolean cluster, boolean owners) {
    Optional<Path> timeline =
        options.all(HostFlags.TRACE.name()).isEmpty()
            ? Optional.empty()
            : RunFileNames.output(options, HostFlags.TRACE.name());
    return new RuntimeOptions(
        HostFlags.USE_GPU.isGiven(options) || HostFlags.REUSE_GPU.isGiven(options),
        Flags.EVALUATION_WAIT.isGiven(options),
        StepWait.read(options, cluster, owners),
        Flags.MAX_WAIT.find(options),
        HostFlags.TRACE.isGiven(options) && timeline.isEmpty(),
        timeline,
        !HostFlags.NO_PROGRESS.isGiven(options),
        HostFlags.SERVER.isGiven(options) && !HostFlags.NO_WAIT.isGiven(options),
        HostFlags.END_WITH_STDIN.isGiven(options),
        Recording.read(options),
        Flags.plugins(options),
        !Flags.NO_PLUGIN_CHECKS.isGiven(options));
  }
}
