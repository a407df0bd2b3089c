package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.tools.signsgd.Method;
import dev.garrison.tools.signsgd.Study;
import dev.garrison.tools.signsgd.StudyFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Indexes the runs of {@code bin/signsgd} in a folder, and finds those of a figure. */
final class StudyIndex {
  private final PlotRequest.Grid request;
  private final Map<Path, StudyFile> runs = new TreeMap<>();

  /**
   * Reads the description of every run.
   *
   * @throws UserException if the folder does not exist
   */
  StudyIndex(PlotRequest.Grid request) {
    this.request = request;
    if (!Files.isDirectory(request.results())) {
      throw UserException.option(
          "results", "%s is not a folder; bin/signsgd makes it".formatted(request.results()));
    }
    for (Path folder : UncheckedIo.get(() -> MoreFiles.listFiles(request.results()))) {
      StudyFile.read(folder).ifPresent(run -> runs.put(folder, run));
    }
  }

  /**
   * Finds the runs of one curve.
   *
   * @param missing receives a human-readable line if there are no runs
   * @throws UserException if runs with several settings match
   */
  CurveRuns find(Method optimizer, int blind, int byzantine, List<String> missing) {
    Map<Study, Runs> found = new TreeMap<>(Comparator.comparing(Study::folder));
    List<Path> unfinished = new ArrayList<>();
    runs.forEach(
        (folder, run) -> {
          if (!fits(run.study(), optimizer, blind, byzantine)) {
            return;
          }
          Optional<String> extent = extent(folder, run);
          if (run.isFinished() || extent.isPresent()) {
            long seed = run.study().seed();
            Runs same = found.computeIfAbsent(run.study().withSeed(0), study -> new Runs());
            same.folders.put(seed, folder);
            extent.ifPresent(text -> same.unfinished.put(seed, text));
          } else {
            unfinished.add(folder);
          }
        });
    if (found.size() > 1) {
      throw new UserException(
          several(optimizer, blind, byzantine, ImmutableList.copyOf(found.keySet())));
    }
    if (found.isEmpty()) {
      missing.add(missing(optimizer, blind, byzantine, unfinished));
    }
    Runs there = found.isEmpty() ? new Runs() : found.values().iterator().next();
    return new CurveRuns(
        optimizer,
        blind,
        byzantine,
        ImmutableSortedMap.copyOf(there.folders),
        ImmutableSortedMap.copyOf(there.unfinished));
  }

  /** Runs that differ only in their seed. */
  private static final class Runs {
    final Map<Long, Path> folders = new TreeMap<>();
    final Map<Long, String> unfinished = new TreeMap<>();
  }

  /** The progress of an incomplete run that is to be drawn; empty for other runs. */
  private Optional<String> extent(Path folder, StudyFile run) {
    if (run.isFinished() || !request.unfinished()) {
      return Optional.empty();
    }
    int saved =
        request.metrics().stream()
            .map(metric -> EpochTable.readUnfinished(metric.file(folder)).rows())
            .mapToInt(rows -> rows.isEmpty() ? 0 : rows.get(rows.size() - 1).epoch())
            .min()
            .orElse(0);
    return saved == 0
        ? Optional.empty()
        : Optional.of("%d of %d epochs".formatted(saved, run.study().epochs()));
  }

  private boolean fits(Study study, Method optimizer, int blind, int byzantine) {
    return study.nprocs() == request.nprocs()
        && study.data() == request.data()
        && study.net().equals(request.net())
        && study.optimizer() == optimizer
        && study.blind() == blind
        && study.byzantine() == byzantine
        && request.filters().allow(study);
  }

  private static String several(Method optimizer, int blind, int byzantine, List<Study> settings) {
    return "%s with %s: runs of %d settings are there; choose with --%s: %s"
        .formatted(
            optimizer.label(),
            adversaries(blind, byzantine),
            settings.size(),
            String.join(", --", RunFilter.VALUES.keySet()),
            settings.stream()
                .map(study -> study.folder().replaceFirst("-seed.*", ""))
                .collect(Collectors.joining(" and ")));
  }

  private String missing(Method optimizer, int blind, int byzantine, List<Path> unfinished) {
    String why = "no run in " + request.results();
    if (!unfinished.isEmpty()) {
      why = "not finished: " + unfinished.get(0).getFileName();
      why +=
          request.unfinished()
              ? ", which has saved no epoch"
              : ", --unfinished draws what it has saved";
    }
    return "%s with %s: %s; %s"
        .formatted(
            optimizer.label(),
            adversaries(blind, byzantine),
            why,
            remedy(optimizer, blind, byzantine, unfinished));
  }

  private String remedy(Method optimizer, int blind, int byzantine, List<Path> unfinished) {
    Path results = request.results();
    return unfinished.stream()
        .map(runs::get)
        .findFirst()
        .or(() -> like(optimizer))
        .map(run -> StudyCommand.like(run, blind, byzantine, results) + " makes it")
        .orElseGet(() -> StudyCommand.of(request, optimizer, blind, byzantine) + " makes one");
  }

  /** An existing run of the figure that differs from a missing one only in its adversaries. */
  private Optional<StudyFile> like(Method optimizer) {
    return runs.values().stream()
        .filter(
            run ->
                request.blind().contains(run.study().blind())
                    && request.byzantine().contains(run.study().byzantine())
                    && fits(run.study(), optimizer, run.study().blind(), run.study().byzantine()))
        .findFirst();
  }

  /** Describes the numbers of adversaries. */
  static String adversaries(int blind, int byzantine) {
    return "%d blind and %d Byzantine workers".formatted(blind, byzantine);
  }
}
