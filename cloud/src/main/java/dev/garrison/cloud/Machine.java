package dev.garrison.cloud;

import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.text.Phrases;
import dev.garrison.results.console.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * A machine of the cluster, as it was when Amazon was asked.
 *
 * @param id Amazon's, like i-0123456789abcdef0
 * @param role in the cluster
 * @param type like m5.2xlarge
 * @param zone its availability zone; empty if Amazon gives none
 * @param state what it does
 * @param why the reason for its state; empty if Amazon gives none
 * @param privateAddress by which the cluster's machines reach it; empty before it runs
 * @param publicAddress by which all others reach it; empty where it has none
 * @param launched when it was asked for
 * @param launchIndex its number among those asked for together
 */
record Machine(
    String id,
    Role role,
    String type,
    Optional<String> zone,
    InstanceStateName state,
    Optional<String> why,
    Optional<String> privateAddress,
    Optional<String> publicAddress,
    Instant launched,
    int launchIndex) {
  /** The tag that all machines of a cluster carry, with its name, and nobody else's. */
  static final String CLUSTER_TAG = "garrison:cluster";

  /** The tag with a machine's role. */
  static final String ROLE_TAG = "garrison:role";

  /** The master first, then in the order in which they were asked for: the same at every look. */
  static final Comparator<Machine> ORDER =
      Comparator.comparing(Machine::role)
          .thenComparing(Machine::launched)
          .thenComparing(Machine::launchIndex)
          .thenComparing(Machine::id);

  /** A machine by what Amazon says of it. */
  static Machine of(Instance instance) {
    return new Machine(
        instance.instanceId(),
        Role.of(tags(instance).getOrDefault(ROLE_TAG, "")),
        instance.instanceTypeAsString(),
        Optional.ofNullable(instance.placement()).map(place -> place.availabilityZone()),
        instance.state().name(),
        Optional.ofNullable(instance.stateReason()).map(reason -> reason.message()),
        Optional.ofNullable(instance.privateIpAddress()),
        Optional.ofNullable(instance.publicIpAddress()),
        instance.launchTime(),
        instance.amiLaunchIndex());
  }

  /** All tags of a machine. */
  static ImmutableMap<String, String> tags(Instance instance) {
    return instance.tags().stream().collect(toImmutableMap(Tag::key, Tag::value));
  }

  /** So many machines, in words. */
  static String count(int number) {
    return Phrases.count(number, "machine");
  }

  /** A line for each machine, below a line with titles. */
  static String table(List<Machine> machines) {
    List<String> titles = List.of("role", "id", "type", "state", "private", "public");
    return Table.text(titles, machines.stream().map(Machine::cells).toList(), column -> false);
  }

  private List<String> cells() {
    return List.of(
        role.toString(),
        id,
        type,
        state.toString(),
        privateAddress.orElse("-"),
        publicAddress.orElse("-"));
  }

  boolean runs() {
    return state == InstanceStateName.RUNNING;
  }

  /** Whether it runs or will soon. */
  boolean comes() {
    return runs() || state == InstanceStateName.PENDING;
  }

  /** Whether it is gone for good. */
  boolean isGone() {
    return state == InstanceStateName.TERMINATED;
  }

  /** Whether it is gone for good, or about to be. */
  boolean goes() {
    return isGone() || state == InstanceStateName.SHUTTING_DOWN;
  }

  /** Whether a word stands for it: its id, an address, or its role. */
  boolean isCalled(String word) {
    return word.equals(id)
        || word.equals(role.toString())
        || privateAddress.filter(word::equals).isPresent()
        || publicAddress.filter(word::equals).isPresent();
  }

  /** With its state and the reason for it. */
  @Override
  public String toString() {
    return id + " is " + state + why.map(reason -> " (" + reason + ")").orElse("");
  }
}
