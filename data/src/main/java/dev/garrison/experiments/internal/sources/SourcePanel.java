package dev.garrison.experiments.internal.sources;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.io.ByteArrayDataInput;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.internal.Internal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Holds the statistics of some sources whose rows fit in one process. The panels of a larger table
 * are measured apart and then joined, so that each source is compared with all others.
 *
 * @param distrusted the sources from which the predictions were not learnt
 * @param columns the names that belong to {@link SourceStatistics#magnitudes}
 * @param classes empty for a regression
 */
@Internal
public record SourcePanel(
    List<SourceStatistics> sources, BitSet distrusted, List<String> columns, List<String> classes) {
  /** Returns a finding for each source, in their order. */
  public List<SourceFinding> findings() {
    return new SourceJudge(sources, source -> !distrusted.get(source), columns, classes).findings();
  }

  /** Encodes the panel for {@link #join} in another process of the same build. */
  public byte[] toBytes() {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    for (List<String> names : List.of(columns, classes)) {
      out.writeInt(names.size());
      names.forEach(name -> writeString(out, name));
    }
    out.writeInt(sources.size());
    for (int k = 0; k < sources.size(); k++) {
      SourceStatistics source = sources.get(k);
      out.writeBoolean(distrusted.get(k));
      writeString(out, source.name());
      out.writeLong(source.rejectedRows());
      writeLabels(out, source.labels());
      out.writeInt(source.magnitudes().size());
      for (Magnitude magnitude : source.magnitudes()) {
        out.writeLong(magnitude.count());
        out.writeDouble(magnitude.mean());
        out.writeDouble(magnitude.deviation());
      }
    }
    return out.toByteArray();
  }

  /**
   * Joins encoded panels that have one schema. The result is in the order of the sources' names.
   */
  public static SourcePanel join(List<byte[]> panels) {
    List<String> columns = List.of();
    List<String> classes = List.of();
    List<SourceStatistics> sources = new ArrayList<>();
    Set<String> distrustedNames = new HashSet<>();
    for (byte[] panel : panels) {
      ByteArrayDataInput in = ByteStreams.newDataInput(panel);
      columns = readList(in, () -> readString(in));
      classes = readList(in, () -> readString(in));
      for (int left = in.readInt(); left > 0; left--) {
        boolean isDistrusted = in.readBoolean();
        String name = readString(in);
        sources.add(
            new SourceStatistics(
                name,
                in.readLong(),
                readLabels(in),
                readList(
                    in, () -> new Magnitude(in.readLong(), in.readDouble(), in.readDouble()))));
        if (isDistrusted) {
          distrustedNames.add(name);
        }
      }
    }
    sources.sort(Comparator.comparing(SourceStatistics::name));
    BitSet distrusted = new BitSet();
    for (int k = 0; k < sources.size(); k++) {
      distrusted.set(k, distrustedNames.contains(sources.get(k).name()));
    }
    return new SourcePanel(sources, distrusted, columns, classes);
  }

  private static void writeLabels(ByteArrayDataOutput out, LabelStatistics labels) {
    out.writeLong(labels.rows());
    out.writeLong(labels.modeRows());
    out.writeDouble(labels.labelVariance());
    out.writeDouble(labels.predictionVariance());
    out.writeDouble(labels.covariance());
    out.writeDouble(labels.offset());
    out.writeInt(labels.meanPrediction().length());
    labels.meanPrediction().forEach(out::writeDouble);
    out.writeInt(labels.confusion().entrySet().size());
    labels
        .confusion()
        .forEachEntry(
            (pair, count) -> {
              out.writeInt(pair.label());
              out.writeInt(pair.predicted());
              out.writeInt(count);
            });
  }

  private static LabelStatistics readLabels(ByteArrayDataInput in) {
    return new LabelStatistics(
        in.readLong(),
        in.readLong(),
        in.readDouble(),
        in.readDouble(),
        in.readDouble(),
        in.readDouble(),
        ImmutableDoubleArray.copyOf(readList(in, in::readDouble)),
        readConfusion(in));
  }

  private static ImmutableMultiset<LabelStatistics.Pair> readConfusion(ByteArrayDataInput in) {
    ImmutableMultiset.Builder<LabelStatistics.Pair> confusion = ImmutableMultiset.builder();
    for (int left = in.readInt(); left > 0; left--) {
      confusion.addCopies(new LabelStatistics.Pair(in.readInt(), in.readInt()), in.readInt());
    }
    return confusion.build();
  }

  private static void writeString(ByteArrayDataOutput out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static String readString(ByteArrayDataInput in) {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static <T> List<T> readList(ByteArrayDataInput in, Supplier<T> item) {
    return IntStream.range(0, in.readInt()).mapToObj(k -> item.get()).toList();
  }
}
