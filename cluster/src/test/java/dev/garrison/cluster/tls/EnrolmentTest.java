package dev.garrison.cluster.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class EnrolmentTest {
  @Test
  void onlyTheMakerOfTheKeyCanUseTheAnswer() {
    TaskId slot = new TaskId("workers", 3);
    Enrolment node = new Enrolment();
    String answer = CertificateAuthority.create("ab").certify(slot, node.request());
    assertEquals(slot, node.accept(answer).slot());
    assertThrows(IllegalArgumentException.class, () -> new Enrolment().accept(answer));
  }
}
