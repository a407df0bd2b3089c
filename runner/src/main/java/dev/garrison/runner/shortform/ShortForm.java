package dev.garrison.runner.shortform;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.SourceList;
import dev.garrison.data.tables.TableCache;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.formats.DataFile;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.OutputChecks;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Libraries;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.task.ChosenColumns;
import dev.garrison.runner.recommendation.task.TaskChoice;
import dev.garrison.runner.sources.TypedCommand;
import dev.garrison.runner.training.Kinds;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * The command {@code garrison train FILE}. It only expands into an ordinary command line, which is
 * then printed and run, so the two cannot differ.
 */
public final class ShortForm {
  private static final String LABEL = CommandLineOptions.LABEL;

  private static final Pattern ARGUMENT = Pattern.compile("(?s)[a-z][a-z-]+:.*");
  private static final ImmutableSet<String> LISTS =
      ImmutableSet.of(
          "drop", "category", "number", "date", "text", "missing-values", SourceList.ARGUMENT);

  private final List<String> choices = new ArrayList<>();
  private Bindings readings = Bindings.none().with(TableCache.class, new TableCache());
  private Optional<Recommendation> defence = Optional.empty();
  private final String path;
  private final OptionValues given;

  /** A red team or a sweep studies the defence, so only a plain run may do without it. */
  private boolean mayPool;

  private ShortForm(String path, OptionValues given) {
    this.path = path;
    this.given = given;
  }

  /**
   * Reads a command line, but not its data.
   *
   * @return empty if the command line is an ordinary one
   */
  public static Optional<ShortForm> parse(String... words) {
    Arguments given =
        Arguments.parse(
            CommandLineOptions.withLabel(), Collections.nCopies(words.length, "FILE"), words);
    Optional<ShortForm> form = of(given, Set.of());
    form.ifPresent(plain -> plain.mayPool = true);
    return form;
  }

  /**
   * Takes the parsed command line of any program that accepts {@code FILE --label NAME}.
   *
   * @param foreign the program's options that are not those of a run
   */
  public static Optional<ShortForm> of(Arguments given, Set<String> foreign) {
    List<String> paths = given.operands();
    if (!given.has(LABEL) && (paths.isEmpty() || !DataFile.isMeant(paths.get(0)))) {
      return Optional.empty();
    } else if (paths.isEmpty()) {
      throw UserException.option(LABEL, "goes with a table")
          .withRemedy(
              "write garrison train FILE --label NAME, or --dataset csv,file:FILE,label:NAME");
    }
    List<String> arguments = paths.stream().skip(1).takeWhile(ARGUMENT.asMatchPredicate()).toList();
    if (paths.size() > 1 + arguments.size()) {
      throw new UserException(
          "\"%s\": expected an option after the file \"%s\"; put a name with spaces in quotes"
              .formatted(paths.get(1 + arguments.size()), paths.get(0)));
    }
    OptionValues options = ConfigFile.complete(given.without(foreign));
    OutputChecks.check(options.with(given));
    Option.refuseAny(
        options,
        "\"%s\" names the data already; leave one of the two out".formatted(paths.get(0)),
        Flags.EXPERIMENT,
        Flags.SCHEMA,
        HostFlags.SITES);
    String name = Flags.EXPERIMENT.argsName();
    return Optional.of(
        new ShortForm(
            paths.get(0),
            options.with(
                name, Stream.concat(options.all(name).stream(), arguments.stream()).toList())));
  }

  /** Reads the data, and returns the full command line. */
  public List<String> expand() {
    OptionValues options =
        given.without(Set.of(LABEL, Flags.SOURCE.name(), Flags.EXPERIMENT.argsName()));
    if (options.has("help")
        || Flags.anyGiven(given, HostFlags.VERSION, HostFlags.LIST, HostFlags.DESCRIBE)) {
      return options.words();
    }
    try (PluginRegistry registry =
        Libraries.log4jDuring(
            () -> PluginRegistry.load(Kinds.ALL, Flags.plugins(given)).providing(readings))) {
      PluginSpec typed = data(registry);
      TaskChoice task = TaskChoice.of(registry, typed, options);
      choices.addAll(task.reasons());
      warnOfSubmittedText(task.options());
      readings = readings.with(TypedCommand.class, new TypedCommand(List.of(path), given));
      OptionValues open = ShortFormDefence.withRequiredRule(task.options());
      defence = ShortFormDefence.of(registry, options, open.words());
      if (defence.isEmpty()) {
        keepFindingsOf(task);
        return open.words();
      }
      OptionValues defended = ShortFormDefence.add(defence.get(), open);
      Optional<PooledChoice.Pooled> pooled =
          mayPool && !typed.args().containsKey(Flags.PARTITION.name())
              ? new PooledChoice(registry, options, defence.get())
                  .insteadOf(defended, task, choices::add)
              : Optional.empty();
      keepFindingsOf(pooled.map(PooledChoice.Pooled::task).orElse(task));
      if (pooled.isEmpty()) {
        readings = readings.with(Recommendation.class, defence.get());
      }
      return pooled.map(PooledChoice.Pooled::options).orElse(defended).words();
    }
  }

  private void keepFindingsOf(TaskChoice task) {
    readings =
        Bindings.none().with(TableCache.class, TableCache.of(task.registry())).over(readings);
  }

  /** Warns that chosen text becomes a required input, since a node trains no second model. */
  private void warnOfSubmittedText(OptionValues task) {
    if (!HostFlags.CLIENT.isGiven(given) || !choosesText()) {
      return;
    }
    // Parsing resolves the aliases that the printed command uses
    OptionValues parsed = Request.arguments(task.words().toArray(String[]::new));
    String columns = Flags.EXPERIMENT.get(parsed).args().getOrDefault("text", "");
    if (!columns.isEmpty()) {
      LogManager.getLogger()
          .warn(
              "a submitted run gets no model for tables without its text ({}); if new rows may lack it, say 'text:()' after the label",
              Escape.oneLine(columns));
    }
  }

  /** Returns whether the user left it open which columns are text. */
  boolean choosesText() {
    Set<String> keys = withArguments(PluginSpec.of("csv")).args().keySet();
    return !keys.contains("text") && !keys.contains("schema");
  }

  /** Returns whether a column that is read as a category was not the user's choice. */
  boolean choosesCategory(String column) {
    Map<String, String> args = withArguments(PluginSpec.of("csv")).args();
    String source = given.text(Flags.SOURCE.name()).orElse(args.get(Flags.SOURCE.name()));
    return !args.containsKey("schema")
        && ChosenColumns.listed(args, "category")
            .noneMatch(name -> name.equalsIgnoreCase(column) || name.equals(source));
  }

  /** Returns the same command with changed options, and without one column. */
  ShortForm withoutColumn(UnaryOperator<OptionValues> change, String column) {
    String name = Flags.EXPERIMENT.argsName();
    List<String> arguments = new ArrayList<>(given.all(name));
    arguments.add("drop:(" + column + ")");
    ShortForm form = new ShortForm(path, change.apply(given).with(name, arguments));
    form.mayPool = mayPool;
    return form;
  }

  /** Returns the same command with changed options, no text, and further dropped columns. */
  ShortForm withoutText(UnaryOperator<OptionValues> change, List<String> dropped) {
    String name = Flags.EXPERIMENT.argsName();
    List<String> arguments = new ArrayList<>(given.all(name));
    arguments.add("text:()");
    dropped.forEach(column -> arguments.add("drop:(" + column + ")"));
    return new ShortForm(path, change.apply(given).with(name, arguments));
  }

  /** What {@link #expand} chose by looking at the data, and why; a line each. */
  public List<String> choices() {
    return List.copyOf(choices);
  }

  /**
   * Returns the recommended defence that {@link #expand} has added, with its notes and warnings.
   */
  public Optional<Recommendation> defence() {
    return defence;
  }

  /** For the run's registry, so that it need not read or try again what {@link #expand} has. */
  public Bindings readings() {
    return readings;
  }

  /** Adds the reader's arguments. Lists add up, so that several remedies can be pasted. */
  private PluginSpec withArguments(PluginSpec place) {
    PluginSpec spec = place;
    for (String word : given.all(Flags.EXPERIMENT.argsName())) {
      Map.Entry<String, String> one =
          Iterables.getOnlyElement(
              PluginSpec.of(place.name()).with(List.of(word)).args().entrySet());
      String before = spec.args().get(one.getKey());
      spec =
          before != null && LISTS.contains(one.getKey())
              ? spec.set(one.getKey(), before + "," + one.getValue())
              : spec.with(List.of(word));
    }
    return spec;
  }

  /** Refuses a file or folder that does not exist. */
  public void checkFile() {
    if (!Files.exists(UserPath.parse(path))) {
      throw new UserException(
          path
              + ": no such file or folder; name a table, an .npz file or a folder of class folders");
    }
  }

  private PluginSpec data(PluginRegistry registry) {
    checkFile();
    PluginSpec place = DataFile.experiment(writable(path, "rename the file"));
    DataFormat format = DataFormat.named(place.name()).orElseThrow();
    for (String column : Stream.of(LABEL, Flags.SOURCE.name()).filter(given::has).toList()) {
      if (!format.hasColumns()) {
        throw UserException.option(
            column, "names a column, and %s is not a table; leave it out".formatted(path));
      }
      place =
          place.set(
              column,
              writable(
                  given.text(column).orElseThrow().strip(),
                  "give --" + column + " the column's position, from 0"));
    }
    PluginSpec spec = registry.spelled(Experiment.KIND, withArguments(place));
    Map<String, String> args = spec.args();
    if (format.hasColumns() && !args.containsKey("schema") && !args.containsKey(LABEL)) {
      throw UserException.option(
          LABEL,
          "missing; give the column to predict by its name, by its position from 0, or as last");
    }
    return spec.withDefaults(format.shortFormArguments(args));
  }

  /** Refuses a value that would not come back from a plugin's arguments as it is. */
  private static String writable(String value, String remedy) {
    UserException refusal =
        new UserException(
            "\"%s\": an unmatched parenthesis, or a space at either end, cannot be passed on; %s"
                .formatted(value, remedy));
    PluginSpec spec = PluginSpec.of("csv").set("file", value);
    try {
      if (PluginSpec.parse(spec.toString()).equals(spec)) {
        return value;
      }
    } catch (UserException e) {
      throw refusal.because(e);
    }
    throw refusal;
  }
}
