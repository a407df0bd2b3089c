package dev.garrison.release;

import com.google.common.base.Splitter;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of every page in an empty folder, and compares their output with what the page
 * shows. Long, since they train at full length; {@code -Dgarrison.pages=README,tutorial} selects
 * pages. The releases' pages are run here too, one after another, because they name the same ports.
 */
@Tag("process")
@Tag("long")
@NeedsFonts
class PagesAsWrittenIT {
  @TempDir private Path folder;

  static List<String> selectedPages() throws IOException {
    String names = System.getProperty("garrison.pages", "");
    if (names.isEmpty()) {
      return Desk.pages();
    }
    return Splitter.on(',')
        .splitToStream(names)
        .map(name -> (name.equals("README") ? name : "docs/" + name) + ".md")
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("selectedPages")
  @Timeout(900)
  void worksAsWritten(String name) throws Exception {
    PageCommands.read(Desk.ROOT.resolve(name)).run(folder, Desk.ROOT, command -> false);
  }

  static List<Arguments> releasedPages() throws IOException {
    List<Arguments> pages = new ArrayList<>();
    for (Release release : Release.all()) {
      for (String name : new ReleasedManual(release).pagesChangedSince()) {
        if (System.getProperty("garrison.pages", "").isEmpty() || selectedPages().contains(name)) {
          pages.add(Arguments.of(release.version(), name));
        }
      }
    }
    return pages;
  }

  @ParameterizedTest(name = "{1} of {0}", allowZeroInvocations = true)
  @MethodSource("releasedPages")
  @Timeout(900)
  void aReleasedPageWorksAsWritten(String version, String name) throws Exception {
    new ReleasedManual(Release.of(version)).run(name, folder);
  }
}
