package dev.garrison.sites.member;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.sites.proto.Pending;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.DataCheck;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides on a server's task. All that the server can vary is judged before any example is read, so
 * that refusals tell it nothing about them. The examples are then read anew. One thread.
 */
final class Admission {
  private static final Duration GLANCE = Duration.ofMillis(200);

  private final Membership member;
  private final Waiting waiting;

  /** The task that each event was last told of, so that a reconnection repeats nothing. */
  private final Map<SiteLog.Event, String> told = new EnumMap<>(SiteLog.Event.class);

  Admission(Membership member, Waiting waiting) {
    this.member = member;
    this.waiting = waiting;
  }

  /**
   * Receives the files of a task, and accepts it.
   *
   * @throws Departure if the site does not
   */
  AcceptedTask accept(DialledCall call, Task task) throws IOException, InterruptedException {
    OfferedTask offer;
    Model model;
    try {
      offer = receive(call, task);
      member.consent().check(offer);
      model = member.policy().model(task, offer.recipe());
      offer.update().checkClasses(offer.recipe().schema().shape(), model);
      member.consent().budget().ifPresent(guard -> guard.checkModel(offer, model));
    } catch (UserException e) {
      throw Departure.unusableTask(e);
    }
    if (changesSchemaUnderBudget(offer)) {
      awaitApproval(
          call,
          offer,
          "The schema has changed. Whether your data fit it tells the server something about them, outside the privacy budget.\n");
    } else if (member.consent().approvesEachTask()) {
      awaitApproval(call, offer, "");
    }
    try {
      return read(offer, member.data(), model);
    } catch (UserException e) {
      throw Departure.unusableData(e);
    }
  }

  private OfferedTask receive(DialledCall call, Task task)
      throws IOException, InterruptedException {
    member.log().setRun(PeerText.clean(task.getRun()));
    UpdateSpec update;
    try {
      update = member.policy().check(task);
    } catch (UserException e) {
      throw Departure.refusal(e);
    }
    long length = task.getSchemaLength() + task.getGraphLength();
    ByteString files = ByteString.EMPTY;
    while (files.size() < length) {
      ByteString part = call.next().getFilePart().getContents();
      if (part.isEmpty() || part.size() > length - files.size()) {
        throw Departure.violation("expected the rest of its files");
      }
      files = files.concat(part);
    }
    if (!task.getCertificate().isEmpty()) {
      member.home().accept(task.getCertificate());
    }
    OfferedTask offer = new OfferedTask(task, files, member.policy().recipe(task, files), update);
    if (isNews(SiteLog.Event.TASK, offer)) {
      told.keySet().retainAll(Set.of(SiteLog.Event.TASK));
      member.log().event(SiteLog.Event.TASK, TaskText.brief(offer, member.consent().privacyUnit()));
    }
    return offer;
  }

  private boolean isNews(SiteLog.Event event, OfferedTask offer) {
    String id = offer.id();
    return !id.equals(told.put(event, id));
  }

  private boolean changesSchemaUnderBudget(OfferedTask offer) throws IOException {
    Optional<BudgetGuard> budget = member.consent().budget();
    return budget.isPresent()
        && !member
            .home()
            .schema()
            .map(stored -> StoredFormat.haveSameContents(stored, offer.schemaText()))
            .orElse(budget.get().isUnused());
  }

  private void awaitApproval(DialledCall call, OfferedTask offer, String preface)
      throws IOException, InterruptedException {
    Approvals approvals = member.approvals();
    String id = offer.id();
    approvals.carryOver(offer);
    if (approvals.isApproved(id)) {
      return;
    }
    String text =
        approvals.submit(
            id,
            preface
                + TaskText.of(
                    offer, member.consent().privacyUnit(), member.policy().data().toString())
                + member.consent().price(offer)
                + member
                    .consent()
                    .shortfall(offer)
                    .map(line -> "warning: " + line + "\n")
                    .orElse(""),
            offer.schemaText());
    if (isNews(SiteLog.Event.PENDING, offer)) {
      member.log().event(SiteLog.Event.PENDING, "task " + id);
      member
          .notices()
          .accept(
              "a task awaits your approval, and no example has been read for it:\n%sto accept it: garrison site approve %s --home %s\n"
                  .formatted(text, id, member.home().folder().path()));
    }
    call.send(
        ToServer.newBuilder()
            .setPending(Pending.newBuilder().setReason("awaits its member's approval")));
    while (!approvals.isApproved(id)) {
      waiting.look(() -> "waiting for your approval of task " + id);
      call.pause(GLANCE);
    }
  }

  /**
   * A home whose schema has the first format may remember no split. Its table is split at random
   * once more, as it was for the model, and the home remembers that.
   */
  private SiteData keepingFirstSplit(SiteData source) throws IOException {
    Optional<String> stored = member.home().schema();
    boolean isFirst =
        stored.isPresent() && stored.get().equals(StoredFormat.marked(stored.get(), 1));
    return isFirst && source.kind().equals("csv") ? source.with("findings", "ignore") : source;
  }

  private AcceptedTask read(OfferedTask offer, SiteData source, Model model) throws IOException {
    SiteData reading = keepingFirstSplit(source);
    Path schema = member.home().storeSchema(offer.schemaText());
    Optional<BudgetGuard> budget = member.consent().budget();
    Optional<PrivateExamples> covered =
        budget.map(guard -> PrivateExamples.read(source, guard.unit(), schema));
    Path home = member.home().folder().path();
    Split data =
        covered.map(PrivateExamples::data).orElseGet(() -> reading.readAtSite(schema, home));
    if (!offer.onlyEvaluates()) {
      source.requireNamedText(offer.recipe().schema());
      budget.ifPresent(guard -> guard.checkUnit(covered.orElseThrow()));
    }
    Experiment experiment = offer.recipe().on(data, model);
    if (covered.isEmpty()) {
      DataCheck.quick(experiment);
    }
    int train = covered.map(PrivateExamples::usableTrainingRows).orElse(data.train().size());
    int test = covered.map(PrivateExamples::usableTestRows).orElse(data.test().size());
    Optional<String> change =
        DataVersion.of(experiment, train, test).replace(member.home().folder());
    change.ifPresent(line -> member.tell(SiteLog.Event.DATA, line));
    member
        .consent()
        .check(
            offer,
            covered.map(PrivateExamples::trainingRows).orElse(data.train().size()),
            covered.map(PrivateExamples::testRows).orElse(data.test().size()));
    member.consent().checkBalancing(offer, data.train());
    if (isNews(SiteLog.Event.ACCEPTED, offer) || change.isPresent()) {
      if (!offer.onlyEvaluates()) {
        budget.ifPresent(guard -> guard.warnOf(covered.orElseThrow()));
      }
      Optional<String> unit = member.consent().privacyUnit();
      String groups =
          unit.isEmpty() || offer.onlyEvaluates()
              ? ""
              : "; training groups by %s: %s"
                  .formatted(unit.get(), covered.orElseThrow().units().count());
      String examples =
          "%s (%s%s test examples%s)"
              .formatted(
                  source, offer.onlyEvaluates() ? "" : train + " training and ", test, groups);
      member.log().event(SiteLog.Event.ACCEPTED, "task " + offer.id() + " on " + examples);
      member
          .notices()
          .accept(
              TaskText.of(offer, unit, examples)
                  + member.consent().price(offer)
                  + member
                      .policy()
                      .attack()
                      .map(spec -> "drill: this site attacks with " + spec + "\n")
                      .orElse(""));
    }
    Custody custody =
        budget
            .map(guard -> guard.custody(offer, covered.orElseThrow().units()))
            .orElse(Custody.secret(used -> {}));
    return new AcceptedTask(member, offer, source, experiment, custody, test > 0);
  }

  /** The run is complete, so the same task would be a new one. */
  void forget() throws IOException {
    if (told.containsKey(SiteLog.Event.TASK)) {
      member.approvals().remove(told.get(SiteLog.Event.TASK));
    }
    told.clear();
  }
}
