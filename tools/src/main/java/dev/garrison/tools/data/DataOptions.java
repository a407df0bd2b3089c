package dev.garrison.tools.data;

import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The options of {@code bin/data}. */
final class DataOptions {
  private static final String USAGE =
      "garrison data NAME[,KEY:VALUE...] [--check] [--write-schema FILE] [--write-manifest FILE]";
  private static final String HEADER =
      "Downloads an experiment's data if needed, and describes them: the number of"
          + " examples, their shape, columns and classes, their location, and a fingerprint that is the"
          + " same wherever the data are the same. NAME is what garrison train --experiment"
          + " takes: mnist, or csv,file:PATH,label:NAME.\n\nOptions:";
  private static final String FOOTER =
      "\ngarrison train --list experiments shows the names. Exit status: 0 done, 1 the"
          + " machine failed, 2 a mistake in the command, or data that are missing or cannot be"
          + " read.";

  private DataOptions() {}

  static Options all() {
    OptionSet all = OptionSet.withHelp();
    all.flag("check", "read every example, and name all that cannot be read");
    all.one(
        "write-schema",
        "FILE",
        "save how raw examples become inputs, as JSON that csv's argument schema:FILE imposes");
    all.one(
        "write-manifest",
        "FILE",
        "list a folder's Parquet, CSV or TFRecord files as shards, with their schema, for garrison train --dataset shards,file:FILE");
    all.one(
        "write-summary",
        "FILE",
        "summarize this host's folder of Parquet or CSV shards, for --merge");
    all.one(
        "f",
        "N",
        "how many of the shards or summaries may be outvoted when their schema is made; default a third");
    all.many(
        "merge",
        "FILE",
        "in place of NAME, with --write-manifest: join the manifests that hosts wrote, in the order of their nodes; with only --write-schema: merge their summaries");
    all.many("plugins", "PATH", "jars and class folders with experiments of your own");
    return all.options();
  }

  static String help(int width) {
    return HelpText.of(width, USAGE, HEADER, all(), FOOTER);
  }
}
