package dev.garrison.deploy.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.TfConfig;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A run as Kubernetes objects. Each node is a StatefulSet of one pod, since the pods of one set
 * cannot mount different Secrets. Immutable.
 *
 * @param name of the cluster; all objects' names begin with it
 * @param slots of the nodes beside the parameter server
 * @param image of all pods
 * @param run the runner's options
 * @param environment variables of all pods
 */
public record Manifests(
    String name,
    ImmutableList<TaskId> slots,
    String image,
    OptionValues run,
    ImmutableMap<String, String> environment) {
  private static final TaskId SERVER = new TaskId("ps", 0);
  private static final ImmutableMap<String, String> TYPES =
      ImmutableMap.of("ps", "ps", "workers", "worker", "eval", "evaluator");
  private static final Pattern PLACE = Pattern.compile("\\$\\{(\\w+)}");

  /** Characters that JSON leaves as they are, and that YAML refuses or reads as line breaks. */
  private static final Pattern NOT_YAML =
      Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]");

  private static final int PORT = 7000;

  /**
   * Takes the name and the number of nodes from a cluster; Kubernetes gives the addresses.
   *
   * @throws UserException if the cluster or the run does not fit
   */
  public static Manifests of(
      ClusterSpec cluster,
      String image,
      OptionValues run,
      ImmutableMap<String, String> environment) {
    String name = cluster.name().orElse("garrison");
    if (!name.matches("[a-z]([-a-z0-9]{0,34}[a-z0-9])?")) {
      throw UserException.expected(
          "cluster", "an id of up to 36 small letters, digits and dashes", name);
    }
    if (!TYPES.keySet().containsAll(cluster.jobs().keySet())
        || !cluster.jobs().containsKey("workers")) {
      throw UserException.expected(
          "cluster", "the jobs ps, workers and perhaps eval", cluster.jobs().keySet());
    }
    ImmutableList.Builder<TaskId> slots = ImmutableList.builder();
    cluster
        .jobs()
        .forEach((job, nodes) ->
            IntStream.range(0, job.equals(SERVER.job()) ? 0 : nodes.size())
                .forEach(index -> slots.add(new TaskId(job, index))));
    try {
      return new Manifests(name, slots.build(), image, resumable(run, cluster), environment);
    } catch (UserException e) {
      throw e.inOption("runner");
    }
  }

  /** Kubernetes starts the parameter server again, which must then end at the same step. */
  private static OptionValues resumable(OptionValues run, ClusterSpec cluster) {
    String problem = "does not go with these manifests; leave it out";
    Flags.refusePlacement(
        run,
        problem,
        HostFlags.PS_JOB_NAME,
        HostFlags.WK_JOB_NAME,
        HostFlags.EV_JOB_NAME,
        HostFlags.RESYNC,
        HostFlags.NO_SEND_DATA,
        HostFlags.NO_WAIT);
    // The manifests set the folder and the last step
    List.of(HostFlags.CHECKPOINT_DIR, HostFlags.OVERWRITE, Flags.MAX_EPOCH)
        .forEach(option -> option.refuseIfGiven(run, problem));
    String steps =
        run.text(Flags.UNTIL_STEP.name())
            .or(() -> run.text(Flags.MAX_STEP.name()))
            .orElseThrow(() -> Flags.UNTIL_STEP.refusal("missing; say at which step the job ends"));
    // Relative to the volume, which is the pod's working folder
    OptionValues whole =
        run.without(Flags.names(Flags.MAX_STEP))
            .with(Flags.UNTIL_STEP.name(), steps)
            .with(HostFlags.CHECKPOINT_DIR.name(), "run");
    RunConfig.of(whole.with(HostFlags.SERVER.name(), cluster.canonical()));
    return whole;
  }

  /**
   * Writes a new private folder for {@code kubectl apply -k}. The authority of its certificates is
   * forgotten.
   */
  public void write(Path path) throws IOException {
    PrivateFolder folder = new PrivateFolder(path);
    folder.create();
    CertificateAuthority authority =
        CertificateAuthority.create(
            Hashing.sha256().hashString(name, UTF_8).toString().substring(0, 16));
    StringBuilder secrets = new StringBuilder(secret(authority.issue(SERVER)));
    StringBuilder nodes = new StringBuilder();
    for (TaskId slot : slots) {
      secrets.append(secret(authority.issue(slot)));
      nodes.append(fill("node", slot, Map.of("limits", nodeLimits())));
    }
    folder.writeText("secrets.yaml", secrets.toString());
    folder.writeText("nodes.yaml", nodes.toString());
    for (String file : List.of("server", "network", "files", "kustomization")) {
      folder.writeText(file + ".yaml", fill(file, SERVER, Map.of()));
    }
  }

  /** CUDA's libraries need host memory too. The server keeps to its processor. */
  private String nodeLimits() {
    boolean gpu = HostFlags.USE_GPU.isGiven(run) || HostFlags.REUSE_GPU.isGiven(run);
    return gpu ? "{memory: 8Gi, nvidia.com/gpu: 1}" : "{memory: 4Gi}";
  }

  private String secret(Credentials own) throws IOException {
    return fill(
        "secret",
        own.slot(),
        Map.of(
            "file",
            own.slot().fileName("credentials"),
            "contents",
            Base64.getEncoder().encodeToString(own.toBytes())));
  }

  /** What users wrote goes in as JSON, which YAML includes. */
  private String fill(String template, TaskId slot, Map<String, String> more) throws IOException {
    Map<String, String> variables = new LinkedHashMap<>(environment);
    // On a volume, so that a restart does not download the data again
    variables.putIfAbsent("XDG_CACHE_HOME", slot.equals(SERVER) ? "/runs/cache" : "/cache");
    variables.put(TfConfig.VARIABLE, tfConfig(slot));
    Map<String, String> values = new HashMap<>(more);
    values.put("name", name);
    values.put("slot", objectName(slot));
    values.put("port", Integer.toString(PORT));
    values.put("image", json(image));
    values.put("run", json(literal(run.toJson().toString())));
    values.put(
        "env",
        json(
            variables.entrySet().stream()
                .map(one -> ImmutableMap.of("name", one.getKey(), "value", literal(one.getValue())))
                .toList()));
    String text =
        Resources.toString(Resources.getResource(Manifests.class, template + ".yaml"), UTF_8);
    return PLACE
        .matcher(text)
        .replaceAll(place -> Matcher.quoteReplacement(values.get(place.group(1))));
  }

  private String tfConfig(TaskId own) {
    Map<String, List<String>> cluster = new LinkedHashMap<>();
    for (TaskId slot : Iterables.concat(List.of(SERVER), slots)) {
      cluster
          .computeIfAbsent(TYPES.get(slot.job()), type -> new ArrayList<>())
          .add(objectName(slot) + "-0." + name + ":" + PORT);
    }
    return json(
        ImmutableMap.of(
            "cluster",
            cluster,
            "task",
            ImmutableMap.of("type", TYPES.get(own.job()), "index", own.index())));
  }

  private String objectName(TaskId slot) {
    return name + "-" + slot.job() + "-" + slot.index();
  }

  /** In a container's arguments and variables, Kubernetes expands $(NAME) and halves $$. */
  private static String literal(String text) {
    return text.replace("$", "$$");
  }

  private static String json(Object value) {
    return NOT_YAML
        .matcher(Json.COMPACT.text(value))
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }
}
