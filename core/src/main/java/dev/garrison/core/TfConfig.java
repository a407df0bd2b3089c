package dev.garrison.core;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.net.HostAndPort;
import dev.garrison.core.text.UserJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * TensorFlow's variable {@code TF_CONFIG}, as Kubeflow's TFJob sets it, in Garrison's names. The
 * chief or master is the parameter server where there is no {@code ps}, and else one more worker.
 * Immutable.
 *
 * @param cluster with the jobs {@code ps}, {@code workers} and perhaps {@code eval}
 * @param job of this process
 * @param index of this process in its job
 */
public record TfConfig(ClusterSpec cluster, String job, int index) {
  /** Name of the variable. */
  public static final String VARIABLE = "TF_CONFIG";

  /**
   * Reads the variable.
   *
   * @throws UserException if it is not set or has another form
   */
  public static TfConfig read(Map<String, String> environment) {
    String text = environment.getOrDefault(VARIABLE, "");
    if (text.isBlank()) {
      throw unreadable(text);
    }
    UserJson json = UserJson.parse(VARIABLE, text);
    ImmutableMap<String, ImmutableList<HostAndPort>> given =
        ClusterSpec.of(json.get("cluster")).withFixedPorts(VARIABLE).jobs();
    String chief = given.containsKey("ps") ? "workers" : "ps";
    ImmutableMap<String, String> names =
        ImmutableMap.of(
            "ps", "ps", "worker", "workers", "chief", chief, "master", chief, "evaluator", "eval");
    UserJson own = json.get("task");
    String ownType = own.get("type").text();
    int index = own.find("index").map(UserJson::integer).orElse(0);
    if (!names.keySet().containsAll(given.keySet())
        || !given.containsKey(ownType)
        || index < 0
        || index >= given.get(ownType).size()) {
      throw unreadable(text);
    }
    Map<String, List<HostAndPort>> jobs = new LinkedHashMap<>();

    for (String type : Sets.intersection(names.keySet(), given.keySet())) {
      List<HostAndPort> nodes = jobs.computeIfAbsent(names.get(type), name -> new ArrayList<>());
      index += type.equals(ownType) ? nodes.size() : 0;
      nodes.addAll(given.get(type));
    }
    return new TfConfig(
        new ClusterSpec(ImmutableMap.copyOf(Maps.transformValues(jobs, ImmutableList::copyOf))),
        names.get(ownType),
        index);
  }

  private static UserException unreadable(String text) {
    return new UserException(
        VARIABLE
            + ": expected {\"cluster\": {\"ps\": [...], \"worker\": [...]}, \"task\": {\"type\":"
            + " \"worker\", \"index\": 0}} with a task of that cluster, got \""
            + text.replace('\n', ' ')
            + "\"");
  }
}
