package dev.garrison.cloud;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.InstanceMarketOptionsRequest;
import software.amazon.awssdk.services.ec2.model.InstanceStatus;
import software.amazon.awssdk.services.ec2.model.MarketType;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;
import software.amazon.awssdk.services.ec2.model.SpotInstanceType;
import software.amazon.awssdk.services.ec2.model.SummaryStatus;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/**
 * The machines of one cluster on EC2: those that carry its tag. It sees and ends no others. Every
 * method throws what {@link AmazonException#of} says where Amazon refuses or does not answer. One
 * thread.
 *
 * @param client closed with this
 * @param region the client's
 */
record Ec2Machines(Ec2Client client, Region region, CloudConfig config) implements AutoCloseable {
  /** Amazon takes 100 in a call. */
  private static final int IDS_IN_A_CALL = 100;

  private static final String UNKNOWN = "InvalidInstanceID.NotFound";

  /** All machines of the cluster, also those that ended within the last hour, in their order. */
  ImmutableList<Machine> all() {
    Filter mine = Filter.builder().name("tag:" + Machine.CLUSTER_TAG).values(config.name()).build();
    return call(ec2 ->
        ec2.describeInstancesPaginator(request -> request.filters(mine)).reservations().stream()
            .flatMap(reservation -> reservation.instances().stream())
            // Again: clouds that resemble Amazon's may not know the filter
            .filter(
                instance -> config.name().equals(Machine.tags(instance).get(Machine.CLUSTER_TAG)))
            .map(Machine::of)
            .sorted(Machine.ORDER)
            .collect(toImmutableList()));
  }

  /** Those of these running machines that Amazon has checked and found in order. */
  ImmutableSet<String> inOrder(List<String> ids) {
    return Lists.partition(ids, IDS_IN_A_CALL).stream()
        .flatMap(some ->
            ifKnown(ec2 ->
                ec2.describeInstanceStatus(request -> request.instanceIds(some)).instanceStatuses())
                .stream())
        .filter(Ec2Machines::isInOrder)
        .map(InstanceStatus::instanceId)
        .collect(toImmutableSet());
  }

  private <T> List<T> ifKnown(Function<Ec2Client, List<T>> request) {
    try {
      return request.apply(client);
    } catch (SdkException e) {
      if (e instanceof Ec2Exception refusal
          && UNKNOWN.equals(refusal.awsErrorDetails().errorCode())) {
        // A new machine, of which one part of Amazon knows before another
        return List.of();
      }
      throw AmazonException.of(e);
    }
  }

  private static boolean isInOrder(InstanceStatus status) {
    return status.instanceStatus().status() == SummaryStatus.OK
        && status.systemStatus().status() == SummaryStatus.OK;
  }

  /**
   * Asks for machines: all of them or none. The SDK gives the request a token, so that one that is
   * sent again after a broken connection does not bring twice as many.
   *
   * @param zone empty where Amazon may choose
   */
  ImmutableList<Machine> ask(Role role, int count, Optional<String> zone) {
    RunInstancesRequest.Builder request =
        RunInstancesRequest.builder()
            .minCount(count)
            .maxCount(count)
            .imageId(config.image())
            .instanceType(config.type(role))
            .keyName(config.keyName())
            .tagSpecifications(tags(role));
    zone.ifPresent(name -> request.placement(place -> place.availabilityZone(name)));
    config.subnet().ifPresent(request::subnetId);
    config
        .securityGroup()
        .ifPresent(group -> {
          if (group.startsWith("sg-")) {
            request.securityGroupIds(group);
          } else {
            request.securityGroups(group);
          }
        });
    if (config.spot()) {
      request.instanceMarketOptions(this::bid);
    }
    return call(ec2 -> ec2.runInstances(request.build())).instances().stream()
        .map(Machine::of)
        .collect(toImmutableList());
  }

  private void bid(InstanceMarketOptionsRequest.Builder market) {
    market
        .marketType(MarketType.SPOT)
        .spotOptions(spot -> {
          spot.spotInstanceType(SpotInstanceType.ONE_TIME);
          config.spotPrice().ifPresent(price -> spot.maxPrice(price.toPlainString()));
        });
  }

  private TagSpecification tags(Role role) {
    return TagSpecification.builder()
        .resourceType(ResourceType.INSTANCE)
        .tags(
            // What Amazon's own pages show
            tag("Name", config.name() + " " + role),
            tag(Machine.CLUSTER_TAG, config.name()),
            tag(Machine.ROLE_TAG, role.toString()))
        .build();
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  /** Ends machines for good; returns those for which Amazon has accepted that. */
  List<String> end(List<String> ids) {
    return Lists.partition(ids, IDS_IN_A_CALL).stream()
        .flatMap(some ->
            ifKnown(
                ec2 -> {
                  ec2.terminateInstances(request -> request.instanceIds(some));
                  return some;
                })
                .stream())
        .toList();
  }

  private <T> T call(Function<Ec2Client, T> request) {
    try {
      return request.apply(client);
    } catch (SdkException e) {
      throw AmazonException.of(e);
    }
  }

  @Override
  public void close() {
    client.close();
  }

  /** Which machines these are, in words. */
  @Override
  public String toString() {
    return config.name() + " in " + region;
  }
}
