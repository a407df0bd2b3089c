/** JMH benchmarks. How to run them, and what they gave, is in {@code docs/performance.md}. */
package dev.garrison.benchmarks;
