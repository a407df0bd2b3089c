package dev.garrison.experiments.images;

import dev.garrison.core.UserException;
import dev.garrison.data.folders.ImageNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a folder, without hidden ones, as sorted relative paths.
 *
 * @param images those that are named like JPEG or PNG images
 * @param skipped the others
 */
public record ImageListing(List<String> images, List<String> skipped) {
  private static final Pattern USUAL = Pattern.compile("(?i)\\.(jpe?g|png)$");

  /** Whether a file is named like a JPEG or PNG image. */
  public static boolean isImage(String name) {
    return ImageNames.matches(name);
  }

  /** Returns whether a name begins with a dot, or is the folder that macOS adds to ZIP archives. */
  public static boolean isHidden(Path file) {
    String name = file.getFileName().toString();
    return name.startsWith(".") || name.equals("__MACOSX");
  }

  /**
   * Lists a folder. Images are known by name alone, since asking about a million files is slow.
   *
   * @param whole whether subfolders and the endings .jfif and .jpe count, or are skipped
   * @throws UserException if it cannot be read
   */
  public static ImageListing of(Path folder, boolean whole) {
    Map<Boolean, List<String>> files =
        entries(folder, whole, new HashSet<>()).stream()
            .map(file -> folder.relativize(file).toString())
            .sorted()
            .collect(Collectors.partitioningBy((whole ? ImageNames.ENDING : USUAL).asPredicate()));
    return new ImageListing(files.get(true), files.get(false));
  }

  /** Links may lead to a folder twice, or in a circle; it is listed once. */
  private static List<Path> entries(Path folder, boolean descend, Set<Path> seen) {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      if (!seen.add(folder.toRealPath())) {
        return found;
      }
      for (Path file : files.filter(entry -> !isHidden(entry)).sorted().toList()) {
        if (descend && !isImage(file.getFileName().toString()) && Files.isDirectory(file)) {
          found.addAll(entries(file, true, seen));
        } else {
          found.add(file);
        }
      }
      return found;
    } catch (IOException e) {
      throw UserException.unreadable(folder, e);
    }
  }
}
