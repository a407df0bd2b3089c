package dev.garrison.deploy;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.text.UserJson;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.ResumedRun;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.shortform.TypedNames;
import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * Reads the words of {@code garrison deploy CLUSTER [RUN] [options]}. They expand into
 * AggregaThor's options, which a command with {@code --cluster} gives itself.
 */
final class DeployWords {
  private static final String CLUSTER = "cluster";
  private static final String RUNNER = "runner";
  private static final String TRANSPORT = HostFlags.TRANSPORT.name();

  /** The nodes need these options of a run too, wherever the run has them from. */
  private static final ImmutableSet<String> SHARED =
      Flags.names(Flags.PLUGINS, HostFlags.PS_JOB_NAME, HostFlags.INSECURE, HostFlags.MPI);

  private DeployWords() {}

  /**
   * Returns the deployer's options.
   *
   * @throws UserException for an unknown option, or a file that is not what its place asks for
   */
  static Arguments parse(String... words) {
    if (namesCluster(words)) {
      return Arguments.parse(DeployOptions.all(), words);
    }
    Options all = DeployOptions.all();
    Set<String> own =
        new HashSet<>(Lists.transform(List.copyOf(all.getOptions()), Option::getLongOpt));
    own.remove(TRANSPORT);
    CommandLineOptions.withLabel().getOptions().stream()
        .filter(option -> !own.contains(option.getLongOpt()))
        .forEach(all::addOption);
    Arguments given = Arguments.parse(all, Collections.nCopies(words.length, "FILE"), words);
    if (given.has("help") || given.operands().isEmpty()) {
      return withoutCluster(given, own);
    }
    String first = given.operands().get(0);
    boolean resumes = ResumedRun.isFolder(first);
    List<String> files = given.operands().subList(resumes ? 0 : 1, given.operands().size());
    List<String> run = runWords(files, given, given.without(own));
    OptionValues deployer =
        given
            .without(Sets.difference(given.given(), own))
            .with(CLUSTER, resumes ? storedCluster(first) : cluster(first));
    return arguments(withRoles(run.isEmpty() ? deployer : withRun(deployer, run)));
  }

  /** Lets an error name what was typed, and not the options that it was expanded into. */
  static UserException asTyped(UserException error, String... words) {
    boolean expanded = error.option().filter(List.of(CLUSTER, RUNNER)::contains).isPresent();
    if (namesCluster(words) || !expanded || !(error.getCause() instanceof UserException cause)) {
      return error;
    }
    return TypedNames.in(cause, words);
  }

  private static boolean namesCluster(String... words) {
    return Stream.of(words)
        .map(word -> word.replaceFirst("(?s)=.*", ""))
        .anyMatch(word -> word.length() > 2 && ("--" + CLUSTER).startsWith(word));
  }

  private static Arguments withoutCluster(Arguments given, Set<String> own) {
    if (given.has("help")) {
      return arguments(OptionValues.none().with("help", List.of()));
    }
    if (!(given.has("doctor") || given.has("export")) || !own.containsAll(given.given())) {
      throw new UserException(
          "CLUSTER: missing; name its file first, as in garrison deploy cluster.json run.json");
    }
    return arguments(given);
  }

  private static String storedCluster(String folder) {
    return new ResumedRun(UserPath.parse(folder))
        .cluster()
        .orElseThrow(
            () ->
                new UserException(
                    "%s: that run had no cluster; name one first, as in garrison deploy cluster.json %s"
                        .formatted(folder, ShellWords.quoted(folder))))
        .canonical();
  }

  /** A word that is none of the other forms of a cluster names a file. */
  private static String cluster(String word) {
    if (word.matches("(?s)(@|hostfile:).*|slurm(:\\d+)?|G5k|TF_CONFIG")
        || UserJson.beginsAsObject(word)) {
      return word;
    }
    String source = ClusterSource.withForm(word);
    if (source.startsWith("hostfile:")) {
      System.err.println(word + " is a host file with slots, so each slot gets a node");
    }
    return source;
  }

  /** The runner's words, from the second file, from {@code --runner}, and from ordinary options. */
  private static List<String> runWords(List<String> files, Arguments given, OptionValues training) {
    HostFlags.SERVER.refuseIfGiven(training, "the first word names the cluster; leave it out");
    List<String> words = new ArrayList<>();
    OptionValues options = training;
    if (files.isEmpty() || training.has(CommandLineOptions.LABEL) || isData(files.get(0))) {
      words.addAll(files);
    } else if (files.size() > 1) {
      throw new UserException(
          "\"%s\": expected an option or nothing after CLUSTER RUN; see --help"
              .formatted(files.get(1)));
    } else if (ResumedRun.isFolder(files.get(0))) {
      OptionValues plugins =
          given.without(Sets.difference(given.given(), Flags.names(Flags.PLUGINS)));
      options = new ResumedRun(UserPath.parse(files.get(0))).options(training.with(plugins));
    } else {
      HostFlags.CONFIG.refuseIfGiven(
          training,
          "\"%s\" names the run already; leave one of the two out".formatted(files.get(0)));
      words.addAll(List.of("--" + ConfigFile.OPTION, files.get(0)));
    }
    words.addAll(options.words());
    try {
      given.text(RUNNER).map(CommandWords::split).ifPresent(words::addAll);
    } catch (UserException e) {
      throw e.inOption(RUNNER);
    }
    return words;
  }

  /** Whether the second word names the data of {@code garrison train FILE}. */
  private static boolean isData(String word) {
    return word.matches("(?is).*\\.(csv|tsv|npz|parquet|xlsx)")
        || (new File(word).isDirectory() && !ResumedRun.isFolder(word));
  }

  private static OptionValues withRun(OptionValues deployer, List<String> words) {
    OptionValues run = RunnerArguments.options(words);
    OptionValues shared = run.without(Sets.difference(run.given(), SHARED));
    if (run.plugin(TRANSPORT).filter(spec -> spec.name().equals("tensorflow")).isPresent()) {
      shared = shared.with(TRANSPORT, "tensorflow");
    }
    boolean hasRun = words.size() > 2 || !words.get(0).equals("--" + TRANSPORT);
    OptionValues all = deployer.has("export") ? deployer : shared.with(deployer);
    return hasRun && !deployer.has("doctor") ? all.with(RUNNER, ShellWords.join(words)) : all;
  }

  /** Unless the command says otherwise, all nodes start, and a run is the parameter server. */
  private static OptionValues withRoles(OptionValues deployer) {
    if (deployer.has("doctor") || deployer.has("export") || deployer.has("id")) {
      return deployer;
    }
    OptionValues deploying = deployer.with("deploy", List.of());
    if (deployer.has("graph") || (deployer.has("deploy") && !deployer.has(RUNNER))) {
      return deploying;
    }
    String server = HostFlags.PS_JOB_NAME.get(deployer) + ":0";
    return deploying.with("id", server).with("omit", List.of());
  }

  private static Arguments arguments(OptionValues options) {
    List<String> words = new ArrayList<>();
    for (String option : options.given()) {
      List<String> values = options.all(option);
      // The runner's words begin with dashes themselves
      if (values.size() == 1) {
        words.add("--" + option + "=" + values.get(0));
      } else {
        words.add("--" + option);
        words.addAll(values);
      }
    }
    return Arguments.parse(DeployOptions.all(), words.toArray(String[]::new));
  }
}
