package dev.garrison.runner.training;

import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.StepNotes;
import dev.garrison.results.records.NotesFile;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.Colluders;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/** Writes what rules and attacks noted at each step, with the workers' roles. Not thread-safe. */
final class NotesRecorder implements Closeable {
  private final TrainerParts parts;
  private final Background background;
  private final Optional<NotesFile> file;

  NotesRecorder(TrainerParts parts, Optional<Path> dir, long firstStep, Background background)
      throws IOException {
    this.parts = parts;
    this.background = background;
    file = dir.isPresent() ? Optional.of(new NotesFile(dir.get(), firstStep)) : Optional.empty();
  }

  /** Records the step that has just ended. */
  void step(StepReport report) {
    List<StepNotes.Note> notes = takeNotes();
    if (notes.isEmpty() || file.isEmpty() || report.skipped()) {
      return;
    }
    IntPredicate byzantine = attackersAt(report.step() - 1);
    List<NotesFile.Row> rows = new ArrayList<>();
    for (StepNotes.Note note : notes) {
      boolean attacks = note.worker() != NoteSink.NO_WORKER && byzantine.test(note.worker());
      rows.add(new NotesFile.Row(report.step(), note.name(), note.worker(), attacks, note.value()));
    }
    background.submitSoon(() -> file.get().append(rows));
  }

  /** Returns a note for each name and worker. With redundancy, a worker sends under several ids. */
  private List<StepNotes.Note> takeNotes() {
    StepNotes byWorker = new StepNotes();
    parts
        .notes()
        .ofPlugins()
        .moveTo((name, sender, value) -> {
          int worker = sender == NoteSink.NO_WORKER ? sender : sender % parts.copies().workers();
          byWorker.add(name, worker, value);
        });
    return byWorker.takeMeans();
  }

  private IntPredicate attackersAt(long step) {
    Set<Integer> colluding = Colluders.of(parts.sending(), parts.copies()).at(step);
    Set<Integer> local = parts.sending().population().local();
    return worker ->
        colluding.contains(worker)
            || local.contains(worker)
            || parts.experiment().attackOn(worker).isPresent();
  }

  @Override
  public void close() throws IOException {
    if (file.isPresent()) {
      file.get().close();
    }
  }
}
