/** The parts that all bundled trainers share. */
package dev.garrison.runner.trainers.parts;
