package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.gson.annotations.SerializedName;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.DataPlaces;
import dev.garrison.runner.weights.InitialWeights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code redteam.json}: everything that affects the results of all runs in a report folder, except
 * attack and seed. Immutable.
 *
 * @param values the settings by name: options with their two dashes, the build, a hash of the
 *     plugins
 * @param data the fingerprint of the data
 * @param format the version of the folder's format; format 1 has no such file
 */
record Setting(
    @SerializedName("common") SortedMap<String, String> values,
    DataFingerprint data,
    @Json.Default("2") int format) {
  /** The file's name in the report folder. */
  static final String FILE = "redteam.json";

  /** The first format that has every score of every run. */
  private static final int FIRST_REUSABLE_FORMAT = 3;

  private static final StoredJson<Setting> JSON =
      new StoredJson<>(Setting.class, StoredFormat.RED_TEAM, Json.INDENTED, "move it away");

  private static final String BUILD = "garrison";

  private static final String PLUGINS = "--plugins";
  private static final String SITE_TESTS = "the hash of the sites' test examples";

  /** Present if all runs of a seed have the same shards. */
  private static final String ATTACKER_DATA = Flags.ATTACKER_DATA.toString();

  /**
   * These follow from the attacks. Runs that differ in them are set aside, and made again. Only
   * stored folders of the standard sets 1 to 4 have the last two.
   */
  private static final ImmutableSet<String> OF_ATTACKS =
      ImmutableSet.of(ATTACKER_DATA, "unclipped-attacks", "equal-attackers");

  /** Begins the name of the hash of Python code that all runs use. */
  private static final String CODE = "code of ";

  /** Begins the name of the hash of an attack in Python, which only its own runs use. */
  private static final String ATTACK_CODE = "attack's code of ";

  /**
   * The setting of a command. Reads the data.
   *
   * @throws UserException if the data are not available
   */
  static Setting of(Plan plan, PluginRegistry registry) {
    RedTeamRequest request = plan.request();
    SortedMap<String, String> values = new TreeMap<>();
    values.put(BUILD, EarlierResults.thisBuild());
    values.put("--max-step", Long.toString(request.steps()));
    add(values, request.shared());
    add(values, request.attacked());
    plan.attackerData().ifPresent(data -> values.put(ATTACKER_DATA, data.word()));
    if (!request.plugins().isEmpty()) {
      // Hashed, since the same path may hold a new version
      values.put(PLUGINS, digest(request.plugins()));
    }
    RunConfig config = plan.config(plan.keys().get(0));
    InitialWeights.of(config).ifPresent(weights -> values.put("--init-from", weights.hash()));
    Experiment experiment =
        Experiment.create(registry, config.experiment(), config.numerics().seed());
    Map<String, String> code = CodeIdentity.ofModel(registry, config.experiment(), experiment);
    if (experiment.model() instanceof ComputedInPython) {
      List<String> attacks =
          plan.selection().attacks().stream()
              .flatMap(attack -> PythonNames.of(attack).stream())
              .toList();
      code.forEach(
          (name, hash) -> values.put((attacks.contains(name) ? ATTACK_CODE : CODE) + name, hash));
    } else {
      for (String hash : code.values()) {
        values.merge(
            PLUGINS,
            hash,
            (all, next) -> Hashing.sha256().hashString(all + next, UTF_8).toString());
      }
    }
    if (experiment instanceof Federated sites && !sites.rehearsed().isEmpty()) {
      Hasher tests = Hashing.murmur3_128().newHasher();
      sites
          .rehearsed()
          .forEach(site -> tests.putUnencodedChars(site.test().fingerprint().contents()));
      values.put(SITE_TESTS, tests.hash().toString());
    }
    return new Setting(
        ImmutableSortedMap.copyOfSorted(values),
        experiment.fingerprint(),
        StoredFormat.RED_TEAM.current());
  }

  private static void add(Map<String, String> values, OptionValues options) {
    options
        .given()
        .forEach(option -> values.put("--" + option, String.join(" ", options.all(option))));
  }

  private static String digest(List<Path> places) {
    Hasher hasher = Hashing.sha256().newHasher();
    try {
      for (Path place : places) {
        try (Stream<Path> files = Files.walk(place)) {
          for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
            hasher.putString(place.relativize(file).toString(), UTF_8);
            hasher.putBytes(MoreFiles.asByteSource(file).hash(Hashing.sha256()).asBytes());
          }
        }
      }
    } catch (IOException e) {
      throw Flags.PLUGINS.refusal("cannot be read: " + e).because(e);
    }
    return hasher.hash().toString();
  }

  /**
   * Reads the setting of a folder.
   *
   * @return empty if the folder has none
   * @throws UserException if the file has another format
   */
  static Optional<Setting> read(Path dir) {
    return JSON.find(dir.resolve(FILE));
  }

  /** Writes the setting into an existing folder. */
  void write(Path dir) {
    UncheckedIo.run(() -> JSON.write(dir.resolve(FILE), this));
  }

  /** The version and revision of the build that made the results. */
  String build() {
    return text(BUILD);
  }

  /** Names the way in which the runs divided the examples. */
  String shards() {
    return text(ATTACKER_DATA);
  }

  /** Returns whether the runs of a setting without {@link #differences} are this one's too. */
  boolean canReuse(Setting there) {
    return isOfSameBuild(there)
        && editedCode(there).isEmpty()
        && OF_ATTACKS.stream().allMatch(name -> text(name).equals(there.text(name)));
  }

  /** Names the Python code of all runs that has changed since another setting of this build. */
  List<String> editedCode(Setting there) {
    return Sets.union(values.keySet(), there.values.keySet()).stream()
        .filter(name -> name.startsWith(CODE) && isOfSameBuild(there))
        .filter(name -> !text(name).equals(there.text(name)))
        .map(name -> name.substring(CODE.length()))
        .toList();
  }

  /** Returns whether an attack of this setting is in Python, and has changed since another. */
  boolean hasEdited(String attack, Setting there) {
    return PythonNames.of(attack)
        .map(name -> ATTACK_CODE + name)
        .filter(name -> values.containsKey(name) && !text(name).equals(there.text(name)))
        .isPresent();
  }

  private boolean isOfSameBuild(Setting there) {
    return there.format >= FIRST_REUSABLE_FORMAT && build().equals(there.build());
  }

  /**
   * Describes the differences to another setting for users; empty if there are none. Between builds
   * only the typed options count: an upgrade may recompile plugins, read data differently, or
   * choose other options.
   */
  String differences(Setting there, TypedOptions typed) {
    boolean sameBuild = isOfSameBuild(there);
    Stream<String> named =
        Sets.union(there.values.keySet(), values.keySet()).stream()
            .filter(name -> !OF_ATTACKS.contains(name))
            .filter(name -> !name.startsWith(CODE) && !name.startsWith(ATTACK_CODE))
            .filter(name -> sameBuild || !Set.of(BUILD, PLUGINS, SITE_TESTS).contains(name))
            .filter(name -> sameBuild || !isRefitted(name))
            .filter(name -> sameBuild || !typed.leavesOpen(name, values, there.values))
            .filter(name -> !text(name).equals(there.text(name)) && !hasOnlyMoved(name, there))
            .map(name -> "%s is %s there, %s here".formatted(name, there.text(name), text(name)));
    return Stream.concat(
            named, data.difference(there.data, "here", "there").filter(text -> sameBuild).stream())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns whether an option goes with a recommended rule, so that a new release may change it.
   */
  private boolean isRefitted(String name) {
    return text("--aggregator").matches("caf|trimmed-mean|majority-vote")
        && DefenceSpec.OPTIONS.stream()
            .anyMatch(
                option -> !option.equals(Flags.AGGREGATOR) && name.equals("--" + option.name()));
  }

  private boolean hasOnlyMoved(String name, Setting there) {
    return data.equals(there.data)
        && (name.equals("--schema")
            || (name.matches("--(experiment(-args)?|site-data|test-data)")
                && DataPlaces.removedFrom(text(name))
                    .equals(DataPlaces.removedFrom(there.text(name)))));
  }

  private String text(String name) {
    String value = values.get(name);
    if (value == null) {
      return "not given";
    }
    return value.isEmpty() ? "given" : value;
  }
}
