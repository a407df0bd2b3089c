/** The trainer whose workers each train a model alone. */
package dev.garrison.runner.trainers.ensemble;
