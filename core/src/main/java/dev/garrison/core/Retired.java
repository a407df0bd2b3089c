package dev.garrison.core;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableTable;
import com.google.gson.JsonObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * The one table of what stored runs may name although the code does not have it: arguments, a
 * plugin, and earlier names of classes. A stored run gets today's form where it is read. A new run
 * may spell out today's value, and is refused any other.
 */
public final class Retired {
  /**
   * An argument that plugins do not declare, since they always behave as under one of its values.
   *
   * @param owners the simple names of the bundled plugins or argument groups that declared it
   * @param today the value that describes today's behaviour
   * @param effect follows the plugin's name, in the warning for a run that had another value
   * @param matters whether such a run differs, by the plugin's arguments and the run's identity
   */
  public record Argument(
      List<String> owners,
      String name,
      String today,
      String effect,
      BiPredicate<Map<String, String>, JsonObject> matters) {
    /**
     * Returns whether a stored run computed something else than today's code does. An early run
     * that lacks the argument is older than today's behaviour.
     */
    public boolean affects(Map<String, String> args, int format, JsonObject identity) {
      boolean other =
          args.containsKey(name) ? !args.get(name).equalsIgnoreCase(today) : format <= LAST_FORMAT;
      return other && matters.test(args, identity);
    }
  }

  /** The last format of a run whose command may have had something retired. */
  public static final int LAST_FORMAT = 7;

  /** A stage that became either {@code winsorize} or nothing at a run's first step. */
  public static final String AUTO_WINSORIZE = "auto-winsorize";

  private static final String OTHER_NOISE =
      "now draws the same noise on every JDK, so its results may differ";

  private static final ImmutableList<Argument> ARGUMENTS =
      ImmutableList.of(
          new Argument(
              List.of("Noise", "RandomRows", "NeighboursNoise"),
              "generator",
              "portable",
              OTHER_NOISE,
              (args, identity) -> true),
          new Argument(
              List.of("PeerOptions"),
              "generator",
              "portable",
              OTHER_NOISE,
              (args, identity) ->
                  Double.parseDouble(args.getOrDefault("spread", "0")) > 0
                      && args.getOrDefault("pytorch-seed", "unset").equals("unset")),
          new Argument(
              List.of("Caf", "Dnc"),
              "solver",
              "auto",
              "now finds only the top eigenvector, so its last bits and near ties may differ",
              (args, identity) ->
                  identity.has("nb-workers") && identity.get("nb-workers").getAsInt() > 64),
          new Argument(
              List.of("Steering", "HiddenBackdoor"),
              "clip",
              "true",
              "now scales its rows down to the norm at which a defence clips, so its results may differ",
              (args, identity) -> !"true".equals(args.get("blind"))),
          new Argument(
              List.of("Mimic"),
              "retarget",
              "false",
              "now keeps its first target, so its results differ",
              (args, identity) -> args.getOrDefault("target", "auto").equals("auto")),
          new Argument(
              List.of("AsynchronousTrainer"),
              "fair",
              "true",
              "now gives the workers fair turns, so its results differ",
              (args, identity) -> true),
          new Argument(
              List.of("Text"),
              "literal",
              "false",
              "now unpacks and converts its files, so its examples may differ",
              (args, identity) -> true),
          // A stored table keeps its schema and its split, so these two change no result
          new Argument(List.of("TableOptions"), "revision", "4", "", (args, identity) -> false),
          new Argument(
              List.of("TableOptions"), "text-revision", "2", "", (args, identity) -> false));

  /** The readings that only stored runs may have, by the name of their plugin. */
  private static final ImmutableSetMultimap<String, String> STORED_READINGS =
      ImmutableSetMultimap.<String, String>builder()
          .putAll("csv", "reading:literal", "notation:whole-file", "findings:ignore")
          .putAll("csv", "guesses:lossy", "codes:guessed")
          .put("imagenet", "revision:1")
          .build();

  /** The defaults that plugins had up to {@link #LAST_FORMAT}, by the name of their plugin. */
  private static final ImmutableTable<String, String, String> EARLIER_DEFAULTS =
      ImmutableTable.<String, String, String>builder()
          .put("imagenet", "augment", "standard")
          .put("npz", "scale", "false")
          .buildOrThrow();

  /** The earlier simple names of bundled classes. A class that only moves needs no entry. */
  private static final ImmutableMap<String, String> RENAMED =
      ImmutableMap.of("Random", "RandomRows");

  private static final Pattern BUNDLED_PACKAGE =
      Pattern.compile("\\bdev\\.garrison(\\.[a-z][a-z0-9]*)*\\.(?=[A-Z])");

  private Retired() {}

  /** Returns the retired arguments of a plugin, with those of its argument groups, by name. */
  public static Map<String, Argument> argumentsOf(Class<?> type) {
    Map<String, Argument> found = new LinkedHashMap<>();
    for (Argument argument : ARGUMENTS) {
      if (isOurs(type.getName()) && argument.owners().contains(type.getSimpleName())) {
        found.put(argument.name(), argument);
      }
    }
    for (Constructor<?> constructor : type.getConstructors()) {
      for (Parameter parameter : constructor.getParameters()) {
        if (parameter.isAnnotationPresent(ArgGroup.class)) {
          found.putAll(argumentsOf(parameter.getType()));
        }
      }
    }
    return found;
  }

  /**
   * Returns whether an argument that a plugin does not declare spells out today's behaviour.
   *
   * @throws UserException if it asks for a retired behaviour
   */
  public static boolean accepts(Class<?> type, String plugin, String key, String value) {
    Argument argument = argumentsOf(type).get(key);
    if (argument != null && !value.equalsIgnoreCase(argument.today())) {
      throw new UserException("%s: %s:%s is retired".formatted(plugin, key, value))
          .withRemedy("leave the argument out, which means %s:%s".formatted(key, argument.today()));
    }
    return argument != null;
  }

  /**
   * Returns a plugin's arguments with those that took over a retired one's meaning. Revisions 1 and
   * 2 of a table need none, since a stored table without {@code isolated} counts as isolated.
   */
  public static PluginSpec withSuccessors(Class<?> type, PluginSpec spec) {
    boolean thorough =
        argumentsOf(type).containsKey("revision")
            && spec.args().getOrDefault("revision", "").matches("[34]");
    return thorough && !spec.args().containsKey("isolated") ? spec.set("isolated", "false") : spec;
  }

  /** Returns a plugin of an earlier release's command with the defaults that have changed since. */
  public static PluginSpec withEarlierDefaults(PluginSpec spec) {
    Map<String, String> args = new LinkedHashMap<>(spec.args());
    EARLIER_DEFAULTS.row(spec.name()).forEach(args::putIfAbsent);
    return new PluginSpec(spec.name(), ImmutableMap.copyOf(args));
  }

  /** Refuses the data of a new run if they ask for a reading that only stored runs may have. */
  public static void refuseStoredReading(PluginSpec data) {
    for (Map.Entry<String, String> arg : data.args().entrySet()) {
      String word = arg.getKey() + ":" + arg.getValue().toLowerCase(Locale.ROOT);
      if (STORED_READINGS.containsEntry(data.name(), word)) {
        throw new UserException("%s: %s is only for stored runs".formatted(data.name(), word))
            .withRemedy("leave the argument out, or repeat such a run with --from");
      }
    }
  }

  /** Returns whether a plugin's name, or the name of its class, is {@link #AUTO_WINSORIZE}'s. */
  public static boolean isAutoWinsorize(String name) {
    return name.equals(AUTO_WINSORIZE) || name.equals("dev.garrison.aggregators.AutoWinsorize");
  }

  /** Refuses the name of a retired plugin with its remedy. */
  public static void refusePlugin(String name) {
    if (isAutoWinsorize(name)) {
      throw new UserException(AUTO_WINSORIZE + " is retired, since liars could decide for it")
          .withRemedy("give winsorize, or leave the stage out if workers have their own classes");
    }
  }

  /** Returns whether the name of a class lies in Garrison's packages. */
  public static boolean isOurs(String className) {
    return className.startsWith("dev.garrison.");
  }

  /** Returns whether a name is that of a class, or one that a bundled class may have had. */
  public static boolean namesClass(String name, Class<?> type) {
    if (!isOurs(name) || !isOurs(type.getName())) {
      return name.equals(type.getName());
    }
    String simple = withoutPackages(name);
    return name.equals(type.getName())
        || RENAMED.getOrDefault(simple, simple).equals(withoutPackages(type.getName()));
  }

  /** Returns a text in which the names of bundled classes do not depend on their packages. */
  public static String withoutPackages(String text) {
    return BUNDLED_PACKAGE.matcher(text).replaceAll("");
  }
}
