package dev.garrison.runner.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that a command reads, and the check that none of its outputs replaces one. Files are
 * compared by identity, so links and other spellings of a path make no difference. Not thread-safe.
 */
public final class CommandInputs {
  /** An argument of a plugin, at any depth. The group is its value, which may be in parentheses. */
  private static final Pattern ARGUMENT =
      Pattern.compile("(?:^|[,(])\\s*[A-Za-z][\\w-]*\\s*[:=]\\s*(?=(\\(.*?\\)(?=$|[,)])|[^,]*))");

  private static final Pattern JSON_STRING = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
  private static final Pattern EXPORTED =
      Pattern.compile(
          "saved_model\\.pb|fingerprint\\.pb|variables|assets.*|(site-mapping|labels|config)\\.json|.*\\.safetensors");
  private static final Pattern IMAGE = Pattern.compile("(?i).*\\.(jpe?g|png|bmp|gif|tiff?|webp)");
  private static final Pattern TABLE = Pattern.compile("(?i).*\\.(csv|parquet)");
  private static final long LARGEST_LIST = 64 << 20;

  /** Files, and folders that are read whole. */
  private final Set<Path> places = new LinkedHashSet<>();

  /** Folders in which a reader looks for some files, such as those of {@code data-dir}. */
  private final Set<Path> searched = new LinkedHashSet<>();

  /** Files whose texts may name more inputs. They are opened only when an output exists. */
  private final List<Path> lists = new ArrayList<>();

  /** Returns what a run with these options reads. */
  public static CommandInputs ofRun(OptionValues options) {
    CommandInputs inputs = new CommandInputs();
    for (String option : options.given()) {
      for (String value : options.all(option)) {
        switch (option) {
          case "config" -> existing(value).ifPresent(inputs::addConfig);
          case "init-from" -> existing(value).ifPresent(inputs::addModel);
          case "schema" -> existing(value).ifPresent(inputs::add);
          case "sites", "credentials" -> existing(value).ifPresent(inputs.searched::add);
          case "plugins" -> existing(value).filter(Files::isRegularFile).ifPresent(inputs::add);
          default -> inputs.addSpec(value);
        }
      }
    }
    return inputs;
  }

  /** Adds a file, or a folder of data. */
  public CommandInputs add(Path place) {
    places.add(place);
    return this;
  }

  /** Adds the files and folders that some of these words name. */
  public CommandInputs addPaths(List<String> words) {
    words.forEach(word -> existing(word).ifPresent(this::add));
    return this;
  }

  /** Adds a JSON file, such as a manifest or a grid, with the files that it names. */
  public CommandInputs addWithNamed(Path file) {
    lists.add(file);
    return add(file);
  }

  /** Adds the model in a run's folder or in an export. Other files there are not read. */
  public CommandInputs addModel(Path dir) {
    if (!Files.isDirectory(dir)) {
      return add(dir);
    }
    for (Path entry : entries(dir)) {
      if (RunFileNames.include(entry) || EXPORTED.matcher(name(entry)).matches()) {
        add(entry);
      }
    }
    return this;
  }

  /** Adds the records of the runs or reports in a folder and below it, but not their figures. */
  public CommandInputs addRecords(Path dir) {
    for (Path entry : entries(dir)) {
      if (RunFileNames.include(entry) || name(entry).matches(".*\\.(csv|json)")) {
        add(entry);
      } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        addRecords(entry);
      }
    }
    return this;
  }

  /** Adds whatever the arguments in a text like {@code csv,file:a.csv} name, under any key. */
  public CommandInputs addSpec(String spec) {
    Matcher argument = ARGUMENT.matcher(spec);
    while (argument.find()) {
      String value = argument.group(1).strip();
      Set<Path> kind = argument.group().matches(".*data[-_]dir\\W*") ? searched : places;
      // The value may be wrapped in parentheses, or end a nested spec.
      for (String text :
          List.of(
              value, value.replaceFirst("^\\((.*)\\)$", "$1"), value.replaceFirst("\\)+$", ""))) {
        for (Path path : matches(text)) {
          kind.add(path);
          if (name(path).endsWith(".json")) {
            lists.add(path);
          }
        }
      }
    }
    return this;
  }

  private void addConfig(Path place) {
    add(Files.isDirectory(place) ? place.resolve(SavedRun.FILE) : place);
  }

  /**
   * Refuses an output file, whether it would be replaced or appended to, if it is an input or a
   * record of any run.
   *
   * @param option the option that names the output
   */
  public void checkFile(String option, Path output) {
    RunFileNames.refuse(option, output);
    checkNotRead(option, output);
  }

  /** Refuses an output file only if it is an input. */
  public void checkNotRead(String option, Path output) {
    if (!Files.isRegularFile(output)) {
      return;
    }
    readLists();
    Set<Path> all = new LinkedHashSet<>(places);
    // The working folder and those above it hold much that is not data.
    searched.stream().filter(dir -> !isWithin(Path.of(""), dir)).forEach(all::add);
    for (Path input : all) {
      boolean holdsIt = anyFile(input, file -> isSame(file, output));
      if (holdsIt && !isTableAmongImages(output, input)) {
        throw UserException.option(
            option, output, "this command reads that file; name another one");
      }
    }
  }

  /**
   * Refuses an output folder in which the command would replace or delete an input.
   *
   * @param replaced tests whether an entry of the folder may be replaced, with all that is in it
   */
  public void checkFolder(String option, Path dir, Predicate<Path> replaced) {
    for (Path entry : entries(dir)) {
      if (!replaced.test(entry)) {
        continue;
      }
      readLists();
      for (Set<Path> inputs : List.of(places, searched)) {
        for (Path input : inputs) {
          if (isWithin(input, entry)) {
            throw UserException.option(
                option,
                dir,
                "this command reads %s, and would replace it; move it, or name another folder"
                    .formatted(input));
          }
        }
      }
    }
  }

  private static boolean isTableAmongImages(Path output, Path input) {
    return Files.isDirectory(input)
        && TABLE.matcher(name(output)).matches()
        && anyFile(input, file -> IMAGE.matcher(name(file)).matches());
  }

  private void readLists() {
    Set<Path> done = new LinkedHashSet<>();
    while (!lists.isEmpty()) {
      Path list = lists.remove(0);
      if (!done.add(list) || !Files.isRegularFile(list) || list.toFile().length() > LARGEST_LIST) {
        continue;
      }
      Matcher string =
          JSON_STRING.matcher(new String(UncheckedIo.get(() -> Files.readAllBytes(list)), UTF_8));
      // A manifest names its folders first, and then the shards in them.
      Path own = list.toAbsolutePath().getParent();
      Set<Path> folders = new LinkedHashSet<>(List.of(own, Path.of("")));
      while (string.find()) {
        String text = string.group(1);
        addSpec(text);
        for (Path folder : folders) {
          existing(folder, text).filter(Files::isRegularFile).ifPresent(places::add);
        }
        for (Path base : List.of(own, Path.of(""))) {
          existing(base, text).filter(Files::isDirectory).ifPresent(folders::add);
        }
      }
    }
  }

  /** Returns the existing paths that a text names, with {@code *} for any part of a name. */
  private static List<Path> matches(String text) {
    Optional<Path> plain = existing(text);
    int star = text.indexOf('*');
    if (plain.isPresent() || star < 0) {
      return plain.stream().toList();
    }
    int start = text.lastIndexOf('/', star) + 1;
    List<Path> found = existing(start == 0 ? "." : text.substring(0, start)).stream().toList();
    for (String part : Splitter.on('/').omitEmptyStrings().split(text.substring(start))) {
      Pattern names = Pattern.compile(Pattern.quote(part).replace("*", "\\E.*\\Q"));
      found =
          found.stream()
              .flatMap(dir -> entries(dir).stream())
              .filter(entry -> names.matcher(name(entry)).matches())
              .toList();
    }
    return found;
  }

  private static Optional<Path> existing(String text) {
    return existing(Path.of(""), text);
  }

  private static Optional<Path> existing(Path base, String text) {
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(base.resolve(UserPath.parse(text))).filter(Files::exists);
    } catch (UserException e) {
      // Most texts are no paths, and the reader of a bad path reports it.
      return Optional.empty();
    }
  }

  private static List<Path> entries(Path dir) {
    String[] names = dir.toAbsolutePath().toFile().list();
    return names == null ? List.of() : List.of(names).stream().sorted().map(dir::resolve).toList();
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  /** Whether an input is this file or folder, or lies in it. */
  private static boolean isWithin(Path input, Path place) {
    return isSame(input, place)
        || (Files.exists(input)
            && Files.exists(place)
            && UncheckedIo.get(() -> input.toRealPath().startsWith(place.toRealPath())));
  }

  private static boolean isSame(Path one, Path other) {
    return UncheckedIo.get(
        () -> Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other));
  }

  /** Tests a file, or the files below a folder. */
  private static boolean anyFile(Path place, Predicate<Path> test) {
    List<Path> found = new ArrayList<>();
    try {
      Files.walkFileTree(
          place,
          EnumSet.of(FileVisitOption.FOLLOW_LINKS),
          Integer.MAX_VALUE,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (!test.test(file)) {
                return FileVisitResult.CONTINUE;
              }
              found.add(file);
              return FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              // What cannot be opened is not read either.
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return !found.isEmpty();
  }
}
