package dev.garrison.experiments;

/**
 * One linear layer whose cross-entropy gradients the JVM computes. For so small a model a call into
 * TensorFlow costs more than the arithmetic; with a hidden layer TensorFlow is faster. TensorFlow
 * still evaluates and exports it.
 *
 * <p>The {@link #weights} are a kernel [classes, features] and a bias [classes].
 */
public interface JvmModel extends Model {}
