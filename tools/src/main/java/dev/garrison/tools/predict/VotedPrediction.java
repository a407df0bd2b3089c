package dev.garrison.tools.predict;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.output.TableWriter;
import dev.garrison.data.tables.LabelVisitor;
import dev.garrison.experiments.inference.InputLabels;
import dev.garrison.experiments.schema.Label;
import dev.garrison.results.votes.VoteSize;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * {@code garrison predict} for several models. It reads rows, kept cells and labels itself. Used
 * once.
 */
final class VotedPrediction implements Closeable {
  private final VoteRequest request;
  private final Path scratch = Files.createTempDirectory("garrison-vote-");

  /**
   * A signal ends the process without closing this, and the folder may hold a copy of the input.
   */
  private final Thread cleaner = new Thread(this::deleteScratch);

  private List<String> summary = List.of();
  private long rows;

  VotedPrediction(VoteRequest request) throws IOException {
    this.request = request;
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  /** Writes the table, and returns its number of examples. */
  long write(Path given, TableWriter out) throws IOException {
    Optional<VoteClasses> classes = givenClasses();
    Path input = rereadable(given);
    BallotCollector collector = new BallotCollector(request, input, scratch);
    collector.collect();
    collector.reject(SharedTraining::misfit);
    if (!request.allowShared() && request.ensemble().isEmpty()) {
      collector.reject(new ModelLinks(request.folders())::misfit);
    }
    CommonTask task =
        CommonTask.of(
            Lists.transform(collector.ballots(), Ballot::claims),
            request.models(),
            request.f(),
            classes);
    collector.reject(ballot -> task.misfit(ballot.claims()));
    List<KeptColumn> kept = read(input, task, (cells, label, text) -> rows++);
    collector.reject(ballot ->
        Optional.of(ballot.file().toFile().length() / Double.BYTES)
            .filter(read -> read != rows)
            .map(read -> "it read %d examples, and the input has %d".formatted(read, rows)));
    List<Ballot> ballots = collector.ballots();
    if (request.ensemble().isEmpty()) {
      SharedTraining.check(ballots, request.allowShared());
    }
    collector.nameMissing();
    task.classes().warnOfMismatches(ballots);
    VoteSize.check(request.models(), request.f(), task.schema().label())
        .ifPresent(LogManager.getLogger()::warn);
    VoteTable table = new VoteTable(request, task);
    out.begin(kept, table.header());
    writeRows(input, task, ballots, table, out);
    summary = table.summary();
    return rows;
  }

  /** An ensemble breaks ties as its run did. */
  private Optional<VoteClasses> givenClasses() {
    if (!request.classes().isEmpty()) {
      return Optional.of(VoteClasses.listed(request.classes()));
    }
    return request.ensemble().isPresent()
            && request.ensemble().get().schemas().get(0).label() instanceof Label.Classes label
        ? Optional.of(new VoteClasses(label.names(), false))
        : Optional.empty();
  }

  private List<KeptColumn> read(Path input, CommonTask task, LabelVisitor visitor) {
    return InputLabels.read(
        input,
        task.schema(),
        request.annotations(),
        request.tableFormat(),
        request.keep(),
        visitor);
  }

  private void writeRows(
      Path input, CommonTask task, List<Ballot> ballots, VoteTable table, TableWriter out)
      throws IOException {
    double[] votes = new double[request.models()];
    Arrays.fill(votes, Double.NaN);
    try (Closer files = Closer.create()) {
      List<Ballot.Reader> readers = new ArrayList<>();
      for (Ballot ballot : ballots) {
        readers.add(files.register(new Ballot.Reader(ballot, task.classes())));
      }
      read(
          input,
          task,
          (cells, label, text) -> {
            try {
              for (int k = 0; k < readers.size(); k++) {
                votes[k] = readers.get(k).next();
              }
              out.row(cells, table.cells(votes, label, text));
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Copies a pipe, and whatever another process would not find under the same name. */
  private Path rereadable(Path input) throws IOException {
    if (!Files.exists(input)) {
      throw new UserException(
          input + ": no such file or folder; name a table, an .npz file or a folder of images");
    }
    boolean descriptor =
        Stream.of("/dev/stdin", "/dev/fd", "/proc/self").anyMatch(input::startsWith);
    if (Files.isDirectory(input) || (Files.isRegularFile(input) && !descriptor)) {
      return input;
    }
    Path copy = scratch.resolve("input");
    try (InputStream in = Files.newInputStream(input)) {
      Files.copy(in, copy);
    }
    return copy;
  }

  /** The lines for the user, once the table is written. */
  List<String> summary() {
    return summary;
  }

  private void deleteScratch() {
    UncheckedIo.run(() -> Durable.discard(scratch));
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(cleaner);
    deleteScratch();
  }
}
