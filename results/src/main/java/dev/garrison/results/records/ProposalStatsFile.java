package dev.garrison.results.records;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code proposal-stats.csv}: a row for each worker and {@link StepWindow}. Any thread. */
public final class ProposalStatsFile {
  /** Its name in a run's folder. */
  public static final String NAME = "proposal-stats.csv";

  private final Path file;
  private final Object writing = new Object();
  private final List<ProposalStats> closed = new ArrayList<>();
  private final SortedMap<Integer, ProposalStats> open = new TreeMap<>();
  private final Map<Integer, Long> recordedUntil = new HashMap<>();
  private StepWindow window;

  /**
   * Continues a run's file after a step. A row that reaches beyond that step cannot be divided. It
   * stays, and its steps are not counted again when the run repeats them.
   */
  public ProposalStatsFile(Path dir, long step) throws IOException {
    this.file = dir.resolve(NAME);
    this.window = StepWindow.of(step + 1);
    for (ProposalStats row : read(dir)) {
      if (row.first() < window.first()) {
        closed.add(row);
      } else if (row.first() <= step) {
        endRow(row.worker());
        open.put(row.worker(), row);
        recordedUntil.put(row.worker(), row.last());
      }
    }
  }

  /** The rows of a run's folder, by window; none if it lacks the file. */
  public static List<ProposalStats> read(Path dir) throws IOException {
    if (!Files.exists(dir.resolve(NAME))) {
      return List.of();
    }
    try (Stream<String> lines = Files.lines(dir.resolve(NAME), StandardCharsets.ISO_8859_1)) {
      return lines.map(ProposalStats::parse).flatMap(Optional::stream).toList();
    }
  }

  /** Adds a proposal. Steps must not fall. */
  public synchronized void add(ProposalStats proposal) {
    if (proposal.first() > window.last()) {
      endRows();
      window = proposal.window();
    }
    if (proposal.first() > recordedUntil.getOrDefault(proposal.worker(), 0L)) {
      open.merge(proposal.worker(), proposal, ProposalStats::plus);
    }
  }

  /** Gives a worker's further proposals a new row, since they may be another site's. */
  public synchronized void endRow(int worker) {
    Optional.ofNullable(open.remove(worker)).ifPresent(closed::add);
  }

  /** Ends the rows of all workers. */
  public synchronized void endRows() {
    closed.addAll(open.values());
    open.clear();
  }

  /** All rows so far, by window. */
  public synchronized ImmutableList<ProposalStats> rows() {
    return ImmutableList.<ProposalStats>builder().addAll(closed).addAll(open.values()).build();
  }

  /** Replaces the file in one move. Proposals can be added meanwhile. */
  public void write() throws IOException {
    synchronized (writing) {
      StringBuilder text = new StringBuilder(ProposalStats.HEADER + "\n");
      rows().forEach(row -> text.append(row.toLine()));
      Durable.write(file, text.toString());
    }
  }
}
