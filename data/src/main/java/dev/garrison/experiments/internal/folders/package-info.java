/** Reads the logs that say which files of a folder are current. Not an API. */
package dev.garrison.experiments.internal.folders;
