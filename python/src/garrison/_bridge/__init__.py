"""The bridge to the JVM, which runs the rules, the attacks and the training loop."""
