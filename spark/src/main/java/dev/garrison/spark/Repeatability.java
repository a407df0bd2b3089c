package dev.garrison.spark;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.ScalaUDF;
import org.apache.spark.sql.catalyst.expressions.SubqueryExpression;
import org.apache.spark.sql.catalyst.expressions.WindowFunction;
import org.apache.spark.sql.catalyst.expressions.aggregate.AggregateFunction;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.trees.TreePattern;
import org.apache.spark.sql.types.DataTypes;
import scala.runtime.BoxedUnit;

/** Finds the parts of a query whose rows depend on chance, the clock, or how Spark splits it. */
final class Repeatability {
  /** All other aggregates and windows may depend on the order of their rows. */
  private static final Set<String> ORDERLESS =
      Set.of("Count", "CountIf", "Min", "Max", "BoolAnd", "BoolOr", "Rank", "DenseRank");

  /** These do only if they add floats. */
  private static final Set<String> SUMS = Set.of("Sum", "Average");

  /** Operators that choose among rows. */
  private static final Set<String> CHOOSING =
      Set.of("GlobalLimit", "Offset", "Tail", "Sample", "Deduplicate");

  private final Set<String> found = new TreeSet<>();

  private Repeatability() {}

  /** Their names; empty if there is none. */
  static Optional<String> doubts(Dataset<?> table) {
    Repeatability search = new Repeatability();
    search.visit(table.queryExecution().analyzed());
    return Optional.of(String.join(", ", search.found)).filter(names -> !names.isEmpty());
  }

  // Methods that return Scala's sequences differ between its versions, so this takes callbacks
  private void visit(LogicalPlan plan) {
    plan.foreach(node -> {
      if (CHOOSING.contains(node.nodeName())) {
        found.add(node.nodeName().replace("Global", ""));
      }
      node.mapExpressions(whole -> {
        whole.foreach(this::visit);
        return whole;
      });
      return BoxedUnit.UNIT;
    });
  }

  private BoxedUnit visit(Expression part) {
    String kind = part.nodeName();
    if (part instanceof SubqueryExpression subquery) {
      visit(subquery.plan());
    } else if (part instanceof AggregateFunction || part instanceof WindowFunction) {
      if (!ORDERLESS.contains(kind) && (!SUMS.contains(kind) || hasFloats(part))) {
        found.add(part.prettyName());
      }
    } else if (isCause(part)
        && !isAssembler(part)
        && !part.exists(inner -> inner != part && isCause(inner))) {
      found.add(part.prettyName());
    }
    return BoxedUnit.UNIT;
  }

  /** True also for all that contains such a part. */
  private static boolean isCause(Expression part) {
    return !part.deterministic() || part.containsPattern(TreePattern.CURRENT_LIKE());
  }

  /** Spark's VectorAssembler calls itself nondeterministic, only to stay behind its filter. */
  private static boolean isAssembler(Expression part) {
    return part instanceof ScalaUDF udf
        && udf.function().getClass().getName().startsWith("org.apache.spark.ml.feature.");
  }

  private static boolean hasFloats(Expression sum) {
    return sum.exists(part ->
        part != sum
            && (part.dataType().equals(DataTypes.DoubleType)
                || part.dataType().equals(DataTypes.FloatType)));
  }
}
