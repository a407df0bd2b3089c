package dev.garrison.tools.predict;

import dev.garrison.runner.stored.FallbackFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds models whose files are links to other folders. With links, a liar can present a copy of a
 * model that it has never seen. Paths are compared as URIs, which can hold any file name.
 */
final class ModelLinks {
  private static final String MODEL_FILES =
      "{schema.json,run.json,saved_model.pb,model.pb,model.ckpt*,variables.*}";

  private final Map<String, Path> foldersByLocation = new LinkedHashMap<>();

  /** Takes the folders that the user named. */
  ModelLinks(List<Path> folders) throws IOException {
    for (Path folder : folders) {
      location(folder).ifPresent(uri -> foldersByLocation.put(uri, folder));
    }
  }

  /** Returns a folder's real path. A link has none, so that it cannot claim another's folder. */
  private static Optional<String> location(Path folder) throws IOException {
    return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
        ? Optional.of(folder.toRealPath().toUri().toString())
        : Optional.empty();
  }

  /**
   * Returns the real paths of a model's files that lie outside the folder that the user named.
   *
   * @param dir the named folder, or the export in it if it is a home
   */
  static List<String> externalFiles(Path named, Path dir) throws IOException {
    List<String> found = new ArrayList<>();
    Path fallback = dir.resolve(FallbackFile.FOLDER);
    for (Path folder :
        List.of(dir, dir.resolve("variables"), fallback, fallback.resolve("variables"))) {
      if (Files.isDirectory(folder)) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, MODEL_FILES)) {
          for (Path file : files) {
            if (Files.exists(file)) {
              found.add(file.toRealPath().toUri().toString());
            }
          }
        }
      }
    }
    location(named).ifPresent(own -> found.removeIf(file -> file.startsWith(own)));
    return found;
  }

  /** Returns why a model is a missing vote, if its files lead into another model's folder. */
  Optional<String> misfit(Ballot ballot) {
    List<String> files = ballot.claims().externalFiles();
    return foldersByLocation.entrySet().stream()
        .filter(folder -> files.stream().anyMatch(file -> file.startsWith(folder.getKey())))
        .findFirst()
        .map(folder ->
            "its files lead outside its folder, into %s; ask its owner for files instead of links"
                .formatted(folder.getValue()));
  }
}
