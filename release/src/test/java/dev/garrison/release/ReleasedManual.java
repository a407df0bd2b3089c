package dev.garrison.release;

import com.google.common.base.Splitter;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The pages and examples of a release, for today's programs. */
record ReleasedManual(Release release) {
  /** The fields of each line of accepted-differences.txt. */
  static List<List<String>> acceptedDifferences() throws IOException {
    return Desk.read("release/accepted-differences.txt")
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(Splitter.on(" | ")::splitToList)
        .toList();
  }

  /** The source trees of the later releases, and today's. */
  List<Path> laterTrees() {
    List<Release> releases = Release.all();
    List<Path> trees = new ArrayList<>();
    for (Release later : releases.subList(releases.indexOf(release) + 1, releases.size())) {
      trees.add(later.home());
    }
    trees.add(Desk.ROOT);
    return trees;
  }

  /**
   * What has to run of each page, by its name: the commands that no later manual {@linkplain
   * CommandCoverage covers}, those that are accepted to differ, and what they need.
   */
  Map<String, PageCommands> uncovered() throws IOException {
    CommandCoverage coverage = new CommandCoverage();
    for (Path later : laterTrees()) {
      for (String name : Desk.pages(later)) {
        coverage.add(PageCommands.read(later.resolve(name)), later);
      }
    }
    Map<String, PageCommands> pages = new LinkedHashMap<>();
    for (String name : Desk.pages(release.home())) {
      PageCommands page = page(name);
      List<ConsoleCommand> uncovered = coverage.add(page, release.home());
      Predicate<ConsoleCommand> differs = isAcceptedToDiffer(name);
      List<ConsoleCommand> selected =
          CommandSelection.select(
              page.commands(), differs.or(uncovered::contains), differs.negate());
      if (!selected.isEmpty()) {
        pages.put(name, new PageCommands(page.sources(), selected));
      }
    }
    return pages;
  }

  PageCommands page(String name) throws IOException {
    return PageCommands.read(release.home().resolve(name));
  }

  /**
   * Runs commands of the named page as a user would who has kept the release's examples.
   *
   * @param environment changes the shell of each command
   */
  void run(String name, PageCommands page, Path folder, Consumer<ProcessBuilder> environment)
      throws Exception {
    Path home = Files.createDirectory(folder.resolve("home"));
    Files.createSymbolicLink(home.resolve("examples"), release.home().resolve("examples"));
    for (String link : List.of("bin", "runner", "LICENSE")) {
      Files.createSymbolicLink(home.resolve(link), Desk.ROOT.resolve(link));
    }
    page.run(
        Files.createDirectory(folder.resolve("work")),
        environment.andThen(shell -> shell.environment().put("GARRISON_HOME", home.toString())),
        isAcceptedToDiffer(name));
  }

  private Predicate<ConsoleCommand> isAcceptedToDiffer(String page) throws IOException {
    List<String> accepted =
        acceptedDifferences().stream()
            .filter(fields -> fields.get(0).equals(release.version()))
            .map(fields -> fields.get(1))
            .toList();
    return command -> accepted.stream().anyMatch((page + " $ " + command.line())::startsWith);
  }
}
