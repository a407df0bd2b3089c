package dev.garrison.runner.optimizers;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.Arrays;
import java.util.Map;

/** The updates of gradient descent as formulas, for a device that runs no TensorFlow graph. */
final class FormulaUpdate implements DeviceVariables.RowUpdate {
  private static final Term RATE = Term.number(0);
  private static final Term GRADIENT = Term.row(0);
  private static final Term PARAMETERS = Term.row(1);

  /** The velocity of a momentum, or else each parameter's weight decay. */
  private static final Term THIRD = Term.row(2);

  private final DeviceSpace<?> space;
  private final Formula formula;

  /** One row if the parameters differ in their decay, and otherwise none. */
  private final Row[] decays;

  FormulaUpdate(Optimizer optimizer, int dimension, DeviceSpace<?> space) {
    this.space = space;
    if (optimizer instanceof Sgdw sgdw && sgdw.undecayed().orElse(0) > 0) {
      float[] values = new float[dimension];
      Arrays.fill(values, 0, Math.max(0, dimension - sgdw.undecayed().getAsInt()), sgdw.decay());
      decays = new Row[] {space.takeLasting(dimension)};
      Row.of(values).copyTo(decays[0]);
      formula = Formula.of(descend(GRADIENT.plus(THIRD.times(PARAMETERS))));
    } else {
      decays = new Row[0];
      formula =
          switch (optimizer) {
            case Momentum momentum -> withVelocity(momentum);
            case Sgdw sgdw -> Formula.of(descend(decayed(sgdw.decay())));
            default -> Formula.of(descend(GRADIENT));
          };
    }
  }

  static boolean serves(Optimizer optimizer) {
    return switch (optimizer) {
      case Sgd _, Sgdw _, Distsgd _, Momentum _ -> true;
      default -> false;
    };
  }

  private static Formula withVelocity(Momentum optimizer) {
    Term share = Term.constant(optimizer.momentum());
    Term gradient = decayed(optimizer.decay());
    Term velocity = THIRD.times(share).plus(gradient);
    Term direction = optimizer.nesterov() ? gradient.plus(velocity.times(share)) : velocity;
    return Formula.of(descend(direction), velocity);
  }

  private static Term decayed(float decay) {
    return decay == 0 ? GRADIENT : GRADIENT.plus(PARAMETERS.times(Term.constant(decay)));
  }

  private static Term descend(Term direction) {
    return PARAMETERS.minus(direction.times(RATE));
  }

  @Override
  public void apply(Row[] vectors, Row aggregated, float rate, Map<String, Float> scalars) {
    Row[] read = ObjectArrays.concat(ObjectArrays.concat(aggregated, vectors), decays, Row.class);
    space.evaluate(formula, new double[] {rate}, read, vectors);
  }

  @Override
  public void close() {
    Arrays.stream(decays).forEach(space::give);
  }
}
