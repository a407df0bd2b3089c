package dev.garrison.deploy.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of OpenSSH's troubles pass by themselves. */
class DiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true  | kex_exchange_identification: Connection closed by remote host",
        "true  | ssh_exchange_identification: read: Connection reset by peer",
        "true  | Exceeded MaxStartups",
        "true  | Connection closed by 10.0.0.1 port 22",
        "true  | Connection reset by 10.0.0.1 port 22",
        "true  | ssh: connect to host a port 22: Connection refused",
        "true  | ssh: connect to host a port 22: Connection timed out",
        "true  | Connection timed out during banner exchange",
        "true  | ssh: connect to host a port 22: No route to host",
        "true  | ssh: Could not resolve hostname a: Temporary failure in name resolution",
        "true  | client_loop: send disconnect: Broken pipe",
        "false | ssh: Could not resolve hostname a: Name or service not known",
        "false | me@a: Permission denied (publickey).",
        "false | Received disconnect from 10.0.0.1 port 22:2: Too many authentication failures",
        "false | Host key verification failed.",
        "false | Unable to negotiate with 10.0.0.1 port 22: no matching host key type found.",
        "false | /home/me/.ssh/config: line 3: Bad configuration option: prot",
      })
  void onlyWhatMayPassIsTriedAgain(boolean passing, String said) {
    Diagnosis diagnosis = Diagnosis.of(255, List.of("Welcome", said), false, "ssh a");
    assertEquals(passing, diagnosis.passing(), diagnosis.toString());
    assertTrue(diagnosis.toString().contains(said), diagnosis.toString());
  }

  @Test
  void aConnectionThatNobodyExplainsCanBeTriedByHand() {
    List<String> said = List.of("srun: error: Invalid node name a");
    assertEquals(
        "exit status 1: srun: error: Invalid node name a; try by hand: srun -w a",
        Diagnosis.of(1, said, false, "srun -w a").toString());
    assertEquals(
        "exit status 1: srun: error: Invalid node name a",
        Diagnosis.of(1, said, true, "srun -w a").toString());
  }

  @Test
  void openMpisRefusalIsNoSignalAndShowsItsWords() {
    String frame = "-".repeat(74);
    assertEquals(
        "exit status 213: Unknown: Option: -q",
        Diagnosis.of(213, List.of("hello", frame, "Unknown:", "  Option: -q", frame), false, "")
            .reason());
  }
}
