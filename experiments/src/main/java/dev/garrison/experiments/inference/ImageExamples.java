package dev.garrison.experiments.inference;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.images.ImageListing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** One image, or those in a folder and below it, in the order of their paths. One thread. */
final class ImageExamples implements Examples {
  private static final Logger LOG = LogManager.getLogger();

  private final ImageEncoder encoder;
  private final Path root;
  private final List<Path> files;
  private int next;

  ImageExamples(Path input, ImageEncoder encoder) {
    this.encoder = encoder;
    boolean folder = Files.isDirectory(input);
    root = folder ? input : input.resolveSibling("");
    files = filesIn(input);
  }

  /** The images' paths within the folder, or the one image's name. */
  static List<Path> filesIn(Path input) {
    return Files.isDirectory(input) ? list(input) : List.of(input.getFileName());
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      Map<Boolean, List<Path>> files =
          all.filter(file -> !Files.isDirectory(file))
              .map(folder::relativize)
              .filter(file -> Streams.stream(file).noneMatch(ImageListing::isHidden))
              .sorted()
              .collect(Collectors.partitioningBy(file -> ImageListing.isImage(file.toString())));
      if (files.get(true).isEmpty()) {
        throw new UserException(
            folder + ": has no images; name a folder with .jpg, .jpeg or .png files");
      }
      List<Path> others = files.get(false);
      if (!others.isEmpty()) {
        LOG.warn(
            "{}: skipped what is not .jpg, .jpeg or .png: {} ({} in all)",
            folder,
            Escape.excerpt(others.get(0).toString()),
            others.size());
      }
      return files.get(true);
    } catch (IOException e) {
      throw unreadable(folder, e);
    } catch (UncheckedIOException e) {
      throw unreadable(folder, e.getCause());
    }
  }

  private static UserException unreadable(Path folder, IOException e) {
    return new UserException(folder + ": cannot be read: " + Reason.withFile(e), e);
  }

  @Override
  public int read(float[] inputs, int maxRows) {
    int rows = Math.min(maxRows, files.size() - next);
    for (int row = 0; row < rows; row++) {
      float[] encoded = encoder.encode(root.resolve(files.get(next++)));
      System.arraycopy(encoded, 0, inputs, row * encoded.length, encoded.length);
    }
    return rows;
  }

  @Override
  public List<String> files() {
    return Lists.transform(files, Path::toString);
  }
}
