package dev.garrison.core;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.core.text.UserJson;
import dev.garrison.core.text.UserText;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ways of saying on a command line which nodes make up a cluster: {@code JSON}, {@code @FILE}
 * with JSON or a host on each line, {@code G5k} for the nodes that the scheduler of Grid'5000
 * reserved, {@code slurm} for those of a Slurm job. Of a file of hosts, and of a scheduler, the
 * first node is the job {@code ps}, the others are {@code workers}, all on port 7000 unless the
 * file says another. Several tasks on a host take the ports that follow. {@code slurm:PORT} begins
 * at another port, and with 0 nodes choose theirs. {@code hostfile:FILE} is a host file of Open MPI
 * or MPICH, {@code TF_CONFIG} the cluster of {@link TfConfig}. A file's name alone stands for the
 * form that the file has.
 */
public final class ClusterSource {
  /** The forms, for help texts. */
  public static final String FORMS = "JSON|@FILE|G5k|slurm";

  private static final int PORT = 7000;
  private static final String HOSTFILE = "hostfile:";
  private static final Pattern SLURM = Pattern.compile("slurm(?::([0-9]{1,5}))?");

  /** A list, but no IPv6 address, at the start; or a Markdown fence. */
  private static final Pattern OTHER_JSON = Pattern.compile("(?m)\\A\\s*\\[\\s*[\"'{\\]]|^```");

  private static final String SUBJECT = "cluster specification: ";

  private ClusterSource() {}

  /**
   * Reads a cluster in any of the forms.
   *
   * @param environment variables of the process, which schedulers set
   * @throws UserException naming the file, variable or piece of JSON that is not as it should be
   */
  public static ClusterSpec read(String text, Map<String, String> environment) {
    if (text.startsWith("@")) {
      return file(text.substring(1));
    }
    if (text.startsWith(HOSTFILE)) {
      return slots(text);
    }
    Matcher slurm = SLURM.matcher(text);
    if (slurm.matches()) {
      int first = slurm.group(1) == null ? PORT : Integer.parseInt(slurm.group(1));
      return hosts(text, numbered(SlurmTasks.hosts(environment), first));
    }
    return switch (text) {
      case "G5k" -> hosts(text, oarNodes(environment));
      case TfConfig.VARIABLE -> TfConfig.read(environment).cluster();
      default ->
          new File(text).isFile() ? read(withForm(text), environment) : ClusterSpec.parse(text);
    };
  }

  /**
   * Returns {@code hostfile:FILE} for a file that counts slots, and {@code @FILE} for any other.
   *
   * @throws UserException if the file has both slots and ports
   */
  public static String withForm(String file) {
    // A pipe can be read only once
    String text = Files.isRegularFile(UserPath.parse(file)) ? content("", file) : "";
    boolean slots = !isJson(text) && new HostLines(SUBJECT + file, text).hasSlots();
    return (slots ? HOSTFILE : "@") + file;
  }

  private static boolean isJson(String text) {
    return UserJson.beginsAsObject(text) || OTHER_JSON.matcher(text).find();
  }

  private static ClusterSpec slots(String source) {
    String text = content(HOSTFILE, source.substring(HOSTFILE.length()));
    if (isJson(text)) {
      throw new UserException(
          SUBJECT + source + ": is JSON, and hostfile:FILE reads slots; write @FILE");
    }
    return hosts(source, numbered(new HostLines(SUBJECT + source, text).slots(), PORT));
  }

  private static ClusterSpec file(String name) {
    String text = content("@", name);
    String source = SUBJECT + "@" + name;
    if (!isJson(text)) {
      return hosts("@" + name, new HostLines(source, text).addresses());
    }
    UserJson json = UserJson.parse(source, text);
    if (json.isList()) {
      throw new UserException(
          source
              + ": is a JSON list; name the jobs, like {\"ps\": [\"a:7000\"], \"workers\": [\"b:7000\"]}");
    }
    if (json.isObject() && json.find("cluster").filter(UserJson::isObject).isPresent()) {
      throw new UserException(
          source
              + ": is a saved TF_CONFIG; put its text into that variable, and give TF_CONFIG as the cluster");
    }
    return ClusterSpec.of(json);
  }

  private static List<String> oarNodes(Map<String, String> environment) {
    String name = environment.getOrDefault("OAR_FILE_NODES", environment.get("OAR_NODEFILE"));
    if (name == null) {
      throw new UserException(
          "cluster specification: G5k: OAR_FILE_NODES is not set; reserve nodes with oarsub first");
    }
    return new HostLines(SUBJECT + "G5k: " + name, content("G5k: ", name))
        .addresses().stream().distinct().toList();
  }

  /** Gives the tasks of each host consecutive ports, or all of them port 0. */
  private static List<String> numbered(List<String> hosts, int first) {
    Map<String, Integer> seen = new HashMap<>();
    List<String> nodes = new ArrayList<>();
    for (String host : hosts) {
      int local = seen.merge(host, 1, Integer::sum) - 1;
      nodes.add(host + ":" + (first == 0 ? 0 : first + local));
    }
    return nodes;
  }

  /**
   * @param source in messages
   * @param hosts with or without a port, the parameter server's first
   */
  private static ClusterSpec hosts(String source, List<String> hosts) {
    if (hosts.size() < 2) {
      throw new UserException(
          "cluster specification: "
              + source
              + ": needs at least 2 nodes, a parameter server and a worker, got "
              + hosts);
    }
    ImmutableList.Builder<HostAndPort> nodes = ImmutableList.builder();
    for (String host : hosts) {
      try {
        nodes.add(NodeAddresses.parseOrFree(host, PORT));
      } catch (UserException e) {
        throw new UserException("cluster specification: " + source + ": " + e.getMessage(), e);
      }
    }
    ImmutableList<HostAndPort> all = nodes.build();
    return new ClusterSpec(
        ImmutableMap.of("ps", all.subList(0, 1), "workers", all.subList(1, all.size())));
  }

  /**
   * @param form precedes the file's name in messages
   */
  private static String content(String form, String file) {
    Path path = UserPath.parse(file);
    try {
      return UserText.readAll(path);
    } catch (UserException e) {
      throw new UserException(
          SUBJECT
              + form
              + (e.getCause() instanceof NoSuchFileException
                  ? file + ": no such file"
                  : e.getMessage()),
          e);
    }
  }
}
