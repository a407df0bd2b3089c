package dev.garrison.runner.training;

import dev.garrison.core.UserException;
import dev.garrison.runner.config.Recording;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.records.RecordedStep;
import dev.garrison.runner.trainers.Trainer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Keeps the rows of some steps. When they outgrow their limit, it keeps every second one, so that
 * they still span the run. One thread.
 */
final class ProposalRecorder {
  private final Path run;
  private final long limit;
  private final NavigableMap<Long, Path> files;
  private long every;
  private long bytes;

  /** Deletes the records after a step, since the run makes these steps again. */
  ProposalRecorder(Path run, Recording recording, long firstStep) {
    this.run = run;
    this.limit = recording.bytes();
    this.every = recording.every();
    try {
      this.files = RecordedStep.files(run);
      delete(step -> step > firstStep);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void step(long step, Trainer trainer) throws IOException {
    Optional<RecordedStep> rows = step % every == 0 ? trainer.proposals() : Optional.empty();
    if (rows.isEmpty()) {
      return;
    }
    Path file = rows.get().write(run);
    files.put(step, file);
    bytes += Files.size(file);
    if (Files.size(file) > limit) {
      throw UserException.option(
          HostFlags.RECORD_LIMIT.name(),
          limit / 1_000_000,
          "one step has %d MB; allow more".formatted(Files.size(file) / 1_000_000 + 1));
    }
    while (bytes > limit) {
      every *= 2;
      delete(kept -> kept % every != 0);
    }
  }

  private void delete(LongPredicate which) throws IOException {
    bytes = 0;
    for (long step : List.copyOf(files.keySet())) {
      if (which.test(step)) {
        Files.delete(files.remove(step));
      } else {
        bytes += Files.size(files.get(step));
      }
    }
  }

  /** A line for the end of the run. */
  String text() {
    return String.format(
        Locale.ROOT,
        "recorded: %d steps, one in %d: %.1f MB, %.0f%% of --record-limit and %.3f%% of the disk%n",
        files.size(),
        every,
        bytes / 1e6,
        100.0 * bytes / limit,
        100.0 * bytes / run.toFile().getTotalSpace());
  }
}
