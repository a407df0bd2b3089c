package dev.garrison.compare.sweep.grid;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/**
 * One cell of a grid. Immutable.
 *
 * @param values by option; an argument's name follows its plugin's after a dot: {@code
 *     experiment.partition.alpha}
 */
public record Setting(Map<String, String> values) {
  /** No value at all. */
  public static final Setting EMPTY = new Setting(Map.of());

  /** The key of a published figure, which tables show beside ours. */
  public static final String PUBLISHED = "published";

  /** The key of the share of the training examples that is held out. */
  public static final String VALIDATION = "validation";

  /** The value of a run without an attack, or without pre-aggregators. */
  public static final String NONE = "none";

  /** The key of a cell that has only so many of the grid's seeds. */
  public static final String SEEDS = "seeds";

  /** The option for which 1 is one worker, and 1.0 is all. */
  static final String PARTICIPATION = "participation";

  private static final ImmutableSet<String> OWN_KEYS =
      ImmutableSet.of(PUBLISHED, SEEDS, VALIDATION, "label");
  private static final Options RUNNER = CommandLineOptions.all();

  /** Copies the values, in their order. */
  public Setting {
    values = ImmutableMap.copyOf(values);
  }

  /** A value; empty if it is not set. */
  public String get(String key) {
    return values.getOrDefault(key, "");
  }

  /** This with other values, which count more. */
  public Setting with(Setting other) {
    return new Setting(
        ImmutableMap.<String, String>builder()
            .putAll(values)
            .putAll(other.values)
            .buildKeepingLast());
  }

  /** This with one value set. */
  public Setting with(String key, Object value) {
    return with(new Setting(Map.of(key, value.toString())));
  }

  /** This without a key and its arguments. */
  public Setting without(String key) {
    return new Setting(Maps.filterKeys(values, other -> !isUnder(key, other)));
  }

  /** The values of some keys, in their order. */
  public Setting only(Collection<String> keys) {
    return new Setting(Maps.toMap(keys, this::get));
  }

  /** Whether a key is another one, or one of its arguments. */
  public static boolean isUnder(String parent, String key) {
    return key.equals(parent) || key.startsWith(parent + ".") || key.equals(parent + "-args");
  }

  /**
   * Whether all of a pattern's values are here. A name matches a plugin with any arguments, and 1
   * matches 1.0 unless one is a count and the other a share.
   */
  public boolean matches(Setting pattern) {
    return pattern.values.entrySet().stream()
        .allMatch(wanted -> {
          String value = get(wanted.getKey());
          Double number = Doubles.tryParse(value);
          return (value + ",").startsWith(wanted.getValue() + ",")
              || (number != null
                  && number.equals(Doubles.tryParse(wanted.getValue()))
                  && !mixesSharesAndCounts(wanted.getKey(), List.of(value, wanted.getValue())));
        });
  }

  /** Whether some of a key's values are numbers of workers, and others shares of them. */
  public static boolean mixesSharesAndCounts(String key, Collection<String> values) {
    return key.equals(PARTICIPATION)
        && values.stream().map(value -> Ints.tryParse(value) == null).distinct().count() > 1;
  }

  /**
   * The runner's options.
   *
   * @throws UserException for a key that is none of them
   */
  public OptionValues options() {
    List<String> words = new ArrayList<>();
    for (String option : Sets.difference(children(""), OWN_KEYS)) {
      words.addAll(words(option));
    }
    OptionValues options = RunOptions.check(Arguments.parse(RUNNER, words.toArray(String[]::new)));
    if (Flags.ATTACK.isGiven(options)
        && !Flags.NB_REAL_BYZ_WORKERS.isGiven(options)
        && Flags.NB_DECL_BYZ_WORKERS.isGiven(options)) {
      options =
          options.with(
              Flags.NB_REAL_BYZ_WORKERS.name(), options.all(Flags.NB_DECL_BYZ_WORKERS.name()));
    }
    options = isClean() ? clean(options) : options;
    // A grid may name the division once, also for its cells without attackers
    return Flags.NB_REAL_BYZ_WORKERS.isGiven(options)
        ? options
        : options.without(Flags.names(Flags.ATTACKER_DATA));
  }

  /** Whether its attack is {@code none}. */
  public boolean isClean() {
    return text(Flags.ATTACK.name()).equals(NONE);
  }

  /** Whether it names an attack other than {@code none}. */
  public boolean isAttacked() {
    return !isClean() && !get(Flags.ATTACK.name()).isEmpty();
  }

  /** With {@code attacker-data}, a clean run still has to know who attacks in the others. */
  private static OptionValues clean(OptionValues options) {
    OptionValues clean = options.without(Flags.names(Flags.ATTACK, Flags.BYZANTINE_PLACEMENT));
    return AttackerData.in(options).isPresent()
        ? clean
        : clean.without(Flags.names(Flags.NB_REAL_BYZ_WORKERS, Flags.BYZANTINE_IDS));
  }

  /** Refuses a key that belongs neither to the sweep nor to an option of the runner. */
  static void checkKey(String key) {
    String option = key.replaceFirst("\\..*", "");
    if (!OWN_KEYS.contains(option) && !RUNNER.hasLongOption(option)) {
      RunOptions.check(option);
    }
  }

  private List<String> words(String option) {
    checkKey(option);
    String value = text(option);
    if (!RUNNER.getOption(option).hasArg() || option.equals("trace")) {
      if (!value.matches("true|false")) {
        throw UserException.expected(option, "true or false", value);
      }
      return value.equals("true") ? List.of("--" + option) : List.of();
    }
    if (option.equals(Flags.PRIVACY.name()) && get(option).equals(NONE)) {
      return List.of();
    }
    if (!RUNNER.getOption(option).hasArgs()) {
      return List.of("--" + option, value);
    }
    return value.equals(NONE)
        ? List.of()
        : Splitter.on(' ').omitEmptyStrings().splitToList("--" + option + " " + value);
  }

  private Set<String> children(String prefix) {
    return values.keySet().stream()
        .filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()).replaceFirst("\\..*", ""))
        .collect(ImmutableSet.toImmutableSet());
  }

  private String text(String key) {
    Set<String> arguments = children(key + ".");
    if (arguments.isEmpty()) {
      return get(key);
    }
    if (key.equals(Flags.PRIVACY.name())) {
      // Its arguments follow no name
      return Stream.concat(
              Stream.of(get(key)).filter(text -> !text.isEmpty()),
              arguments.stream().map(name -> name + ":" + text(key + "." + name)))
          .collect(Collectors.joining(","));
    }
    if (get(key).isEmpty()) {
      throw new UserException("\"%s\": has arguments but no name; add \"name\"".formatted(key));
    }
    PluginSpec spec = PluginSpec.parse(get(key));
    for (String argument : arguments) {
      spec = spec.set(argument, text(key + "." + argument));
    }
    return spec.toString();
  }

  /** A key as tables and figures name it. */
  public static String shortName(String key) {
    return switch (key) {
      case "nb-workers" -> "n";
      case "nb-decl-byz-workers" -> "f";
      case "nb-real-byz-workers" -> "attackers";
      default -> key.substring(key.lastIndexOf('.') + 1);
    };
  }

  /** For a figure or a message: {@code median, f 2}. */
  @Override
  public String toString() {
    return values.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .map(entry ->
            (entry.getValue().matches("[-.\\d].*|true|false|none")
                    ? shortName(entry.getKey()) + " "
                    : "")
                + entry.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Whether its runs hold examples out for validation. */
  public boolean isValidated() {
    return !get(VALIDATION).matches("[0.]*")
        || values.values().stream().anyMatch(value -> value.contains("holdout"));
  }

  /** The first of a grid's seeds, as many as this cell asks for. */
  public List<Long> seeds(List<Long> all) {
    Integer count = Ints.tryParse(values.getOrDefault(SEEDS, "" + all.size()));
    if (count == null || count < 1) {
      throw new UserException("\"seeds\": expected a count in a case, got " + get(SEEDS));
    }
    return all.subList(0, Math.min(count, all.size()));
  }
}
