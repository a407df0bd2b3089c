package dev.garrison.tools.plot;

import dev.garrison.core.ShellWords;
import dev.garrison.tools.signsgd.DataName;
import dev.garrison.tools.signsgd.Method;
import dev.garrison.tools.signsgd.Study;
import dev.garrison.tools.signsgd.StudyFile;
import java.nio.file.Path;

/** Builds the {@code bin/signsgd} command line that makes a run. */
final class StudyCommand {
  private final StringBuilder text = new StringBuilder("bin/signsgd");

  private StudyCommand(
      int nprocs, DataName data, String net, Method optimizer, int blind, int byzantine) {
    text.append(' ').append(nprocs).append(' ').append(data.label());
    add(data.hasNet(net) ? "-net" : "--model", net);
    add("-o", optimizer.label());
    if (blind > 0) {
      add("-i", Integer.toString(blind));
    }
    if (byzantine > 0) {
      add("-b", Integer.toString(byzantine));
    }
  }

  /** The command for a run like an existing one, with other numbers of adversaries or the same. */
  static String like(StudyFile run, int blind, int byzantine, Path results) {
    Study study = run.study();
    StudyCommand command =
        new StudyCommand(
            study.nprocs(), study.data(), study.net(), study.optimizer(), blind, byzantine);
    RunFilter.VALUES.forEach((name, value) -> command.add(name, study, value.applyAsDouble(study)));
    run.data().ifPresent(dir -> command.add("--data-dir", dir.toString()));
    return command.in(results);
  }

  /** The command for a run of a figure, if only the request itself describes the run. */
  static String of(PlotRequest.Grid request, Method optimizer, int blind, int byzantine) {
    StudyCommand command =
        new StudyCommand(
            request.nprocs(), request.data(), request.net(), optimizer, blind, byzantine);
    request
        .filters()
        .allowed()
        .forEach(
            (name, values) -> {
              if (RunFilter.concerns(name, optimizer)) {
                command.add("--" + name, Study.plain(values.asList().get(0)));
              }
            });
    return command.in(request.results());
  }

  private void add(String filter, Study study, double value) {
    if (RunFilter.concerns(filter, study.optimizer())) {
      add("--" + filter, Study.plain(value));
    }
  }

  private void add(String option, String value) {
    text.append(' ').append(option).append(' ').append(ShellWords.quoted(value));
  }

  private String in(Path results) {
    add("--results", results.toString());
    return text.toString();
  }
}
