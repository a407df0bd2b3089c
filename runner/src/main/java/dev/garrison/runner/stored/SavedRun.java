package dev.garrison.runner.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.runner.options.AttackerDataOption;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.MissingF;
import dev.garrison.runner.options.PeerAlgorithmOption;
import dev.garrison.runner.options.PluginTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one reader of a run's {@code run.json}, which stands for its folder. It migrates earlier
 * formats in memory and changes no file. Every method throws {@link UserException} if the part that
 * it reads is damaged. Immutable.
 */
public final class SavedRun {
  /** The file that describes a run. */
  public static final String FILE = "run.json";

  /** The first format whose options and results need no migration. */
  public static final int USUAL_FORMAT = 3;

  /** The property that holds {@link #inherited}. */
  public static final String INHERITED = "inherited";

  /** The name that format 1 had for the rule geometric-median, see {@link #inherited}. */
  public static final String RFA = "rfa";

  private static final int LAST_WITHOUT_COLLUDERS_EXAMPLES = 9;

  private final Path file;
  private final JsonObject stored;
  private final int format;

  private SavedRun(Path file, JsonObject stored) {
    this.file = file;
    this.stored = stored;
    this.format = StoredFormat.RUN.check(file, stored).orElse(stored.has("options") ? 2 : 1);
  }

  /** Reads a folder that must have a run. */
  public static SavedRun read(Path dir) {
    return find(dir)
        .orElseThrow(() ->
            new UserException(
                dir
                    + ": has no run.json; name the folder of a run that has begun, not of a sweep"));
  }

  /** Reads a folder; empty if no run has begun there. */
  public static Optional<SavedRun> find(Path dir) {
    Path file = dir.resolve(FILE);
    return text(file).map(text -> parse(file, text).orElseThrow(() -> damaged(file)));
  }

  /** As {@link #find}, but empty for a damaged file too: a run can resume from its checkpoint. */
  public static Optional<SavedRun> findIntact(Path dir) {
    Path file = dir.resolve(FILE);
    return text(file).flatMap(text -> parse(file, text)).filter(SavedRun::hasIdentity);
  }

  /** The run that a file's object describes; empty if it is something else, like plain options. */
  public static Optional<SavedRun> of(Path file, JsonObject json) {
    return Stream.of("identity", "options", StoredFormat.KEY).anyMatch(json::has)
        ? Optional.of(new SavedRun(file, json.deepCopy()))
        : Optional.empty();
  }

  /** Parses the text of a file; empty if it is not a JSON object. */
  public static Optional<SavedRun> parse(Path file, String text) {
    try {
      return JsonParser.parseString(text) instanceof JsonObject json
          ? Optional.of(new SavedRun(file, json))
          : Optional.empty();
    } catch (JsonParseException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> text(Path file) {
    try {
      return Files.isRegularFile(file)
          ? Optional.of(new String(Files.readAllBytes(file), UTF_8))
          : Optional.empty();
    } catch (NoSuchFileException e) {
      // Another run is replacing this one
      return Optional.empty();
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /** The version of the folder's format. */
  public int format() {
    return format;
  }

  /** The version and revision of the build that last trained here. */
  public String build() {
    return Stream.of("garrison", "git-revision")
        .map(
            key -> stored.get(key) instanceof JsonPrimitive value ? value.getAsString() : "unknown")
        .collect(joining(" "));
  }

  /** Whether it says what was run. */
  public boolean hasIdentity() {
    return stored.get("identity") instanceof JsonObject;
  }

  /** The settings that decide the run's numbers, with the arguments that plugins had then. */
  public Identity identity() {
    return get(run -> new Identity(run.getAsJsonObject("identity")));
  }

  /** The run's options as stored. To build its plugins, use {@link #options(PluginRegistry)}. */
  public OptionValues options() {
    return get(run ->
        format == 1
            ? FirstRunFormat.options(run)
            : OptionValues.of(run.getAsJsonObject("options")));
  }

  /**
   * The options that repeat the run: arguments added since have their earlier values, and retired
   * ones are left out.
   */
  public OptionValues options(PluginRegistry registry) {
    return get(run -> {
      Identity identity = identity();
      OptionValues options = PrivacyClaim.inherit(options(), identity);
      options = ServerRate.asIn(identity, OneDnnSetting.inherit(options, identity));
      options = new AddedArguments(registry).complete(options, identity.json());
      options = new RetiredForms(registry).removedFrom(options);
      options = ServerRate.namedIn(EarlierDefaults.namedIn(options, this, registry));
      options = PeerAlgorithmOption.namedIn(MissingF.answered(registry, options));
      return new StoredData(registry).migrate(AttackerDataOption.namedIn(options), this);
    });
  }

  /** The descriptions of the ranges of steps that one command made, earliest first. */
  public List<JsonObject> parts() {
    return get(run -> {
      List<JsonObject> parts = new ArrayList<>();
      if (run.has("history")) {
        run.getAsJsonArray("history").forEach(part -> parts.add(part.getAsJsonObject()));
      }
      run.addProperty(StoredFormat.KEY, format);
      parts.add(run);
      return parts;
    });
  }

  /** Returns the format that one of the {@link #parts} was written in. */
  public static int formatOf(JsonObject part) {
    if (part.has(StoredFormat.KEY)) {
      return part.get(StoredFormat.KEY).getAsInt();
    }
    return part.has("options") ? 2 : 1;
  }

  /** Returns whether the run began under a release that took arguments which are retired. */
  public boolean mayNameRetired() {
    return beganUpTo(Retired.LAST_FORMAT);
  }

  /**
   * Returns whether the run began under a release in which the examples of a colluding attacker
   * counted neither for its weight nor for an epoch.
   */
  public boolean omitsColludersExamples() {
    return beganUpTo(LAST_WITHOUT_COLLUDERS_EXAMPLES);
  }

  /** Returns whether the run began under a release with at most this format. */
  public boolean beganUpTo(int lastFormat) {
    return format <= lastFormat
        || (stored.get("history") instanceof JsonArray parts
            && !parts.isEmpty()
            && parts.get(0) instanceof JsonObject first
            && get(run -> formatOf(first)) <= lastFormat);
  }

  /** The folder that it describes. */
  public Path folder() {
    return file.resolveSibling("");
  }

  /**
   * What keeps an earlier meaning in this run's command: {@link #RFA}, and arguments as {@link
   * AddedArguments#inheritedBy} names them.
   */
  public Set<String> inherited() {
    return get(run -> {
      Set<String> names = new TreeSet<>();
      if (run.has(INHERITED)) {
        run.getAsJsonArray(INHERITED).forEach(name -> names.add(name.getAsString()));
      }
      if (!identity().names(Flags.AGGREGATOR, "geometric-median")) {
        names.remove(RFA);
      } else if (format == 1) {
        names.add(RFA);
      }
      return names;
    });
  }

  /** Returns whether its table has sources, but one notation for all of them. */
  public boolean readsSourcesTogether() {
    PluginSpec data = PluginTree.withoutUnset(experiment());
    return data.name().equals("csv")
        && data.args().containsKey("source")
        && !"by-source".equals(data.args().get("notation"));
  }

  /** Returns whether the run read a table without acting on the reader's findings. */
  public boolean ignoresFindings() {
    PluginSpec data = experiment();
    return data.name().equals("csv") && !"act".equals(data.args().get("findings"));
  }

  /** Returns whether the run read a table by guesses that may remove something. */
  public boolean guessesLossily() {
    PluginSpec data = experiment();
    return data.name().equals("csv") && !"lossless".equals(data.args().get("guesses"));
  }

  /** Returns whether the run read a table by the guesses about numbers that 0.10.0 made. */
  public boolean guessesCodes() {
    PluginSpec data = experiment();
    return data.name().equals("csv") && !"strict".equals(data.args().get("codes"));
  }

  /** Returns the experiment of its identity, with all arguments. */
  public PluginSpec experiment() {
    return get(run -> identity().plugin(Flags.EXPERIMENT).orElseThrow(() -> damaged(file)));
  }

  /** The number d of the model's parameters. */
  public int dimension() {
    return get(run -> run.get("dimension").getAsInt());
  }

  /**
   * Refuses the description of a run that has ended, if it has changed since. Call it before the
   * run's options are used again.
   */
  public void checkUnchanged() {
    if (stored.has("ended")) {
      FileDigests.check(folder(), List.of(FILE));
    }
  }

  /** Returns the step at which the run ended; empty if it has not, or its release did not say. */
  public OptionalLong lastStep() {
    return get(run ->
        run.has("last-step")
            ? OptionalLong.of(run.get("last-step").getAsLong())
            : OptionalLong.empty());
  }

  /** Whether the run is over and writes no more files. */
  public boolean hasEnded() {
    return get(run -> format == 1 ? FirstRunFormat.ended(file, run).isPresent() : run.has("ended"));
  }

  /** A copy of the description, with {@code format}, {@code options} and {@code ended} migrated. */
  public JsonObject json() {
    return get(run -> {
      run.addProperty(StoredFormat.KEY, format);
      if (format == 1) {
        run.add("options", options().toJson());
        FirstRunFormat.ended(file, run)
            .ifPresent(time -> run.addProperty("ended", time.toString()));
      }
      return run;
    });
  }

  /** Reads a part that all formats have in common, from a copy of the description. */
  public <T> T get(Function<JsonObject, T> part) {
    try {
      return part.apply(stored.deepCopy());
    } catch (NullPointerException
        | ClassCastException
        | IllegalStateException
        | IllegalArgumentException
        | UnsupportedOperationException
        | JsonParseException e) {
      // How Gson's tree reports a missing property, or one of another type
      throw damaged(file).because(e);
    }
  }

  private static UserException damaged(Path file) {
    return new UserException(
        file + ": damaged, or not a run's; restore it, or name another folder");
  }
}
