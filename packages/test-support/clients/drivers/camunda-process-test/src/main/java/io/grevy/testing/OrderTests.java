package io.grevy.testing;

import static io.camunda.process.test.api.CamundaAssert.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.client.CamundaClient;
import io.camunda.client.api.response.ProcessInstanceEvent;
import io.camunda.process.test.api.CamundaAssert;
import io.camunda.process.test.api.CamundaProcessTestContext;
import io.camunda.process.test.api.assertions.ProcessInstanceSelectors;
import io.camunda.zeebe.model.bpmn.Bpmn;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** All tests use the process id "order", and each would notice what the one before has left. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OrderTests {
  CamundaClient client;
  CamundaProcessTestContext context;

  @BeforeEach
  void deployOrder() {
    final var model =
        Bpmn.createExecutableProcess("order")
            .startEvent()
            .serviceTask("charge", task -> task.zeebeJobType("charge"))
            .intermediateCatchEvent("wait", event -> event.timerWithDuration("P2D"))
            .userTask("approve", task -> task.zeebeUserTask())
            .intermediateCatchEvent(
                "shipped",
                event -> event.message(m -> m.name("shipped").zeebeCorrelationKeyExpression("id")))
            .endEvent()
            .done();
    final var deployment =
        client.newDeployResourceCommand().addProcessModel(model, "order.bpmn").send().join();
    // The generated ids differ each time, so without a purge the version would grow.
    assertEquals(1, deployment.getProcesses().get(0).getVersion());
  }

  @Test
  @Order(1)
  void completesAnOrderAndLeavesThingsBehind() {
    final var order = startOrder();
    runUntilShipping(order);
    publishShipped();

    assertThat(order).isCompleted().hasVariable("receipt", 7);

    startOrder();
    publishShipped();
  }

  @Test
  @Order(2)
  void mustFailBecauseOnlyThePreviousTestCompletedAnOrder() {
    CamundaAssert.setAssertionTimeout(Duration.ofMillis(500));
    try {
      assertThat(ProcessInstanceSelectors.byProcessId("order")).isCompleted();
    } finally {
      CamundaAssert.setAssertionTimeout(CamundaAssert.DEFAULT_ASSERTION_TIMEOUT);
    }
  }

  @Test
  @Order(3)
  void findsNoJobMessageOrTimeOfEarlierTests() {
    assertEquals(0, Duration.between(Instant.now(), context.getCurrentTime()).toHours());
    final var order = startOrder();

    runUntilShipping(order);

    assertThat(order).isWaitingForMessage("shipped");
    assertEquals(1, client.newProcessInstanceSearchRequest().send().join().items().size());
  }

  private ProcessInstanceEvent startOrder() {
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId("order")
        .latestVersion()
        .variables(Map.of("id", "A"))
        .send()
        .join();
  }

  private void runUntilShipping(final ProcessInstanceEvent order) {
    context.completeJob("charge", Map.of("receipt", 7));
    assertThat(order).hasActiveElements("wait");
    context.increaseTime(Duration.ofDays(2));
    assertThat(order).hasActiveElements("approve");
    context.completeUserTask("approve");
  }

  private void publishShipped() {
    client
        .newPublishMessageCommand()
        .messageName("shipped")
        .correlationKey("A")
        .timeToLive(Duration.ofDays(30))
        .send()
        .join();
  }
}
