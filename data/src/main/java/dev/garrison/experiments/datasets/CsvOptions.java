package dev.garrison.experiments.datasets;

import dev.garrison.core.Arg;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.Notation;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a table's columns and cells are read. Lists of columns are names or positions between {@code
 * +} or commas. Immutable.
 *
 * @param drop columns to leave out
 * @param category columns of categories
 * @param number columns of numbers
 * @param date columns of dates
 * @param scale whether numbers are standardized
 * @param decimal the decimal mark
 * @param dateOrder of day and month
 * @param missingValues what stands for a missing value, between commas
 * @param encoding of the files
 * @param skipLines at the top of each file
 * @param schema file of a schema to impose
 * @param reading how much is found out
 */
public record CsvOptions(
    @Arg(
            name = "drop",
            help =
                "columns to leave out, as a+b or (a,b); unset: only row indexes and empty columns")
        Optional<String> drop,
    @Arg(name = "category", help = "columns to read as categories; unset: those of words")
        Optional<String> category,
    @Arg(name = "number", help = "columns to read as numbers; unset: those mostly of numbers")
        Optional<String> number,
    @Arg(name = "date", help = "columns to read as dates; unset: those mostly of dates")
        Optional<String> date,
    @Arg(
            name = "scale",
            value = "true",
            help = "whether numbers, dates and a real label are standardized")
        boolean scale,
    @Arg(
            name = "decimal",
            value = "auto",
            help = "the decimal mark; the other mark may separate thousands")
        Notation.Decimal decimal,
    @Arg(name = "date-order", value = "auto", help = "how to read dates like 01/02/2024")
        Notation.DateOrder dateOrder,
    @Arg(
            name = "missing-values",
            help =
                "what stands for a missing value, as (NA,-999); unset: NA, NULL, ? and their like")
        Optional<String> missingValues,
    @Arg(
            name = "encoding",
            help =
                "of the files, such as windows-1252 or cp932; unset: UTF-8, or what a byte-order mark says")
        Optional<String> encoding,
    @Arg(
            name = "skip-lines",
            value = "0",
            min = 0,
            help = "lines to skip at the top of each file, where titles are not recognized")
        int skipLines,
    @Arg(
            name = "schema",
            help = "file of a schema to impose; unset: it is learnt from the training rows")
        Optional<Path> schema,
    @Arg(
            name = "reading",
            value = "auto",
            earlier = "literal",
            help = "literal, which only stored runs may have, knows only plain numbers and words")
        Reading reading) {

  /** How much is found out about a file. */
  public enum Reading {
    /** Titles, index columns, dates, and spellings of numbers and missing values are recognized. */
    AUTO,
    /** Cells are plain numbers or words. Runs that were stored without a schema read this way. */
    LITERAL
  }

  /** Refuses what would not act. */
  public CsvOptions {
    if (reading == Reading.LITERAL && decimal != Notation.Decimal.AUTO) {
      throw new UserException("csv: decimal does not go with reading:literal; leave one out");
    }
  }
}
