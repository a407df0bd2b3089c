package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Ascii;
import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The arrays of {@code numpy.savez} or {@code savez_compressed}. A file of {@code numpy.save} has
 * one array, named {@code x}. Every failure is a {@link UserException}. One thread.
 */
public final class NpzFile implements AutoCloseable {
  private static final String SUFFIX = ".npy";

  private final Path file;
  private final Closer resources = Closer.create();

  /** Null for a single array. */
  private final ZipFile zip;

  private NpzFile(Path file, ZipFile zip) {
    this.file = file;
    this.zip = resources.register(zip);
  }

  /** Opens a file; its content tells which kind it is. */
  public static NpzFile open(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      boolean single =
          new String(in.readNBytes(NpyHeader.MAGIC.length()), ISO_8859_1).equals(NpyHeader.MAGIC);
      return new NpzFile(file, single ? null : new ZipFile(file.toFile(), ISO_8859_1));
    } catch (ZipException e) {
      throw new UserException(
          file + ": is no .npz file, or is incomplete; save it with numpy.savez", e);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /** Names of the arrays. */
  public List<String> names() {
    return zip == null
        ? List.of("x")
        : zip.stream()
            .map(ZipEntry::getName)
            .filter(name -> name.endsWith(SUFFIX))
            .map(name -> name.substring(0, name.length() - SUFFIX.length()))
            .toList();
  }

  /** Opens an array at its first row. {@code X_train} does for {@code x_train}. */
  public NpyArray array(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  /** The examples to predict: {@code x}, else {@code x_test}, else the only array. */
  public NpyArray inputs() {
    return names().size() == 1
        ? array(names().get(0))
        : find("x").or(() -> find("x_test")).orElseThrow(() -> missing("x"));
  }

  /**
   * The labels of the {@link #inputs} as text, one at each call; empty unless there is one per
   * example.
   */
  public Optional<Supplier<String>> labels() {
    return find(find("x").isPresent() ? "y" : "y_test")
        .filter(
            array -> names().size() > 1 && array.rowSize() == 1 && array.rows() == inputs().rows())
        .map(array -> () -> array.type().isText() ? array.readText() : NpzLabels.readNumber(array));
  }

  @Override
  public void close() {
    try {
      resources.close();
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  private Optional<NpyArray> find(String name) {
    List<String> found =
        names().stream().filter(other -> Ascii.equalsIgnoreCase(name, other)).toList();
    if (found.size() > 1) {
      throw new UserException(
          "%s: has the arrays %s; keep one".formatted(file, String.join(" and ", found)));
    }
    return found.stream().findFirst().map(this::stream);
  }

  private NpyArray stream(String name) {
    try {
      if (zip == null) {
        return new NpyArray(
            file.toString(),
            Files.newInputStream(file),
            Files.size(file),
            OptionalLong.empty(),
            resources);
      }
      ZipEntry entry = zip.getEntry(name + SUFFIX);
      return new NpyArray(
          file + ": " + Escape.excerpt(name),
          zip.getInputStream(entry),
          entry.getSize(),
          OptionalLong.of(entry.getCrc()),
          resources);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  private UserException missing(String name) {
    return new UserException(
            "%s: has no array %s, only %s"
                .formatted(file, name, Escape.excerpt(names().toString())))
        .withRemedy("name it, as in numpy.savez(file, %s=...)".formatted(name));
  }
}
