package dev.garrison.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Resolves the links of Markdown pages as GitHub does. */
final class Links {
  private Links() {}

  /** Returns the links of a page that lead to no file or anchor. */
  static List<String> broken(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : Desk.all("(?:]\\(|src=\")(?!https?:)([^)\"]+)", prose(page))) {
      if (!resolves(page, link)) {
        broken.add(link);
      }
    }
    return broken;
  }

  static boolean resolves(Path page, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
  }

  /** Returns the anchors of the headings, and those that moved sections have left behind. */
  static List<String> anchors(Path page) throws IOException {
    String prose = prose(page);
    List<String> anchors = new ArrayList<>(Desk.all("<a id=\"([^\"]+)\"", prose));
    for (String heading : Desk.all("(?m)^#+ (.*)", prose)) {
      anchors.add(
          heading.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-'));
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?ms)^```.*?^```$", "");
  }
}
