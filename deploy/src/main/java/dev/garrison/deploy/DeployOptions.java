package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.options.Flags;
import java.nio.file.Path;
import java.util.List;

/** Every option of deploy: Garrison's own, and AggregaThor's. */
final class DeployOptions {
  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison deploy CLUSTER [RUN] [options]",
          "Starts the nodes of a cluster over SSH, Slurm, MPI or kubectl, trains, and takes them down."
              + " CLUSTER is a file of JSON or of hosts, or any other value of --cluster. RUN is a JSON file with the options of"
              + " garrison train, which may also follow as ordinary words, or the folder of a run to resume, which alone also names its cluster."
              + " Without a run, the cluster stays up.\n\nOptions:",
          "\nThe nodes end when this program does, however it ends. Exit status: 0 ended by a"
              + " signal; 1 too few nodes came up, none is left, or the machine failed; 2 a mistake in the"
              + " command; 130 ended at once by a second Ctrl-C; with a run, that of garrison train.");

  static final Option<String> PS_JOB_NAME =
      SYNTAX.one("ps-job-name", "JOB", "parameter server job").orElse("ps");
  static final Option<List<String>> NICE =
      SYNTAX.many("nice", "JOB", "run this process, or these jobs' nodes, at the lowest priority");
  static final Option<PluginSpec> GRAPH =
      SYNTAX.one(
          "graph",
          "SPEC",
          Parsers::plugin,
          "no parameter server: the cluster's nodes train the run, each with its neighbours in"
              + " this graph, like ring or file,path:FILE; see the runner's --list graphs");
  static final Option<Boolean> MPI =
      SYNTAX.flag(
          "MPI",
          "make the run as one MPI job, with MPI as transport; Garrison is at the same path on all hosts");
  static final Option<String> TRANSPORT =
      SYNTAX
          .one(
              "transport",
              "grpc|tensorflow",
              Parsers.choice("grpc|tensorflow"),
              "start Garrison's nodes, or stock TensorFlow servers (needs --insecure)")
          .orElse("grpc");
  static final Option<Boolean> INSECURE =
      SYNTAX.flag("insecure", "no certificates and no encryption; loopback addresses only");

  static final Option<String> LAUNCHER =
      SYNTAX.one(
          "launcher",
          "SPEC",
          "how to start nodes: ssh, local, srun, mpirun, kubectl, a program's path or one of your own,"
              + " like 'ssh,command:ssh -p 2222'; default ssh, for loopback addresses local, for the cluster slurm srun");
  static final Option<String> SSH =
      SYNTAX.one(
          "ssh",
          "COMMAND",
          "short for --launcher ssh,command:COMMAND; 'local' is short for --launcher local");
  static final Option<String> JAVA =
      SYNTAX.one(
          "java",
          "PATH",
          "JVM on the hosts; default: the first of version 25 or newer found there");
  static final Option<String> INSTALL_DIR =
      SYNTAX.one(
          "install-dir",
          "DIR",
          "where hosts keep the distribution; %h is the host; default ~/.cache/garrison");
  static final Option<NodeQuorum> REQUIRE =
      SYNTAX
          .parsed(
              "require",
              "all|quorum",
              NodeQuorum::parse,
              "nodes that must come up: all, or most of every job")
          .orElse(NodeQuorum.ALL);
  static final Option<Boolean> NO_RESTART =
      SYNTAX.flag("no-restart", "do not restart a node that has exited");
  static final Option<List<String>> ENV =
      SYNTAX.many("env", "NAME=VALUE", "environment variables of the nodes");
  static final Option<ImmutableList<Path>> PLUGINS =
      SYNTAX.many(
          "plugins",
          "PATH",
          (given, name) -> Flags.plugins(given),
          "jars or class folders with plugins of your own; all but launchers are sent to the hosts");

  static final Option<Boolean> DOCTOR =
      SYNTAX.flag("doctor", "check this machine, and the hosts of CLUSTER; starts no node");
  static final Option<String> EXPORT =
      SYNTAX.one(
          "export",
          "kubernetes|archive",
          Parsers.choice("kubernetes|archive"),
          "write manifests for CLUSTER and RUN, or the distribution as a tar.gz file");
  static final Option<Path> TO =
      SYNTAX.one("to", "PATH", Parsers::path, "with --export: the new folder or file");
  static final Option<String> IMAGE =
      SYNTAX.one("image", "NAME", "with --export kubernetes: the image built from the Dockerfile");

  static final Option<String> CLUSTER =
      SYNTAX
          .group("AggregaThor's options")
          .one(
              "cluster",
              ClusterSource.FORMS,
              "the whole cluster, like '{\"ps\": [\"a:7000\"], \"workers\": [\"b:7000\", \"c:7000\"]}';"
                  + " also slurm:PORT, hostfile:FILE, TF_CONFIG");
  static final Option<Boolean> DEPLOY =
      SYNTAX.flag("deploy", "start every node of the cluster on its host, also the server's");
  static final Option<String> ID =
      SYNTAX.one("id", "JOB:INDEX", "this process's node; --deploy does not start it");
  static final Option<Boolean> OMIT =
      SYNTAX.flag("omit", "with --deploy and --id: do not start that node at all");
  static final Option<String> RUNNER =
      SYNTAX.one("runner", "ARGS", "once the cluster is up, run the runner with these arguments");
  static final Option<Integer> UDP =
      SYNTAX.integer("UDP", "N", 1, "first N workers of that runner send gradients over UDP");

  private DeployOptions() {}
}
