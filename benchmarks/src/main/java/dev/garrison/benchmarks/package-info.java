/** JMH benchmarks. How to run them is in {@code CONTRIBUTING.md}. */
package dev.garrison.benchmarks;
