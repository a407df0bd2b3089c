package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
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
    Optional<Recording> recording) {

  static RuntimeOptions read(OptionValues options, boolean cluster) {
    Optional<Path> timeline =
        options.all("trace").isEmpty() ? Optional.empty() : RunFileNames.output(options, "trace");
    return new RuntimeOptions(
        options.has("use-gpu") || options.has("reuse-gpu"),
        options.has("evaluation-wait"),
        StepWait.read(options, cluster),
        LongestWait.read(options),
        options.has("trace") && timeline.isEmpty(),
        timeline,
        !options.has("no-progress"),
        options.has("server") && !options.has("no-wait"),
        options.has("end-with-stdin"),
        Recording.read(options));
  }
}
