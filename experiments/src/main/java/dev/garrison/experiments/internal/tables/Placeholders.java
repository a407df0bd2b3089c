package dev.garrison.experiments.internal.tables;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Warns of a number like -999 that probably stands for a missing value. */
final class Placeholders {
  /** Among fewer different values, a negative one may be a code like the others. */
  private static final int MANY = 20;

  private static final int FEW = 3;
  private static final Pattern NINES = Pattern.compile("-?9{2,}");

  private Placeholders() {}

  /** Looks at the least and the greatest value of each column of numbers. */
  static void check(Fields fields, List<double[]> rows, Notes notes) {
    double[] values = new double[rows.size()];
    for (int k = 0; k < fields.all().size(); k++) {
      Field field = fields.all().get(k);
      if (field.kind() == Kind.NUMBER) {
        int column = k;
        Arrays.setAll(values, row -> rows.get(row)[column]);
        DoubleSummaryStatistics all =
            DoubleStream.of(values).filter(Double::isFinite).summaryStatistics();
        check(field, values, all.getMin(), notes);
        check(field, values, all.getMax(), notes);
      }
    }
  }

  /** Zero is never named, since it is the commonest real value of counts and amounts. */
  private static void check(Field field, double[] values, double extreme, Notes notes) {
    if (extreme == 0) {
      return;
    }
    DoubleSummaryStatistics others = new DoubleSummaryStatistics();
    Set<Double> different = new HashSet<>();
    int count = 0;
    for (double value : values) {
      if (value == extreme) {
        count++;
      } else if (!Double.isNaN(value)) {
        others.accept(value);
        if (different.size() < MANY) {
          different.add(value);
        }
      }
    }
    double gap = Math.max(others.getMin() - extreme, extreme - others.getMax());
    boolean apart = different.size() > 1 && gap > others.getMax() - others.getMin();
    boolean loneNegative = extreme <= -1 && others.getMin() >= 0 && different.size() == MANY;
    boolean recurs = different.size() > FEW && count >= Math.max(FEW, values.length / 100);
    if ((apart || loneNegative)
        && (recurs || NINES.matcher(Long.toString((long) extreme)).matches())) {
      notes.warn(
          "%s: %s fills %d of %d rows, and the others lie from %s to %s; if it stands for a missing value, say missing-values:%s and missing:mean"
              .formatted(
                  field,
                  Notes.number(extreme),
                  count,
                  values.length,
                  Notes.number(others.getMin()),
                  Notes.number(others.getMax()),
                  Notes.number(extreme)));
    }
  }
}
