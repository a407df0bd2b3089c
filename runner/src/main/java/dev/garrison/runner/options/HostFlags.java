package dev.garrison.runner.options;

import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Parsers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rest of {@link Flags}: where a run is made, and what the program reads, writes and shows. */
public final class HostFlags {
  static final OptionGroup PAGES = new OptionGroup("", Scope.COMMAND);
  static final OptionGroup FILES = new OptionGroup("Files", Scope.FILES);
  static final OptionGroup CLUSTER = new OptionGroup("Several machines", Scope.PLACEMENT);
  static final OptionGroup DEVICES = new OptionGroup("Devices and output", Scope.PROCESS);

  public static final RunOption<Boolean> VERSION =
      PAGES.flag("version", "show the version and exit");
  public static final RunOption<String> LIST =
      PAGES.maybe("list", "KIND", "list every plugin, or those of one kind, and exit");
  public static final RunOption<Boolean> CHECK_DATA =
      PAGES
          .flag(
              "check-data",
              "read all of --experiment's data once, name every file that cannot be read, and exit with status 2 if there is any; does not train")
          .in(Scope.PROCESS);
  public static final RunOption<Boolean> DESCRIBE_ASSIGNMENT =
      PAGES.flag(
          "describe-assignment",
          "show which worker computes which batches with --assignment, and how many batches colluding workers can own, and exit");
  public static final RunOption<String> DESCRIBE =
      PAGES.text("describe", "NAME", "show a plugin's arguments, requirement and paper, and exit");

  public static final RunOption<String> CONFIG =
      FILES
          .text(
              "config",
              "FILE",
              "options in JSON, like those in another run's run.json; the command line takes precedence")
          .alsoCalled("from")
          .in(Scope.COMMAND);
  public static final RunOption<Optional<Path>> CHECKPOINT_DIR =
      FILES.path(
          "checkpoint-dir", "DIR", "the run's folder, '-' for none; default runs/<time>-<names>");
  public static final RunOption<Boolean> OVERWRITE =
      FILES.flag("overwrite", "start over in --checkpoint-dir, replacing the existing run");
  public static final RunOption<Boolean> RESUME_WITH_CHANGES =
      FILES
          .flag(
              "resume-with-changes",
              "resume in --checkpoint-dir even if arguments or data have changed")
          .insteadOf(OVERWRITE)
          .refusedWith(
              Circumstance.ENSEMBLE,
              "could give a model another worker's examples, which voids an ensemble's certificate; start a new run");
  public static final RunOption<Optional<Path>> INIT_FROM =
      FILES
          .path("init-from", "DIR", "start a new run from the weights of this run or export")
          .refusedWith(
              Circumstance.ENSEMBLE,
              "a backdoor in these weights would reach every model, which voids an ensemble's certificate; leave it out")
          .in(Scope.RESOLVED)
          .recorded(Recorded.ALWAYS);
  public static final RunOption<Integer> CHECKPOINT_KEEP =
      FILES
          .integer("checkpoint-keep", "K", 1, "how many checkpoints are kept")
          .orElse(3)
          .in(Scope.SAVING);
  public static final RunOption<Optional<Path>> SUMMARY_DIR =
      FILES.path(
          "summary-dir",
          "DIR",
          "folder of TensorBoard summaries, '-' for none; default: the run's");
  public static final RunOption<Optional<Path>> EVALUATION_FILE =
      FILES.path(
          "evaluation-file",
          "FILE",
          "where evaluations go, '-' for none; default <run folder>/eval");
  public static final RunOption<Optional<Path>> EXPORT_DIR =
      FILES.path("export-dir", "DIR", "write the trained model as a SavedModel to this new folder");
  public static final RunOption<Optional<Path>> PREDICTIONS =
      FILES
          .path(
              "predictions",
              "FILE",
              "write the trained model's prediction for each test example, as CSV")
          .refusedWith(
              Circumstance.SITES_WITHOUT_TEST_DATA,
              "needs examples at the server; give --test-data")
          .refusedWith(
              Circumstance.ENSEMBLE, "has no certificates; use garrison predict on the ensemble");
  public static final RunOption<Integer> RECORD_PROPOSALS =
      FILES
          .integer(
              "record-proposals",
              "EVERY",
              1,
              "keep all proposals every so many steps, for garrison replay")
          .in(Scope.RECORDING)
          .needs(Feature.ONE_SERVER)
          .refusedWith(Circumstance.ASSIGNMENT, "does not go with --assignment; leave it out");
  public static final RunOption<Integer> RECORD_LIMIT =
      FILES
          .integer(
              "record-limit",
              "MB",
              1,
              "maximum size of these records, which are thinned out to fit")
          .orElse(1000)
          .in(Scope.RECORDING)
          .goesWith(RECORD_PROPOSALS);
  public static final RunOption<Optional<Path>> STDOUT_TO =
      FILES
          .path("stdout-to", "FILE", "append standard output to a file as well, '-' for none")
          .in(Scope.COMMAND);
  public static final RunOption<Optional<Path>> STDERR_TO =
      FILES
          .path("stderr-to", "FILE", "append standard error to a file as well, '-' for none")
          .in(Scope.COMMAND);

  public static final RunOption<String> SERVER =
      CLUSTER
          .text(
              "server",
              ClusterSource.FORMS,
              "cluster to train on, this process being its parameter server; default: one process, and with --from that run's cluster, or '-' for none")
          .needs(Feature.REMOTE_WORKERS);
  public static final RunOption<String> PEERS =
      CLUSTER
          .text(
              "peers",
              ClusterSource.FORMS,
              "nodes that train without a server, this process being one of them; with --trainer peer-to-peer")
          .needs(Feature.PEERS)
          .insteadOf(SERVER);
  public static final RunOption<Integer> NODE =
      CLUSTER.integer("node", "N", 0, "with --peers: which of them it is, from 0").goesWith(PEERS);
  public static final RunOption<Double> SWAP_TIMEOUT =
      CLUSTER
          .one(
              "swap-timeout",
              "SECONDS",
              Parsers.real(seconds -> seconds > 0, "seconds, more than 0"),
              "with --peers: longest wait for a neighbour, which is then skipped until it catches up")
          .orElse(10)
          .goesWith(PEERS);
  public static final RunOption<Optional<Path>> SITES =
      CLUSTER
          .path(
              "sites",
              "DIR",
              "train with the sites of this federation, which keep their data; see garrison site")
          .needs(Feature.SITES)
          .insteadOf(SERVER, PEERS)
          // Real sites do not draw their noise from the seed
          .recorded((option, run) ->
              Optional.of("real")
                  .filter(real -> option.isGiven(run.given) && Flags.PRIVACY.isGiven(run.given)));
  public static final RunOption<String> LISTEN =
      CLUSTER
          .text("listen", "HOST:PORT", "with --sites: the address to listen at, like 0.0.0.0:7443")
          .goesWith(SITES);
  public static final RunOption<Integer> MIN_SITES =
      CLUSTER
          .integer(
              "min-sites",
              "K",
              1,
              "with --sites: begin with so many, and demand so many in a synchronous step; default: all invited ones at the start, and then what the rule needs")
          .goesWith(SITES);

  public static final RunOption<List<String>> DELIVER_TO =
      CLUSTER
          .many(
              "deliver-to",
              "SITE",
              "with --sites: do not train, but send a complete run's model to these sites")
          .in(Scope.LAUNCH)
          .goesWith(SITES);

  public static final RunOption<Map<String, String>> SITE_SETTINGS =
      CLUSTER
          .many(
              "site-settings",
              "KEY=VALUE",
              SiteSettings::read,
              "with --sites: values for the Python sites' own code, like local-epochs=2")
          .in(Scope.RESULT)
          .goesWith(SITES)
          .refusedWith(
              Circumstance.SCHEMA,
              "only the Python sites of --experiment tensors read them; leave it out");

  public static final RunOption<Boolean> SITE_METRICS =
      CLUSTER
          .flag(
              "site-metrics",
              "with --sites: Java sites also report their AUC and balanced accuracy")
          .goesWith(SITES)
          .refusedWith(Circumstance.PRIVACY, "scores have no noise")
          .refusedWith(
              Circumstance.TENSORS,
              "Python sites report what their evaluate returns; leave it out");

  public static final RunOption<Boolean> FORGE_UPDATES =
      CLUSTER
          .flag(
              "forge-updates",
              "with --sites on this machine: let --attack replace some sites' updates, as garrison site rehearse does")
          .goesWith(SITES)
          .refusedWith(
              Circumstance.SCHEMA, "Java sites are rehearsed with --site-data; leave it out");

  public static final RunOption<String> CLIENT =
      CLUSTER
          .text("client", "HOST:PORT", "submit the run to a deployed cluster's parameter server")
          .in(Scope.COMMAND);
  public static final RunOption<String> STOP_RUN =
      CLUSTER
          .maybe("stop-run", "RUN", "with --client: stop a run gracefully; the latest by default")
          .in(Scope.COMMAND);
  public static final RunOption<String> ATTACH =
      CLUSTER
          .maybe("attach", "RUN", "with --client: reattach to a run; the latest by default")
          .in(Scope.COMMAND)
          .insteadOf(STOP_RUN);
  public static final RunOption<PluginSpec> TRANSPORT =
      CLUSTER
          .plugin(
              "transport",
              "how parameters and proposals travel; default grpc with a cluster, else in-process")
          .orElse("in-process")
          .needs(Feature.REMOTE_WORKERS);
  public static final RunOption<String> PS_JOB_NAME =
      CLUSTER.text("ps-job-name", "JOB", "parameter server job").orElse("ps");
  public static final RunOption<String> EV_JOB_NAME =
      CLUSTER
          .text(
              "ev-job-name",
              "JOB",
              "job whose first node evaluates; default eval, or the parameter server if there is none")
          .orElse("eval");
  public static final RunOption<String> WK_JOB_NAME =
      CLUSTER
          .text("wk-job-name", "JOB", "job whose nodes the workers are spread over")
          .orElse("workers");
  public static final RunOption<String> CREDENTIALS =
      CLUSTER
          .text(
              "credentials",
              "DIR",
              "folder of the clusters' credentials, with --client also of one; default: where garrison deploy puts them")
          .in(Scope.LAUNCH)
          .needs(Feature.CREDENTIALS);
  public static final RunOption<Boolean> INSECURE =
      CLUSTER
          .flag("insecure", "plain text and no credentials; for nodes on this machine only")
          .insteadOf(CREDENTIALS);
  public static final RunOption<Boolean> NO_SEND_DATA =
      CLUSTER
          .flag("no-send-data", "with --server: do not send a table to the nodes that lack it")
          .needs(Feature.NODE_DATA);

  public static final RunOption<Double> MAX_UNUSED_SHARE =
      CLUSTER
          .one(
              "max-unused-share",
              "SHARE",
              Parsers.real(share -> share >= 0 && share <= 1, "a share from 0 to 1, like 0.1"),
              "with --server: end with status 3 if absent workers leave a larger share of the training rows unused; default: no limit, but no worker with shards may miss most steps")
          .refusedWith(
              Circumstance.ASSIGNMENT,
              "workers share their batches there, so unused rows are not counted; leave it out");

  public static final RunOption<Integer> RESYNC =
      CLUSTER
          .integer(
              "resync",
              "STEPS",
              0,
              "with --codec sign: send the parameters in full every so many steps; default 1000, 0 never")
          .orElse(1000)
          .needs(Feature.RESYNC);
  public static final RunOption<Integer> UDP =
      CLUSTER
          .integer(
              "udp",
              "N",
              1,
              "proposals of the first N workers travel as UDP datagrams, which may be lost")
          .needs(Feature.DATAGRAMS);
  public static final RunOption<Long> UDP_RATE =
      CLUSTER
          .whole(
              "udp-rate",
              "BYTES",
              "maximum bytes of datagrams per node and second; default 0, no limit")
          .orElse(0)
          .goesWith(UDP);
  public static final RunOption<String> UDP_FILL =
      CLUSTER
          .choice("udp-fill", "nan|zero|previous", "replacement for lost coordinates")
          .orElse("nan")
          .goesWith(UDP);
  public static final RunOption<Boolean> MPI =
      CLUSTER
          .flag("MPI", "short for --transport mpi; with garrison deploy or garrison task")
          .in(Scope.LAUNCH)
          .needs(Feature.REMOTE_WORKERS);
  public static final RunOption<Optional<Path>> ADDRESS_BOOK =
      CLUSTER
          .path("address-book", "DIR", "where nodes with port 0 are now; garrison deploy prints it")
          .in(Scope.LAUNCH)
          .needs(Feature.ADDRESS_BOOK);

  public static final RunOption<Boolean> USE_GPU =
      DEVICES
          .flag("use-gpu", "use TensorFlow's GPU devices if there are any")
          .in(Scope.RESOLVED)
          .recordedAs("gpu", Recorded.ALWAYS);
  public static final RunOption<Boolean> REUSE_GPU =
      DEVICES
          .flag("reuse-gpu", "the same as --use-gpu: a process's workers share its first GPU")
          .in(Scope.RESOLVED);
  public static final RunOption<Boolean> USE_TPU =
      DEVICES.flag("use-tpu", "ignored, since TensorFlow's Java build has no TPU devices");
  public static final RunOption<Boolean> REUSE_TPU =
      DEVICES.flag("reuse-tpu", "ignored, like --use-tpu");
  public static final RunOption<Boolean> NO_WAIT =
      DEVICES
          .flag("no-wait", "do not wait for a signal before exiting when --server is given")
          .in(Scope.LAUNCH);
  public static final RunOption<Boolean> NO_PROGRESS =
      DEVICES.flag("no-progress", "no progress bar, no progress lines");
  public static final RunOption<Boolean> END_WITH_STDIN =
      DEVICES
          .flag("end-with-stdin", "shut down gracefully when standard input ends")
          .in(Scope.LAUNCH);
  public static final RunOption<String> TRACE =
      DEVICES.maybe(
          "trace",
          "FILE",
          "print the time of every phase of every step, and their totals; with FILE, write a timeline of all threads for Perfetto instead");

  private HostFlags() {}

  /** Returns where this process's credentials are; empty for plain text. */
  public static Optional<Path> credentials(OptionValues options, Map<String, String> environment) {
    if (INSECURE.isGiven(options)) {
      return Optional.empty();
    }
    return options
        .text(CREDENTIALS.name())
        .map(folder -> OptionValues.path(CREDENTIALS.name(), folder))
        .or(() -> Optional.of(CredentialStore.clusters(environment)));
  }
}
