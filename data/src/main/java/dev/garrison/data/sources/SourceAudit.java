package dev.garrison.data.sources;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.garrison.data.statistics.Indices;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges the sources of training rows in memory. It alternates between predicting each source's
 * labels from the trusted others, and choosing whom to trust, and then checks each suspicion.
 * Immutable.
 *
 * @param findings one for each source, by its number
 * @param misleading the sources that only differ, but in a way that would mislead a pooled fit
 */
public record SourceAudit(List<SourceFinding> findings, Set<Integer> misleading) {
  /** In the first fit, every source with this many rows has the same weight. */
  private static final int EQUAL_WEIGHT = 30;

  private static final int MAX_ROUNDS = 3;

  /** The packing, the short form and the report all ask about the same rows. */
  private static final LoadingCache<Dataset, SourceAudit> CACHE =
      CacheBuilder.newBuilder().weakKeys().build(CacheLoader.from(SourceAudit::compute));

  private static SourceAudit compute(Dataset train) {
    return PackedSources.of(train)
        .map(packed -> new SourceAudit(packed.findings(), Set.of()))
        .orElseGet(() -> measure(train));
  }

  private static SourceAudit measure(Dataset data) {
    int[][] rows = data.rowSources().orElseThrow().rows();
    NumericColumns numbers = new NumericColumns(data, rows);
    ReferenceModel model = new ReferenceModel(data, rows, Map.of());
    BitSet distrusted = numbers.inOtherUnits();
    distrusted.or(
        contrary(model.predict(source -> !distrusted.get(source), EQUAL_WEIGHT), distrusted));
    double maxWeight = Math.max(EQUAL_WEIGHT, 2 * typicalSize(rows));
    for (int round = 1; ; round++) {
      BitSet leftOut = (BitSet) distrusted.clone();
      IntPredicate trusted = source -> !leftOut.get(source);
      SourceJudge judge =
          new SourceJudge(data, model.predict(trusted, maxWeight), numbers, trusted);
      List<SourceFinding> latest = judge.findings(judge::screen, source -> false);
      double typical = Medians.of(latest.stream().mapToDouble(SourceFinding::agreement));
      boolean changed = false;
      for (int source = 0; source < rows.length; source++) {
        SourceFinding found = latest.get(source);
        boolean misleads =
            found.isFaulty()
                || (rows.length > 3
                    && found.diagnosis() == Diagnosis.DIFFERS
                    && found.agreement() < typical);
        changed |= distrusted.get(source) != misleads;
        distrusted.set(source, misleads);
      }
      if (!changed || round == MAX_ROUNDS) {
        SourceChecks checks = new SourceChecks(data, rows, numbers, model, judge, trusted);
        List<SourceFinding> checked =
            judge.findings(checks::about, source -> latest.get(source).isFaulty());
        return new SourceAudit(List.copyOf(checked), misleading(checked, judge));
      }
    }
  }

  /** Returns none if they and the suspects together are no minority. */
  private static Set<Integer> misleading(List<SourceFinding> findings, SourceJudge judge) {
    Set<Integer> sources = new HashSet<>();
    for (int source = 0; source < findings.size(); source++) {
      SourceFinding found = findings.get(source);
      if (found.diagnosis() == Diagnosis.DIFFERS && judge.hasOtherLabelsForUsualInputs(source)) {
        sources.add(source);
      }
    }
    long suspects = findings.stream().filter(SourceFinding::isFaulty).count();
    return 2 * (suspects + sources.size()) < findings.size() ? Set.copyOf(sources) : Set.of();
  }

  /**
   * Returns the median size of the sources that can be judged, or of all if one of those could set
   * it.
   */
  private static double typicalSize(int[][] rows) {
    double[] all = Stream.of(rows).mapToDouble(own -> own.length).toArray();
    double[] large = DoubleStream.of(all).filter(size -> size >= AgreementCheck.MIN_ROWS).toArray();
    return Medians.of(DoubleStream.of(large.length < AgreementCheck.MIN_VOTERS ? all : large));
  }

  /** Returns whether training rows have sources, be they in memory or in shards. */
  public static boolean appliesTo(Dataset train) {
    return train.rowSources().isPresent() || PackedSources.of(train).isPresent();
  }

  /** Returns the audit of training rows that have sources. A subset gets that of the whole. */
  public static SourceAudit of(Dataset train) {
    return CACHE.getUnchecked(train.rowSources().flatMap(RowSources::origin).orElse(train));
  }

  /**
   * Returns the minority that follows a first fit least. It goes by covariance, because where bad
   * and good sources cancel out, the correlation with what is left can have any value.
   */
  private static BitSet contrary(List<LabelStatistics> labels, BitSet known) {
    IntToDoubleFunction covariance = source -> labels.get(source).covariance();
    IntPredicate judged =
        source -> !known.get(source) && labels.get(source).rows() >= AgreementCheck.MIN_ROWS;
    int[] ranked = Indices.sorted(IntStream.range(0, labels.size()).filter(judged), covariance);
    double typical = Medians.of(IntStream.of(ranked).mapToDouble(covariance));
    BitSet contrary = new BitSet();
    for (int k = 0; k < (ranked.length - 1) / 2; k++) {
      contrary.set(ranked[k], covariance.applyAsDouble(ranked[k]) < typical / 2);
    }
    return contrary;
  }

  /** Returns whether the source with this number looks faulty. */
  public boolean isSuspect(int source) {
    return findings.get(source).isFaulty();
  }

  /**
   * Returns whether the source with this number goes into the worker of the screening's suspects.
   */
  public boolean isSetApart(int source) {
    return findings.get(source).setApart();
  }

  /** Selects the sources of the suspects' worker, by the checked findings or by the screening. */
  public IntPredicate sharingAWorker(boolean checked) {
    return checked ? this::isSuspect : this::isSetApart;
  }

  /** Returns the names of the sources that look faulty. */
  public List<String> suspects() {
    return findings.stream().filter(SourceFinding::isFaulty).map(SourceFinding::name).toList();
  }

  /**
   * Returns the positions of the rows that no suspect supplied, in the training or the test set.
   */
  public int[] unsuspected(Dataset rows) {
    Set<String> suspects = Set.copyOf(suspects());
    Optional<RowSources> sources = rows.rowSources();
    return IntStream.range(0, rows.size())
        .filter(row ->
            sources.isEmpty()
                || !suspects.contains(sources.get().names().get(sources.get().sourceOf(row))))
        .toArray();
  }
}
