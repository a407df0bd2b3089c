/**
 * Garrison as a Spark application, and as estimators of Spark ML. Everything of Garrison's runs in
 * child processes, so these classes use the JDK and Spark alone.
 */
package dev.garrison.spark;
