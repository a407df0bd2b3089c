/** Compares a run's models with its best one, at the server or at the sites. */
package dev.garrison.runner.validation;
