package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** The change since results of another release or revision. */
  static final String ANOTHER_BUILD = "Garrison's build";

  private static final StoredJson<Setting> JSON =
      new StoredJson<>(Setting.class, StoredFormat.RED_TEAM, Json.INDENTED, "move it away");

  private static final String BUILD = "garrison";

  private static final String PLUGINS = "--plugins";
  private static final String SITE_TESTS = "the hash of the sites' test examples";

  /** Present if all runs of a seed have the same shards. */
  private static final String ATTACKER_DATA = Flags.ATTACKER_DATA.toString();

  /** Begins the name of the hash of Python code that all runs use. */
  private static final String CODE = "code of ";

  /** Begins the name of the hash of an attack in Python, which only its own runs use. */
  private static final String ATTACK_CODE = "attack's code of ";

  /** The name of a hash of a rule or a pre-aggregator in Java. */
  private static final Pattern RULE = Pattern.compile(".*[ -]aggregator (\\S+)");

  /**
   * The setting of a command. Reads the data.
   *
   * @throws UserException if the data are not available
   */
  static Setting of(Plan plan) {
    // Hashed, since the same path may hold a new version
    List<Path> plugins = plan.request().plugins();
    return of(plan, plugins.isEmpty() ? Map.of() : Map.of(PLUGINS, digest(plugins)), Set.of());
  }

  /**
   * Returns the setting of a rival, which leaves out the code of the rules that it does not use.
   */
  static Setting ofRival(Plan rival, Plan own) {
    Set<String> used = words(rival.request().shared() + " " + rival.selection().attacks());
    boolean isOwnRule =
        Stream.of(Flags.PRE_AGGREGATORS.name(), Flags.AGGREGATOR.name())
            .allMatch(name ->
                rival.request().shared().all(name).equals(own.request().shared().all(name)));
    Map<String, String> parts =
        new TreeMap<>(
            Maps.filterKeys(
                rival.registry().codeHashes(List.of(Object.class)),
                name -> {
                  Matcher rule = RULE.matcher(name);
                  return isOwnRule || !rule.matches() || used.contains(rule.group(1));
                }));
    // Its rate is yet to be chosen, with the first seed
    parts.put(Flags.SEED.toString(), Long.toString(rival.request().firstSeed()));
    Set<String> chain = words(new DefenceSpec(own.request().shared()).options().toString());
    return of(rival, parts, Sets.difference(chain, used));
  }

  private static Set<String> words(String options) {
    return ImmutableSet.copyOf(Splitter.on(CharMatcher.anyOf(" ,:()[]")).split(options));
  }

  /**
   * @param parts what counts beside the options and the data, like hashes of the user's Java code
   * @param unused names of Python code that no run uses
   */
  private static Setting of(Plan plan, Map<String, String> parts, Set<String> unused) {
    PluginRegistry registry = plan.registry();
    RedTeamRequest request = plan.request();
    SortedMap<String, String> values = new TreeMap<>();
    values.put(BUILD, EarlierResults.thisBuild());
    values.put("--max-step", Long.toString(request.steps()));
    add(values, request.shared());
    add(values, request.attacked());
    plan.attackerData().ifPresent(data -> values.put(ATTACKER_DATA, data.word()));
    values.remove(PLUGINS);
    values.putAll(parts);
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
      Maps.filterKeys(code, name -> !unused.contains(name))
          .forEach((name, hash) ->
              values.put((attacks.contains(name) ? ATTACK_CODE : CODE) + name, hash));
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

  /**
   * Names what has changed since another setting; nothing if that one's runs are this one's too.
   */
  List<String> changesSince(Setting there) {
    if (format != there.format || !build().equals(there.build())) {
      return List.of(ANOTHER_BUILD);
    }
    List<String> changes = new ArrayList<>();
    for (String name : Sets.union(values.keySet(), there.values.keySet())) {
      if (!name.startsWith(ATTACK_CODE)
          && !text(name).equals(there.text(name))
          && !hasOnlyMoved(name, there)) {
        String changed = name.equals(PLUGINS) ? "the plugins' code" : name;
        changes.add(changed.startsWith(CODE) ? changed.substring(CODE.length()) : changed);
      }
    }
    data.difference(there.data, "here", "there").ifPresent(how -> changes.add("the data"));
    return changes;
  }

  /** Returns whether an attack of this setting is in Python, and has changed since another. */
  boolean hasEdited(String attack, Setting there) {
    return PythonNames.of(attack)
        .map(name -> ATTACK_CODE + name)
        .filter(name -> values.containsKey(name) && !text(name).equals(there.text(name)))
        .isPresent();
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
