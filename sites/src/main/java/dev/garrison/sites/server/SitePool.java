package dev.garrison.sites.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.cluster.pools.TensorSites;
import dev.garrison.cluster.remote.DataOffer;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.DataShape;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Member;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.federation.SiteLoss;
import dev.garrison.sites.federation.SiteMethods;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SitesFile;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Workers that are sites: a {@link RemotePool} whose connections come in through an open port. */
public final class SitePool implements SeatedPool, TensorSites, RestoringPool {
  /**
   * How a run waits for its sites; see {@link RemotePool} for the other components.
   *
   * @param atFirst sites without which the run does not begin, at least {@code needed}
   */
  public record Patience(
      StepTimeout timeout,
      int needed,
      int atFirst,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait,
      Optional<ArrivalWindow> window) {
    /** The limit of each step; empty if it is adaptive. */
    Optional<Duration> fixedLimit() {
      return timeout instanceof FixedTimeout fixed ? Optional.of(fixed.length()) : Optional.empty();
    }
  }

  private final Federation federation;
  private final Patience patience;
  private final int count;
  private volatile long modelBytes;
  private final long taskBytes;
  private final MissedSteps missed;
  private final Seats seats;
  private final SiteLog log = new SiteLog();
  private final Handshake handshake;
  private final SiteRegistry registry;
  private final SiteBudgets budgets;
  private final SiteArrivals arrivals;
  private final SiteEvaluations evaluations;
  private final RemotePool pool;
  private Optional<OpenPort> port = Optional.empty();
  private IntConsumer vacated = seat -> {};
  private Consumer<int[]> answered = some -> {};
  private Runnable report = () -> {};
  private Consumer<Optional<String>> pace = line -> {};
  private volatile boolean awaitsAll;
  private Map<Member, String> deliveries = Map.of();
  private volatile boolean begun;
  private volatile boolean spent;
  private volatile Optional<StepRequest> current = Optional.empty();

  /** Prepares the seats. Sites can come after {@link #listen}. */
  public SitePool(
      Federation federation, RunSetup run, Federated experiment, OneDnn oneDnn, Patience patience)
      throws IOException {
    this(federation, run, RunUpdates.of(run), experiment, oneDnn, patience);
  }

  /** The same with any stages in the sites' updates. */
  public SitePool(
      Federation federation,
      RunSetup run,
      UpdateSpec update,
      Federated experiment,
      OneDnn oneDnn,
      Patience patience)
      throws IOException {
    this.federation = federation;
    this.patience = patience;
    count = run.workers().count();
    seats = new Seats(count);
    missed = new MissedSteps(count);
    modelBytes = Float.BYTES * ((long) run.dimension() + run.stateSize());
    TaskOffer offer = TaskOffer.of(run, update, experiment, oneDnn);
    taskBytes =
        offer.task().getSerializedSize()
            + (long) offer.files().size()
            + (offer.task().getHeldTensorsCount() > 0 ? SiteMethods.WINDOW : 0);
    List<SeatRoute> routes =
        IntStream.range(0, count)
            .mapToObj(seat -> new SeatRoute(seat, seats, offer.task().getTensorsCount() > 0))
            .toList();
    handshake = new Handshake(federation, offer, seats, routes, log);
    registry = new SiteRegistry(federation, seats, handshake, log);
    budgets = new SiteBudgets(patience, seats, handshake.spent());
    arrivals = new SiteArrivals(patience, count, seats, registry, budgets);
    pool =
        new RemotePool(
            ImmutableList.<Route>copyOf(routes),
            run,
            update,
            patience.timeout(),
            patience.needed(),
            0,
            Optional.empty(),
            () ->
                patience.stopAsked().getAsBoolean() || current.filter(budgets::prevent).isPresent(),
            patience.longestWait(),
            patience.window(),
            oneDnn,
            false,
            0,
            DataOffer.none());
    pool.awaitAsOwners(line -> pace.accept(line));
    patience.fixedLimit().ifPresent(pool::limitStatePause);
    evaluations = new SiteEvaluations(patience, registry, log, pool);
  }

  /**
   * Says what sites are told of the run's length, before {@link #listen}.
   *
   * @param steps in all, also those made before a resume; empty if the run has no end
   */
  public void plan(OptionalLong steps, int localSteps) {
    handshake.extend(task -> task.clearPlannedSteps().setLocalSteps(localSteps));
    steps.ifPresent(all -> handshake.extend(task -> task.setPlannedSteps(all)));
  }

  /** Adds the operator's values for the sites' own code to the task, before {@link #listen}. */
  public void offerSettings(Map<String, String> settings) {
    handshake.replace(handshake.offer().with(settings));
  }

  /** Asks the sites that can to validate on a share of their examples, before {@link #listen}. */
  public void offerValidation(double share, ValidationDraw draw) {
    handshake.extend(task -> task.addFeatures(SiteFeatures.VALIDATION).setValidationShare(share));
    if (draw == ValidationDraw.BY_CLASS) {
      handshake.extend(task -> task.addFeatures(SiteFeatures.VALIDATION_BY_CLASS));
    }
  }

  /** Asks the sites that can for their AUC and balanced accuracy, before {@link #listen}. */
  public void offerMetrics() {
    handshake.extend(task -> task.addFeatures(SiteFeatures.METRICS));
  }

  /** Asks the sites to fit the model's output bias to their own examples. */
  public void offerOwnBias() {
    handshake.extend(task -> task.addFeatures(SiteFeatures.OWN_BIAS));
  }

  /** Demands the class counts of each site that takes a seat, before {@link #listen}. */
  public void requireClassCounts() {
    handshake.extend(task -> task.addFeatures(SiteFeatures.CLASS_COUNTS));
  }

  /**
   * Returns the unchecked class counts that each seat's holder claims, in the order of the seats.
   * They are empty for a holder that has not returned since a resume. Do not modify the arrays.
   */
  public List<Optional<int[]>> classCounts() {
    return seats.classCounts();
  }

  /** The validation losses that sites claim, within the time limits of {@link #namedScores}. */
  public List<SiteLoss> validationLosses(long step, Parameters model) {
    return evaluations.validate(step, model, modelBytes);
  }

  /** See {@link RemotePool#skipDeclinedSteps}. */
  public void skipDeclinedSteps() {
    pool.skipDeclinedSteps();
  }

  /** Has a new run begin only with all invited sites that a seat is left for. */
  public void awaitAllInvited() {
    awaitsAll = true;
  }

  /** Has a listener told after each synchronous step which sites set the pace, if any do. */
  public void paceTo(Consumer<Optional<String>> listener) {
    pace = listener;
  }

  /** Returns who has taken part so far, and who was invited. */
  public SitesFile roster() {
    return seats.contents();
  }

  /** Returns the names of the sites that say that their privacy budget is spent. */
  public List<String> spentNames() {
    return budgets.spentNames();
  }

  /** Sets the number f of sites that may lie, before {@link #listen}. */
  public void tolerate(int f) {
    budgets.tolerate(f);
  }

  /**
   * Opens the port, after any {@link #restore}.
   *
   * @param step steps made so far
   * @return the port's number
   */
  public int listen(InetSocketAddress address, long step) throws IOException {
    seats.at(step);
    registry.open();
    // Momentum, a codec's remainder, an evaluation and a step may follow each other
    port =
        Optional.of(
            new OpenPort(
                address, count, taskBytes + 4 * modelBytes, federation, registry, pool.clock()));
    return port.get().number();
  }

  /** Hands over the warnings with which sites join, from any thread. */
  public void remarksTo(Consumer<String> listener) {
    log.remarksTo(listener);
  }

  /**
   * Hands over the text of {@code sites.json} now, every second, and after {@link #namedScores}.
   */
  public void reportTo(Consumer<String> writer) {
    report = () -> writer.accept(seats.text());
    registry.thread().await(report);
    registry.thread().every(Duration.ofSeconds(1), report);
  }

  /** Does not wait for seats to which nobody is invited. */
  @Override
  public void awaitReady(Duration forTheRest) {
    arrivals.awaitFirst(forTheRest, awaitsAll);
    begun = true;
  }

  /** Whom the run has, and whom it waits for. Any thread. */
  public Attendance attendance() {
    Map<Integer, String> present = seats.presentNames();
    Optional<StepRequest> request = current;
    Map<Integer, String> owing =
        Maps.filterKeys(
            present,
            seat -> request.isPresent() && request.get().includes(seat) && !pool.hasProposed(seat));
    return new Attendance(
        seats.step(),
        begun ? patience.needed() : arrivals.neededAtFirst(awaitsAll),
        List.copyOf(present.values()),
        seats.absent(),
        List.copyOf(owing.values()));
  }

  /** One line on some sites, by name, such as why they have not joined or have left. Any thread. */
  public Map<String, String> notes() {
    return seats.notes();
  }

  @Override
  public StepResults step(StepRequest request) {
    seats.at(request.step());
    registry.refresh();
    for (int seat : seats.vacated()) {
      pool.forget(seat);
      missed.forget(seat);
      vacated.accept(seat);
      seats.cleared(seat);
    }
    current = Optional.of(request);
    StepResults results = pool.step(request);
    current = Optional.empty();
    spent = results.answers().isEmpty() && request.step() > 0 && budgets.leaveTooFew();
    if (spent) {
      return results;
    }
    // A row of such a seat may be either holder's, so the seat is forgotten before it and after it
    seats.vacated().forEach(vacated::accept);
    seats.at(request.step() + 1);
    answered.accept(results.answers().stream().mapToInt(WorkerResult::worker).toArray());
    if (patience.window().isEmpty()) {
      missed.noteStep(request, results, seats, registry);
    }
    return results;
  }

  @Override
  public boolean isSpent() {
    return spent;
  }

  /** Says why a run that {@linkplain #isSpent is spent} ends early. */
  public String whySpent() {
    return budgets.whySpent();
  }

  /** What the sites say that their budgets protect; empty if that is a row at all of them. */
  public Optional<String> privacyUnits() {
    return budgets.units();
  }

  @Override
  public Map<Integer, List<String>> changedFrozen() {
    return FrozenChanges.bySeat(registry, handshake.offer().task());
  }

  @Override
  public void replaceModel(Model model, DataShape shape, long step) {
    TaskOffer next = handshake.offer().on(model, shape);
    int stateSize = next.task().getStateSize();
    int connected = registry.joined().size();
    // Sites get the state that was collected last when they return
    pool.state();
    seats.at(step);
    modelBytes = Float.BYTES * (next.task().getDimension() + stateSize);
    registry.replaceTask(next, () -> pool.expectAverages(stateSize));
    arrivals.awaitReturn(connected);
  }

  /**
   * Asks for scores before the next step begins, so that the model travels once for both. The
   * training loop calls it, and {@link #namedScores} of the same model follows.
   */
  public void requestScores(long step, Parameters model) {
    evaluations.request(step, model);
  }

  /**
   * What the connected sites claim about a model, on their own test examples. Each gets the {@link
   * AnswerLimit}, and the time to download the model. One thread at a time, beside the training
   * loop.
   */
  public List<SiteScores> namedScores(long step, Parameters model) {
    List<SiteScores> scores = evaluations.await(step, model, modelBytes);
    registry.thread().await(report);
    return scores;
  }

  /** Sends the run's result to the sites, and waits until they have it or their time is up. */
  public void deliver(long step, Parameters model) {
    handshake.spent().awaitReturns(patience.stopAsked());
    deliveries =
        new FinalDelivery(step, model, modelBytes).run(registry, new AnswerLimit(patience));
    FinalDelivery.report(deliveries, seats);
    registry.thread().await(report);
  }

  /**
   * Sends a complete run's result to the named sites, in place of any training.
   *
   * @param listen calls {@link #listen}
   * @throws IOException unless all of them confirm it
   */
  public void deliverLate(Set<String> names, Runnable listen, long step, Parameters model)
      throws IOException {
    handshake.deliverOnlyTo(names);
    listen.run();
    new LateDelivery(registry, handshake, patience, names).run(step, model);
  }

  /** Tells the sites that the run is complete. After {@link #close} alone, they keep dialling. */
  public void complete() {
    registry.endAll(Status.OK, this::closingRemark);
  }

  private Optional<String> closingRemark(SiteSession site) {
    String problem = deliveries.getOrDefault(site.member, "");
    if (!problem.isEmpty()) {
      return Optional.of("this site " + problem);
    } else if (spent) {
      return Optional.of("the run ended early, since too few sites have privacy budget left");
    }
    return site.seat.isPresent() ? missed.remark(site.seat.getAsInt()) : Optional.empty();
  }

  /** Tells the sites that the run is over and has failed, so that they end with an error. */
  public void fail(String why) {
    registry.endAll(Status.FAILED_PRECONDITION.withDescription("the run is over, but " + why));
  }

  @Override
  public void whenVacated(IntConsumer listener) {
    vacated = listener;
  }

  @Override
  public void whenAnswered(Consumer<int[]> listener) {
    answered = listener;
  }

  @Override
  public long[] claims() {
    return seats.claims();
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public String place(int worker) {
    return seats.describe(worker);
  }

  @Override
  public ImmutableSet<String> kernelFallbacks() {
    return handshake.fallenBack();
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return pool.counts();
  }

  @Override
  public long staleness(int worker) {
    return pool.staleness(worker);
  }

  @Override
  public TrafficCounts traffic() {
    return pool.traffic().plus(registry.traffic().counts());
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> all = new HashMap<>(pool.state());
    all.putAll(seats.state());
    return all;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    pool.restore(seats.restore(state));
  }

  @Override
  public void declareAttacks(int worker, List<Class<?>> attacks, long keptVectors) {
    pool.declareAttacks(worker, attacks, keptVectors);
  }

  /** Does nothing: sites' links differ widely, so a checkpoint waits for each upload that moves. */
  @Override
  public void declareByzantine(int workers) {}

  @Override
  public void expectLastState() {
    pool.expectLastState();
  }

  @Override
  public Set<Integer> takeResets() {
    return pool.takeResets();
  }

  @Override
  public Set<Integer> outdatedWorkers() {
    return pool.outdatedWorkers();
  }

  @Override
  public void close() {
    try (pool) {
      registry.thread().await(report);
      registry.endAll(Status.UNAVAILABLE.withDescription("it stopped before the run was complete"));
      port.ifPresent(OpenPort::close);
    } finally {
      evaluations.close();
      registry.thread().close();
    }
  }
}
