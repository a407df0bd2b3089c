package dev.garrison.compare.sweep;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells where in a grid a value stands that the runner or a plugin refuses. */
final class GridLines {
  private static final ImmutableMap<String, String> SHORT_NAMES =
      Flags.all()
          .filter(option -> option.alias().isPresent())
          .collect(ImmutableMap.toImmutableMap(option -> option.alias().get(), RunOption::name));

  /** A single value, under its option or argument. */
  private record Leaf(String key, UserJson value) {
    boolean isNamedIn(String message) {
      return message.contains(SHORT_NAMES.getOrDefault(key, key) + ":");
    }

    boolean isQuotedIn(String message) {
      return message.contains('"' + key + '"')
          || Splitter.onPattern("[,: ]")
              .splitToStream(value.word())
              .anyMatch(word -> message.contains('"' + word + '"'));
    }
  }

  private GridLines() {}

  /** Runs a check of cells. Its error gains a line and a column if it fits exactly one value. */
  static <T> T locating(Path file, Supplier<T> check) {
    try {
      return check.get();
    } catch (UserException e) {
      // A pipe cannot be read again
      throw Files.isRegularFile(file) ? locate(e, file) : e;
    }
  }

  private static UserException locate(UserException error, Path file) {
    // The remedy may quote values that are right
    String problem = error.getMessage().replaceFirst("(?s); .*", "");
    List<Leaf> all = leaves("", UserJson.read(file)).toList();
    List<Leaf> quoted = all.stream().filter(leaf -> leaf.isQuotedIn(problem)).toList();
    List<Leaf> found =
        quoted.size() == 1
            ? quoted
            : (quoted.isEmpty() ? all : quoted)
                .stream().filter(leaf -> leaf.isNamedIn(problem)).toList();
    String remedy = error.remedy().map(text -> text + "; ").orElse("");
    return found.size() == 1
        ? error.withRemedy(remedy + found.get(0).value().located("see " + file))
        : error;
  }

  private static Stream<Leaf> leaves(String key, UserJson json) {
    if (json.isNull() || key.matches("title|notes|tables|exclude|seeds|published")) {
      return Stream.empty();
    }
    if (json.isObject()) {
      return json.members().keySet().stream()
          .flatMap(name -> leaves(name.equals("name") ? key : name, json.get(name)));
    }
    return json.isList()
        ? json.items().stream().flatMap(item -> leaves(key, item))
        : Stream.of(new Leaf(key, json));
  }
}
