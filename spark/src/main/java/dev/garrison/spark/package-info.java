/**
 * Garrison as a Spark application. Everything of Garrison's runs in child processes, so these
 * classes use the JDK and Spark alone.
 */
package dev.garrison.spark;
