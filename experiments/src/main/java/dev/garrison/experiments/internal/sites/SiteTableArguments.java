package dev.garrison.experiments.internal.sites;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.CsvOptions;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.internal.tables.TableOptions;
import dev.garrison.experiments.internal.tables.TableRequest;
import java.util.Optional;

/** The arguments of a site's table: those of the experiment csv that concern data, and one more. */
public record SiteTableArguments(
    @ArgGroup CsvChoices choices,
    @ArgGroup CsvOptions reading,
    @ArgGroup TableOptions further,
    @Arg(name = "accept", help = "columns that may be far off the schema, as a+b; unset: none")
        Optional<String> accept) {
  TableRequest request() {
    return CsvTable.request(choices, reading, further);
  }
}
