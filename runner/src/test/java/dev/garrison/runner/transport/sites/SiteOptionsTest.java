package dev.garrison.runner.transport.sites;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:1, --worker-momentum 0.9 --flush-momentum, sites do not flush",
    "127.0.0.1:1, --onednn large-tiles, sites do not take large-tiles",
    "0.0.0.0:1, --forge-updates --nb-real-byz-workers 1 --attack drift, only for a rehearsal"
  })
  void refusesBeforeItListens(String address, String options, String cause) {
    String[] args =
        "--experiment tensors --sites fed --aggregator median --nb-workers 4 --lr 1 --step-timeout 9 --listen %s %s"
            .formatted(address, options)
            .split(" ", -1);
    String said =
        assertThrows(
                UserException.class,
                () ->
                    new SiteTransport(
                        ((Request.Run) Request.read(warning -> {}, args).action()).config()))
            .getMessage();
    assertTrue(said.contains(cause), said);
  }
}
