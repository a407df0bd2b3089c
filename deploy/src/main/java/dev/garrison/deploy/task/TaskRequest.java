package dev.garrison.deploy.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Rank;
import dev.garrison.core.Reason;
import dev.garrison.core.TfConfig;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.task.ReplacedDefence;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one process of a job is to do.
 *
 * @param slot its own
 * @param cluster of the job; with port 0 unless {@code TF_CONFIG} tells the addresses
 * @param run the runner's options as the user gave them
 * @param meeting folder in which the ranks meet; empty if they know each other
 * @param lease how long a node outlasts a silent server
 * @param replaceable whether the engine may start a single rank again, as Kubernetes does
 */
record TaskRequest(
    TaskId slot,
    ClusterSpec cluster,
    OptionValues run,
    Optional<Path> meeting,
    Duration lease,
    boolean replaceable) {
  static final TaskId SERVER = new TaskId("ps", 0);
  static final String WORKERS = "workers";

  /** The options beside the runner's. */
  static final OptionSet OPTIONS = new OptionSet();

  private static final Option<Path> RENDEZVOUS =
      OPTIONS.path(
          "rendezvous",
          "DIR",
          "shared folder in which the ranks find each other; default: the working folder");
  private static final Option<Integer> LEASE =
      OPTIONS.integer(
          "lease",
          "SECONDS",
          3,
          "a node ends when the server is silent for so long; default 45, in Kubernetes 600");

  /** Variables that tell one job from another with the same command. */
  private static final ImmutableList<String> JOB =
      ImmutableList.of("SLURM_JOB_ID", "PMIX_NAMESPACE", "PBS_JOBID", "LSB_JOBID");

  /**
   * Reads a command line and the engine's variables.
   *
   * @throws UserException if no engine started this, or options contradict it
   */
  static TaskRequest read(OptionValues given, Map<String, String> environment) {
    OptionValues run = RunOptions.check(ReplacedDefence.complete(given.without(OPTIONS.names())));
    boolean mpi = isMpi(run);
    if (mpi) {
      refuse(given, "with --MPI", RENDEZVOUS, LEASE);
    } else {
      Flags.refusePlacement(
          run,
          "has no meaning where the engine places the nodes; leave it out",
          HostFlags.EV_JOB_NAME,
          HostFlags.CREDENTIALS,
          HostFlags.INSECURE,
          HostFlags.RESYNC,
          HostFlags.NO_SEND_DATA,
          HostFlags.UDP,
          HostFlags.UDP_RATE,
          HostFlags.UDP_FILL,
          HostFlags.NO_WAIT,
          HostFlags.END_WITH_STDIN);
    }
    if (!mpi && environment.containsKey(TfConfig.VARIABLE)) {
      refuse(given, "with TF_CONFIG", RENDEZVOUS);
      TfConfig config = TfConfig.read(environment);
      return new TaskRequest(
          new TaskId(config.job(), config.index()),
          config.cluster(),
          run,
          Optional.empty(),
          Duration.ofSeconds(LEASE.find(given).orElse(600)),
          true);
    }
    refuse(run, "where ranks make their own keys", HostFlags.CREDENTIALS);
    Rank rank =
        Rank.of(environment)
            .filter(own -> own.size() > 1)
            .orElseThrow(() ->
                new UserException(
                    "this is not one of several ranks; start it like mpirun -np 4 garrison task, or train in one process with garrison train"));
    HostAndPort anywhere = HostAndPort.fromParts("anywhere", 0);
    ClusterSpec cluster =
        new ClusterSpec(
            ImmutableMap.of(
                SERVER.job(),
                ImmutableList.of(anywhere),
                WORKERS,
                ImmutableList.copyOf(Collections.nCopies(rank.size() - 1, anywhere))));
    return new TaskRequest(
        rank.rank() == 0 ? SERVER : new TaskId(WORKERS, rank.rank() - 1),
        cluster,
        run,
        mpi ? Optional.empty() : Optional.of(meeting(given, environment)),
        Duration.ofSeconds(
            LEASE.find(given).orElse(environment.containsKey("JOB_COMPLETION_INDEX") ? 600 : 45)),
        environment.containsKey("GARRISON_RANK"));
  }

  private static Path meeting(OptionValues given, Map<String, String> environment) {
    // Under mpirun, the ranks on its own host are in no step
    String step =
        environment.containsKey("OMPI_COMM_WORLD_RANK") || environment.containsKey("PMI_RANK")
            ? ""
            : environment.getOrDefault("SLURM_STEP_ID", "");
    String all = JOB.stream().map(environment::get).toList() + step + given.toJson();
    String job =
        environment.getOrDefault(
            "GARRISON_JOB", Hashing.sha256().hashString(all, UTF_8).toString().substring(0, 16));
    return RENDEZVOUS.find(given).orElse(Path.of("")).toAbsolutePath().resolve(".garrison-" + job);
  }

  private static void refuse(OptionValues given, String where, Option<?>... options) {
    Option.refuseAny(given, "has no meaning " + where + "; leave it out", options);
  }

  private static boolean isMpi(OptionValues run) {
    return HostFlags.MPI.isGiven(run)
        || run.text(HostFlags.TRANSPORT.name()).orElse("").equals("mpi");
  }

  boolean isMpi() {
    return isMpi(run);
  }

  boolean isServer() {
    return slot.equals(SERVER);
  }

  boolean isInsecure() {
    return HostFlags.INSECURE.isGiven(run);
  }

  ImmutableList<Path> plugins() {
    return RunConfig.plugins(run);
  }

  /** The runner's command line. */
  ImmutableList<String> runner() {
    OptionValues all =
        run.with(
                HostFlags.SERVER.name(),
                run.text(HostFlags.SERVER.name()).orElse(cluster.canonical()))
            .with(HostFlags.NO_WAIT.name(), List.of());
    all = isMpi() || isInsecure() ? all : all.with(HostFlags.CREDENTIALS.name(), "-");
    all =
        meeting.isPresent()
            ? all.with(HostFlags.ADDRESS_BOOK.name(), meeting.get().toString())
            : all;
    return ImmutableList.of("--" + ConfigFile.OPTION, all.toJson().toString());
  }

  /**
   * This slot's file in {@code --credentials}; empty for plain text. A mounted Secret belongs to
   * root, so its owner is not checked.
   */
  Optional<Credentials> mountedCredentials() {
    if (isInsecure()) {
      return Optional.empty();
    }
    String name = slot.fileName("credentials");
    Path file =
        OptionValues.path(
                "credentials",
                HostFlags.CREDENTIALS.required(
                    run, "name the folder with " + name + ", see docs/schedulers.md"))
            .resolve(name);
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(Credentials.read(in));
    } catch (IOException e) {
      throw UserException.option(HostFlags.CREDENTIALS.name(), file, Reason.of(e)).because(e);
    }
  }
}
