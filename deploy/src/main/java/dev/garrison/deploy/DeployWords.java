package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DEPLOY;
import static dev.garrison.deploy.DeployOptions.DOCTOR;
import static dev.garrison.deploy.DeployOptions.EXPORT;
import static dev.garrison.deploy.DeployOptions.GRAPH;
import static dev.garrison.deploy.DeployOptions.ID;
import static dev.garrison.deploy.DeployOptions.OMIT;
import static dev.garrison.deploy.DeployOptions.PS_JOB_NAME;
import static dev.garrison.deploy.DeployOptions.RUNNER;
import static dev.garrison.deploy.DeployOptions.SYNTAX;
import static dev.garrison.deploy.DeployOptions.TRANSPORT;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.ResumedRun;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.shortform.TypedNames;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/**
 * Reads the words of {@code garrison deploy CLUSTER [RUN] [options]}. They expand into
 * AggregaThor's options, which a command with {@code --cluster} gives itself.
 */
final class DeployWords {
  /** The nodes need these options of a run too, wherever the run has them from. */
  private static final ImmutableSet<String> SHARED =
      Flags.names(Flags.PLUGINS, HostFlags.PS_JOB_NAME, HostFlags.INSECURE, HostFlags.MPI);

  private DeployWords() {}

  /**
   * Returns the deployer's options.
   *
   * @throws UserException for an unknown option, or a file that is not what its place asks for
   */
  static OptionValues parse(String... words) {
    if (namesCluster(words)) {
      return SYNTAX.parse(words);
    }
    Set<String> own = ownNames();
    Arguments given = arguments(words);
    if (OptionSet.HELP.isGiven(given)) {
      return given;
    }
    if (given.operands().isEmpty()) {
      return withoutCluster(given, own);
    }
    String first = given.operands().get(0);
    boolean resumes = ResumedRun.isFolder(first);
    List<String> files = given.operands().subList(resumes ? 0 : 1, given.operands().size());
    String cluster = resumes ? storedCluster(first) : cluster(first);
    OptionValues deployer = only(given, own).with(CLUSTER.name(), cluster);
    if (resumes && !EXPORT.isGiven(deployer)) {
      Path clusters = CredentialStore.clusters(System.getenv());
      CredentialStore store = new CredentialStore(clusters, ClusterSpec.parse(cluster));
      deployer = RememberedHosts.complete(store, deployer);
    }
    List<String> run = runWords(files, given, given.without(own));
    return withRoles(run.isEmpty() ? deployer : withRun(deployer, run));
  }

  /** A run may have any transport, and the nodes follow it. */
  private static Set<String> ownNames() {
    return Sets.difference(SYNTAX.names(), Set.of(TRANSPORT.name()));
  }

  private static Arguments arguments(String... words) {
    Set<String> own = ownNames();
    Options all = SYNTAX.options();
    CommandLineOptions.withLabel().getOptions().stream()
        .filter(option -> !own.contains(option.getLongOpt()))
        .forEach(all::addOption);
    return Arguments.parse(all, List.of("FILE..."), words);
  }

  private static OptionValues only(OptionValues options, Set<String> names) {
    return options.without(Sets.difference(options.given(), names));
  }

  /** Lets an error name what was typed, and not the options that it was expanded into. */
  static UserException asTyped(UserException error, String... words) {
    if (namesCluster(words)) {
      return error;
    }
    boolean expanded =
        error.option().filter(List.of(CLUSTER.name(), RUNNER.name())::contains).isPresent();
    UserException own = expanded && error.getCause() instanceof UserException cause ? cause : error;
    String config = HostFlags.CONFIG.toString();
    boolean typedConfig = Stream.of(words).anyMatch(word -> word.contains(config));
    if (typedConfig || !own.getMessage().startsWith(config)) {
      return TypedNames.in(own, words);
    }
    if (own.option().equals(Optional.of(ConfigFile.OPTION))) {
      String run = Iterables.get(arguments(words).operands(), 1, config);
      return own.renamed(Escape.oneLine(run));
    }
    // The error of a file that cannot be read begins with its name
    return own.getCause() instanceof UserException unread ? unread : own;
  }

  private static boolean namesCluster(String... words) {
    return Stream.of(words)
        .map(word -> word.replaceFirst("(?s)=.*", ""))
        .anyMatch(word -> word.length() > 2 && CLUSTER.toString().startsWith(word));
  }

  private static OptionValues withoutCluster(Arguments given, Set<String> own) {
    if (!(DOCTOR.isGiven(given) || EXPORT.isGiven(given)) || !own.containsAll(given.given())) {
      throw new UserException(
          "CLUSTER: missing; name its file first, as in garrison deploy cluster.json run.json");
    }
    return given;
  }

  private static String storedCluster(String folder) {
    return new ResumedRun(UserPath.parse(folder))
        .cluster()
        .orElseThrow(() ->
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
    if (new File(word).isFile()) {
      // If the two files are swapped, this mistake is the clearer one
      ClusterSource.read(source, Map.of());
    }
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
      OptionValues plugins = only(given, Flags.names(Flags.PLUGINS));
      options = new ResumedRun(UserPath.parse(files.get(0))).options(training.with(plugins));
    } else {
      HostFlags.CONFIG.refuseIfGiven(
          training,
          "\"%s\" names the run already; leave one of the two out".formatted(files.get(0)));
      words.addAll(List.of("--" + ConfigFile.OPTION, files.get(0)));
    }
    words.addAll(options.words());
    try {
      RUNNER.find(given).map(CommandWords::split).ifPresent(words::addAll);
    } catch (UserException e) {
      throw e.inOption(RUNNER.name());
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
    OptionValues shared = only(run, SHARED);
    if (HostFlags.TRANSPORT
        .find(run)
        .filter(spec -> spec.name().equals("tensorflow"))
        .isPresent()) {
      shared = shared.with(TRANSPORT.name(), "tensorflow");
    }
    boolean hasRun = words.size() > 2 || !words.get(0).equals(TRANSPORT.toString());
    OptionValues all = EXPORT.isGiven(deployer) ? deployer : shared.with(deployer);
    return hasRun && !DOCTOR.isGiven(deployer)
        ? all.with(RUNNER.name(), ShellWords.join(words))
        : all;
  }

  /** Unless the command says otherwise, all nodes start, and a run is the parameter server. */
  private static OptionValues withRoles(OptionValues deployer) {
    if (DOCTOR.isGiven(deployer) || EXPORT.isGiven(deployer) || ID.isGiven(deployer)) {
      return deployer;
    }
    OptionValues deploying = deployer.with(DEPLOY.name(), List.of());
    if (GRAPH.isGiven(deployer) || (DEPLOY.isGiven(deployer) && !RUNNER.isGiven(deployer))) {
      return deploying;
    }
    String server = PS_JOB_NAME.get(deployer) + ":0";
    return deploying.with(ID.name(), server).with(OMIT.name(), List.of());
  }
}
