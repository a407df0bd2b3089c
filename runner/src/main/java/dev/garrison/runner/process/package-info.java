/** This process and its machine: signals, locks, logs, memory and child JVMs. */
package dev.garrison.runner.process;
