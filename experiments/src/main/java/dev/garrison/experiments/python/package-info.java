/** A model and its examples that stay in the Python program that started this process. */
package dev.garrison.experiments.python;
