package dev.garrison.sites.member;

import com.google.common.primitives.Ints;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Leaving;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.proto.Refused;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.Channel;
import io.grpc.Status;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** One connection of a site, from its greeting to its end. One thread. */
final class ServerConnection implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  private final Membership member;
  private final DialledCall call;
  private Optional<AcceptedTask> accepted = Optional.empty();
  private Optional<SiteWorker> worker = Optional.empty();
  private boolean spent;

  ServerConnection(Channel channel, Membership member) {
    this.member = member;
    Hello.Builder hello =
        Hello.newBuilder()
            .addProtocols(SiteMethods.PROTOCOL)
            .addAllStages(UpdateSpec.known())
            .addFeatures(SiteFeatures.EVALUATE_ONLY)
            .addFeatures(SiteFeatures.VALIDATION)
            .addFeatures(SiteFeatures.VALIDATION_BY_CLASS)
            .addFeatures(SiteFeatures.OWN_BIAS)
            .addFeatures(SiteFeatures.CLASS_COUNTS)
            .addFeatures(SiteFeatures.LOOK_AHEAD)
            .addFeatures(SiteFeatures.AWAIT_RESULT);
    member.metrics().ifPresent(scorer -> hello.addFeatures(SiteFeatures.METRICS));
    member.policy().registry().list(Codec.KIND).forEach(codec -> hello.addCodecs(codec.name()));
    if (member.consent().onlyEvaluates()) {
      hello.addRequiredFeatures(SiteFeatures.EVALUATE_ONLY);
    }
    call =
        new DialledCall(channel, hello.build(), new OutgoingFilter(member.log(), member.consent()));
  }

  /**
   * Takes part until the server ends the call.
   *
   * @throws Departure if the site ends it; the server has then been told
   */
  Status run(Admission admission) throws IOException, InterruptedException {
    ToNode first = call.next();
    try {
      if (!first.hasTask()) {
        throw Departure.violation("expected a task");
      }
      accepted = Optional.of(admission.accept(call, first.getTask()));
      return serve(accepted.get());
    } catch (Departure e) {
      ToServer.Builder last = ToServer.newBuilder();
      if (e.kind() == Departure.Kind.RETURNING) {
        last.setLeaving(Leaving.newBuilder().setReason(e.told()).setReturns(true));
      } else if (e.kind() == Departure.Kind.SPENT) {
        last.setLeaving(Leaving.newBuilder().setReason(e.told()));
      } else {
        last.setRefused(Refused.newBuilder().setReason(e.told()));
      }
      call.leave(e, last.build());
      throw e;
    }
  }

  private Status serve(AcceptedTask task) throws InterruptedException {
    OfferedTask offer = task.offer();
    Joined.Builder joined = Joined.newBuilder().setSpent(member.consent().awaitsResult(offer));
    Optional<BudgetGuard> budget = member.consent().budget();
    budget.flatMap(BudgetGuard::unit).ifPresent(joined::setPrivacyUnit);
    spent = joined.getSpent() && budget.orElseThrow().affordable(offer) == 0;
    Optional<String> shortfall =
        joined.getSpent()
            ? Optional.of(
                "the site's privacy budget is spent for this run; it stays for the final model")
            : member.consent().shortfall(offer);
    shortfall.ifPresent(LOG::warn);
    joined.setRemark(
        Stream.of(shortfall, task.abstention())
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; ")));
    if (!offer.onlyEvaluates() && !joined.getSpent()) {
      joined.setExamples(task.experiment().train().size());
      if (offer.tellsClassCounts()) {
        joined.addAllClassCounts(Ints.asList(ClassCounts.of(task.experiment().train()).toArray()));
      }
      try {
        worker =
            Optional.of(
                new SiteWorker(
                    call,
                    offer,
                    member.policy(),
                    member.consent(),
                    task.experiment(),
                    task.custody(),
                    joined.build()));
      } catch (UserException e) {
        throw Departure.unusableTask(e);
      }
    }
    Requests requests = new Requests(call, task, worker);
    call.serve(offer, worker.map(SiteWorker::vectorBytes).orElse(0L), requests);
    if (worker.isPresent()) {
      worker.get().start();
    } else {
      call.send(ToServer.newBuilder().setJoined(joined));
      call.request(1);
    }
    Status end = call.await();
    requests.scoreResult();
    return end;
  }

  /** Whether the site joined with its whole privacy budget spent. */
  boolean isSpent() {
    return spent;
  }

  boolean hasAccepted() {
    return accepted.isPresent();
  }

  boolean hasResult() {
    return accepted.filter(AcceptedTask::hasResult).isPresent();
  }

  @Override
  public void close() {
    call.close();
    worker.ifPresent(SiteWorker::close);
    accepted.ifPresent(AcceptedTask::close);
  }
}
