package dev.garrison.experiments;

/** Gradients of a loss whose logits are shifted. One thread at a time. */
interface OffsetGradients extends Gradients {
  /** Sets what is added to each class's logit from now on. */
  void setOffsets(float[] offsets);

  @Override
  default float gradient(Parameters parameters, BatchGradient wanted) {
    if (wanted.offsets().length > 0) {
      setOffsets(wanted.offsets());
    }
    return Gradients.super.gradient(parameters, wanted);
  }
}
