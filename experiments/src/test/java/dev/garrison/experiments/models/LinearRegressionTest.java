package dev.garrison.experiments.models;

import static dev.garrison.experiments.models.Oracle.dense;

class LinearRegressionTest extends ModelContract {
  LinearRegressionTest() {
    super(LinearRegression::new, REGRESSION, 21);
  }

  @Override
  Oracle.Net net() {
    return (x, w) -> dense(x, w[0], w[1]);
  }

  @Override
  void checkStart(String name, float[] values, int fanIn) {
    checkFanInUniform(name, values, fanIn);
  }
}
