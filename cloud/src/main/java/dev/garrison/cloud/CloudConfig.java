package dev.garrison.cloud;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.core.UserException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The machines of one cluster, as a JSON file with the keys of DETOX's cloud tool describes them.
 *
 * @param file its name, as the user wrote it
 * @param name of the cluster; all its machines carry it as a tag
 * @param keyName the key pair at Amazon that opens the machines
 * @param workers how many, beside the one master
 * @param spot whether to bid for spare machines; else they are paid on demand
 * @param spotPrice the highest bid for a machine, in dollars per hour; empty for the on demand
 *     price
 * @param region empty where the environment says it
 * @param zone empty where Amazon may choose
 * @param subnet its id; empty for the default VPC
 * @param masterType the master's type of machine
 * @param workerType the workers' type of machine
 * @param image what the machines start with
 * @param securityGroup its name, or its id, which begins with sg-; empty for the account's default
 * @param user who commands run as
 * @param keyFile the key pair's private key; empty where the SSH client knows one
 * @param unused keys in the file that change nothing
 */
record CloudConfig(
    String file,
    String name,
    String keyName,
    int workers,
    boolean spot,
    Optional<BigDecimal> spotPrice,
    Optional<String> region,
    Optional<String> zone,
    Optional<String> subnet,
    String masterType,
    String workerType,
    String image,
    Optional<String> securityGroup,
    String user,
    Optional<Path> keyFile,
    ImmutableList<String> unused) {
  private static final String SPOT_PRICE = "spot_price";
  private static final String TYPE = "m5.2xlarge";
  private static final ImmutableMap<String, String> DEFAULTS =
      ImmutableMap.of(
          "n_masters", "1",
          "n_workers", "15",
          "method", "spot",
          "master_type", TYPE,
          "worker_type", TYPE,
          "ssh_username", "ubuntu");
  private static final ImmutableSet<String> USED =
      ImmutableSet.<String>builder()
          .add("name", "key_name")
          .addAll(DEFAULTS.keySet())
          .add(SPOT_PRICE, "region", "availability_zone", "image_id", "subnet_id")
          .add("security_group", "path_to_keyfile")
          .build();

  /** What the other tool mounts and trains with: here bin/deploy and bin/runner do that. */
  private static final ImmutableSet<String> UNUSED =
      ImmutableSet.of(
          "num_replicas_to_aggregate",
          "nfs_ip_address",
          "nfs_mount_point",
          "base_out_dir",
          "setup_commands",
          "master_pre_commands",
          "pre_commands",
          "train_commands",
          "batch_size",
          "max_steps",
          "initial_learning_rate",
          "learning_rate_decay_factor",
          "num_epochs_per_decay");

  /** What Amazon takes in a tag; in a filter, a star would stand for other people's names. */
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} _.:/=+@-]{0,99}");

  /** A part of the name of the machine that is asked. */
  private static final Pattern REGION = Pattern.compile("[a-z0-9][a-z0-9-]*");

  /**
   * Reads a file.
   *
   * @throws UserException naming the file and the key that is not as it should be
   */
  static CloudConfig read(String file) {
    ConfigValues values = ConfigValues.read(file, Sets.union(USED, UNUSED), DEFAULTS);
    String name = values.text("name");
    if (!NAME.matcher(name).matches()) {
      throw values.expected("name", "letters, digits, spaces and _.:/=+@-", "\"" + name + "\"");
    }
    if (count(values, "n_masters") != 1) {
      throw values.expected(
          "n_masters", "1, since there is one parameter server", count(values, "n_masters"));
    }
    Optional<String> region = values.optional("region");
    if (region.isPresent() && !REGION.matcher(region.get()).matches()) {
      throw values.expected("region", "one like \"us-west-2\"", "\"" + region.get() + "\"");
    }
    Optional<String> named =
        values.optional("security_group").filter(group -> !group.startsWith("sg-"));
    if (named.isPresent() && values.optional("subnet_id").isPresent()) {
      throw values.expected(
          "security_group", "an id like \"sg-0123\" beside subnet_id", "\"" + named.get() + "\"");
    }
    boolean spot = isSpot(values);
    return new CloudConfig(
        file,
        name,
        values.text("key_name"),
        count(values, "n_workers"),
        spot,
        spot ? price(values) : Optional.empty(),
        region,
        values.optional("availability_zone"),
        values.optional("subnet_id"),
        values.text("master_type"),
        values.text("worker_type"),
        values.text("image_id"),
        values.optional("security_group"),
        values.text("ssh_username"),
        values.path("path_to_keyfile"),
        values.given().keySet().stream()
            .filter(key -> UNUSED.contains(key) || !spot && key.equals(SPOT_PRICE))
            .collect(ImmutableList.toImmutableList()));
  }

  /** The type of machine that a role has. */
  String type(Role role) {
    return role == Role.MASTER ? masterType : workerType;
  }

  private static int count(ConfigValues values, String key) {
    String wanted = "an integer >= 1";
    int count = values.number(key, wanted, Integer::valueOf).orElseThrow();
    if (count < 1) {
      throw values.expected(key, wanted, count);
    }
    return count;
  }

  private static boolean isSpot(ConfigValues values) {
    String method = values.text("method");
    return switch (method) {
      case "spot" -> true;
      case "reserved" -> false;
      default ->
          throw values.expected(
              "method", "spot, or reserved for machines on demand", "\"" + method + "\"");
    };
  }

  private static Optional<BigDecimal> price(ConfigValues values) {
    String wanted = "dollars per hour like \"0.155\"";
    Optional<BigDecimal> price = values.number(SPOT_PRICE, wanted, BigDecimal::new);
    if (price.isPresent() && price.get().signum() <= 0) {
      throw values.expected(SPOT_PRICE, wanted, price.get());
    }
    return price;
  }
}
