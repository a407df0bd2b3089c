package dev.garrison.release;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

  /**
   * The pages that need a run of their own. The others have the same commands, shown output and
   * examples in the next manual, whose run stands for theirs.
   */
  List<String> pagesChangedSince() throws IOException {
    List<Path> trees = new ArrayList<>(Lists.transform(Release.all(), Release::home));
    trees.add(Desk.ROOT);
    Path next = trees.get(trees.indexOf(release.home()) + 1);
    List<String> changed = new ArrayList<>();
    for (String name : Desk.pages(release.home())) {
      PageCommands commands = PageCommands.read(release.home().resolve(name));
      boolean same =
          Files.exists(next.resolve(name))
              && commands.equals(PageCommands.read(next.resolve(name)));
      for (String example : Desk.all("(examples/[\\w./-]*)", commands.session())) {
        same &= isSameIn(next, example);
      }
      if (!same && !commands.session().isEmpty()) {
        changed.add(name);
      }
    }
    return changed;
  }

  private boolean isSameIn(Path tree, String file) throws IOException {
    return Files.isRegularFile(tree.resolve(file))
        && Files.mismatch(tree.resolve(file), release.home().resolve(file)) < 0;
  }

  /** Runs a page as a user would who has kept the release's examples. */
  void run(String page, Path folder) throws Exception {
    Path home = Files.createDirectory(folder.resolve("home"));
    Files.createSymbolicLink(home.resolve("examples"), release.home().resolve("examples"));
    for (String name : List.of("bin", "runner", "LICENSE")) {
      Files.createSymbolicLink(home.resolve(name), Desk.ROOT.resolve(name));
    }
    List<String> accepted =
        acceptedDifferences().stream()
            .filter(fields -> fields.get(0).equals(release.version()))
            .map(fields -> fields.get(1))
            .toList();
    PageCommands.read(release.home().resolve(page))
        .run(
            Files.createDirectory(folder.resolve("work")),
            home,
            command -> accepted.stream().anyMatch((page + " $ " + command)::startsWith));
  }
}
