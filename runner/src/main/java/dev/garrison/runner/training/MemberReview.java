package dev.garrison.runner.training;

import dev.garrison.experiments.ShardedDataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.diagnostics.MemberTally;
import dev.garrison.runner.diagnostics.MemberTally.Attendance;
import dev.garrison.runner.diagnostics.MemberTally.Worst;
import dev.garrison.runner.diagnostics.WorstMember;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.runner.trainers.parts.MeasuringTrainer;
import dev.garrison.runner.transport.sites.SiteTransport;
import dev.garrison.sites.federation.SitesFile;
import dev.garrison.sites.federation.Tenure;
import java.util.List;
import java.util.Optional;

/** Says at a run's end whose data the model came from. Not thread-safe. */
final class MemberReview {
  private final PreparedRun run;
  private final RunConfig config;
  private final RunRecorder records;
  private final List<WorkerTotals> seats;
  private final long steps;

  private MemberReview(PreparedRun run, RunRecorder records) {
    this.run = run;
    this.config = run.config;
    this.records = records;
    this.seats = records.workers();
    this.steps = run.trainer.step();
  }

  /** Adds the run's notes on its members. Returns nothing if it has no members, or no steps. */
  static Optional<Members> conclude(PreparedRun run, RunRecorder records) {
    if (!run.config.hasRemoteOwners() || run.trainer.step() == 0) {
      return Optional.empty();
    }
    MemberReview review = new MemberReview(run, records);
    return Optional.of(
        run.parts.transport() instanceof SiteTransport sites
            ? review.ofSites(sites)
            : review.ofShards());
  }

  private Members ofSites(SiteTransport transport) {
    SitesFile roster = transport.roster();
    List<String> spent = transport.spentNames();
    MemberTally tally = new MemberTally("site");
    for (Tenure site : roster.sites()) {
      boolean isRevoked = site.until().isPresent();
      Attendance attendance = attendance(site.seat(), site.from(), site.until().orElse(steps));
      if (!isRevoked || attendance.counts()) {
        boolean mayLeave = isRevoked || spent.contains(site.name()) || attacks(site.seat());
        tally.add(site.name(), site.examples(), attendance, mayLeave);
      }
    }
    roster.awaited().forEach(name -> tally.add(name, 0, Attendance.NONE, true));
    tally
        .leftOut()
        .map(clause -> clause + ", so the model may fail on such data")
        .ifPresent(run.parts.notes()::warnUntilResume);
    return note(tally, WorstMember.ofSites(roster.statuses(), run.further.step()));
  }

  private Members ofShards() {
    MemberTally tally = new MemberTally("worker");
    run.trainer
        .assignments()
        .byWorker()
        .forEach((worker, own) ->
            tally.add(
                worker.toString(),
                ShardedDataset.examples(run.parts.experiment().train(), own.shard()),
                attendance(worker, 0, steps),
                attacks(worker)));
    return note(
        tally,
        run.trainer instanceof MeasuringTrainer server
            ? WorstMember.ofWorkers(server.recentLosses())
            : Optional.empty());
  }

  /** Whether the run itself has the worker attack, which may keep it silent. */
  private boolean attacks(int worker) {
    return config.population().faulty().contains(worker);
  }

  private Attendance attendance(int seat, long from, long until) {
    // A resume may have fewer seats than a former site had
    if (seat >= seats.size() || until <= from) {
      return Attendance.NONE;
    }
    return Attendance.of(
        seats.get(seat),
        steps,
        until - from,
        records.missedBetween(seat, from, until),
        config.arrivals().isEmpty());
  }

  private Members note(MemberTally tally, Optional<Worst> worst) {
    run.parts.notes().put(Members.KEY, tally.text(worst));
    return tally.members(worst);
  }
}
