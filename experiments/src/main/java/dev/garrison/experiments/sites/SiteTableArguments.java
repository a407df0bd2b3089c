package dev.garrison.experiments.sites;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.CsvOptions;
import dev.garrison.experiments.datasets.CsvTable;
import java.util.Optional;

/** The arguments of a site's table: those of the experiment csv that concern data, and two more. */
public record SiteTableArguments(
    @ArgGroup CsvChoices choices,
    @ArgGroup CsvOptions reading,
    @ArgGroup TableOptions further,
    @Arg(name = "accept", help = "columns that may be far off the schema, as a+b; unset: none")
        Optional<String> accept,
    @Arg(
            name = "line-breaks",
            value = "false",
            help =
                "under a privacy budget, whether a quoted cell may hold lines that look like rows")
        boolean lineBreaks) {
  /** Refuses a column of sources, which would protect nothing within one site. */
  public SiteTableArguments {
    if (further.source().isPresent()) {
      throw new UserException(
          "csv: source: a site is one source, whatever its rows say; leave it out, and give the column to drop");
    }
  }

  TableRequest request() {
    return CsvTable.request(choices, reading, further);
  }
}
