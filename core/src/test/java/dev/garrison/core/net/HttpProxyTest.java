package dev.garrison.core.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpProxyTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.0/9, 127.127.255.255, true",
    "127.0.0.0/9, 127.128.0.0, false",
    "127.0.0.1/32, 127.0.0.1, true",
    "127.0.0.1/33, 127.0.0.1, false",
    "127.0.0.0/8, localhost, false",
    "::/127, ::1, true",
    "::/0, 127.0.0.1, false",
    "1.2/8, 127.0.0.1, false"
  })
  void aRangeExemptsItsAddresses(String range, String host, boolean exempt) {
    Map<String, String> environment = Map.of("https_proxy", "localhost:1", "no_proxy", range);
    assertEquals(exempt, HttpProxy.of(environment, host).isEmpty());
  }
}
