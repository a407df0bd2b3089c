package dev.garrison.tools.plot;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.tools.signsgd.Method;
import dev.garrison.tools.signsgd.Study;
import dev.garrison.tools.signsgd.StudyFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    CurveRuns none = new CurveRuns(optimizer, blind, byzantine);
    Map<Study, CurveRuns> found = new TreeMap<>(Comparator.comparing(Study::folder));
    List<Path> unfinished = new ArrayList<>();
    for (Path folder :
        Maps.filterValues(runs, run -> fits(run.study(), optimizer, blind, byzantine)).keySet()) {
      StudyFile run = runs.get(folder);
      Optional<String> extent = extent(folder, run);
      if (run.isFinished() || extent.isPresent()) {
        CurveRuns same =
            found.computeIfAbsent(
                run.study().withSeed(0), study -> new CurveRuns(optimizer, blind, byzantine));
        same.folders().put(run.study().seed(), folder);
        extent.ifPresent(text -> same.unfinished().put(run.study().seed(), text));
      } else {
        unfinished.add(folder);
      }
    }
    if (found.size() > 1) {
      throw new UserException(none.title() + ": " + several(found.keySet()));
    }
    if (found.isEmpty()) {
      missing.add(missing(none, unfinished));
    }
    return Iterables.getFirst(found.values(), none);
  }

  /** The progress of an incomplete run that is to be drawn; empty for other runs. */
  private Optional<String> extent(Path folder, StudyFile run) {
    if (run.isFinished() || !request.unfinished()) {
      return Optional.empty();
    }
    int saved =
        request.metrics().stream()
            .map(metric -> EpochRow.read(metric.file(folder)))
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

  private static String several(Set<Study> settings) {
    return "runs of %d settings are there; choose with --%s: %s"
        .formatted(
            settings.size(),
            String.join(", --", RunFilter.VALUES.keySet()),
            settings.stream()
                .map(study -> study.folder().replaceFirst("-seed.*", ""))
                .collect(Collectors.joining(" and ")));
  }

  private String missing(CurveRuns curve, List<Path> unfinished) {
    String why = "no run in " + request.results();
    if (!unfinished.isEmpty()) {
      why = "not finished: " + unfinished.get(0).getFileName();
      why +=
          request.unfinished()
              ? ", which has saved no epoch"
              : ", --unfinished draws what it has saved";
    }
    Optional<StudyFile> example =
        unfinished.stream().map(runs::get).findFirst().or(() -> like(curve.optimizer()));
    return "%s: %s; %s makes %s"
        .formatted(curve.title(), why, command(curve, example), example.isPresent() ? "it" : "one");
  }

  /** The command for a missing run. Its further settings are an example's, or else the filters'. */
  private String command(CurveRuns curve, Optional<StudyFile> example) {
    List<String> words =
        Lists.newArrayList("bin/signsgd", "" + request.nprocs(), request.data().label());
    Collections.addAll(
        words, request.data().hasNet(request.net()) ? "-net" : "--model", request.net());
    Collections.addAll(words, "-o", curve.optimizer().label());
    if (curve.blind() > 0) {
      Collections.addAll(words, "-i", "" + curve.blind());
    }
    if (curve.byzantine() > 0) {
      Collections.addAll(words, "-b", "" + curve.byzantine());
    }
    Map<String, Double> settings =
        example.isPresent()
            ? Maps.transformValues(
                RunFilter.VALUES, value -> value.applyAsDouble(example.get().study()))
            : Maps.transformValues(request.filters().allowed(), values -> values.asList().get(0));
    Maps.filterKeys(settings, name -> RunFilter.concerns(name, curve.optimizer()))
        .forEach((name, value) -> Collections.addAll(words, "--" + name, Study.plain(value)));
    example
        .flatMap(StudyFile::data)
        .ifPresent(dir -> Collections.addAll(words, "--data-dir", dir.toString()));
    Collections.addAll(words, "--results", request.results().toString());
    return ShellWords.join(words);
  }

  /** An existing run of the figure that differs from a missing one only in its adversaries. */
  private Optional<StudyFile> like(Method optimizer) {
    return runs.values().stream()
        .filter(run ->
            request.blind().contains(run.study().blind())
                && request.byzantine().contains(run.study().byzantine())
                && fits(run.study(), optimizer, run.study().blind(), run.study().byzantine()))
        .findFirst();
  }
}
