package io.grevy.testing;

import static io.camunda.zeebe.process.test.assertions.BpmnAssert.assertThat;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.camunda.zeebe.client.api.response.DeploymentEvent;
import io.camunda.zeebe.client.api.response.ProcessInstanceEvent;
import io.camunda.zeebe.client.api.response.PublishMessageResponse;
import io.camunda.zeebe.process.test.api.ZeebeTestEngine;
import io.camunda.zeebe.process.test.inspections.InspectionUtility;
import io.camunda.zeebe.process.test.inspections.ProcessDefinitionInspectionUtility;
import io.camunda.zeebe.process.test.inspections.ProcessEventInspections;
import io.camunda.zeebe.protocol.record.value.ErrorType;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.data.Offset;

/** Together with ShippingTests, these use every assertion of the library at least once. */
final class AssertionScenes {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final String folder;

  /** @param folder with the models */
  AssertionScenes(final String folder) {
    this.folder = folder;
  }

  void deployments(final ZeebeTestEngine engine, final ZeebeClient client) throws Exception {
    final DeploymentEvent deployment = deployed(client);
    assertThat(deployment)
        .containsProcessesByBpmnProcessId("parent", "child", "asked", "nightly")
        .containsProcessesByResourceName("assertions.bpmn");
    assertThat(deployment)
        .extractingProcessByBpmnProcessId("child")
        .hasBpmnProcessId("child")
        .hasVersion(1)
        .hasResourceName("assertions.bpmn")
        .hasNoInstances();
    assertThat(deployment)
        .extractingFormByFormId("approval")
        .hasFormId("approval")
        .hasVersion(1)
        .hasResourceName("approval.form")
        .isFormCreated("approval");
    assertThat(deployment).extractingFormByResourceName("approval.form").hasFormId("approval");
    final String elementId =
        ProcessDefinitionInspectionUtility.getBpmnElementId("parent", "Let the child work");
    if (!elementId.equals("call")) throw new AssertionError("Found " + elementId);

    started(client, "child");
    started(client, "child");
    engine.waitForIdleState(TIMEOUT);
    assertThat(deployment).extractingProcessByBpmnProcessId("child").hasAnyInstances().hasInstances(2);
  }

  void calls(final ZeebeTestEngine engine, final ZeebeClient client) throws Exception {
    deployed(client);
    final ProcessInstanceEvent parent = started(client, "parent");
    engine.waitForIdleState(TIMEOUT);
    assertThat(parent)
        .hasCalledProcess()
        .hasCalledProcess("child")
        .hasNotCalledProcess("asked")
        .isWaitingExactlyAtElements("call")
        .isNotWaitingAtElements("begin")
        .isNotWaitingForMessages("answer")
        .isNotCompleted()
        .isNotTerminated();
    final var child =
        InspectionUtility.findProcessInstances()
            .withParentProcessInstanceKey(parent.getProcessInstanceKey())
            .withBpmnProcessId("child")
            .findLastProcessInstance();
    assertThat(child.orElseThrow()).isStarted();

    client.newCancelInstanceCommand(parent.getProcessInstanceKey()).send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(parent).isTerminated();
    assertThat(child.orElseThrow()).isTerminated();

    final ProcessInstanceEvent second = started(client, "parent");
    client.newCompleteCommand(activated(client)).send().join();
    engine.waitForIdleState(TIMEOUT);
    // The library takes the last record of the called process for it: only now that is its own.
    assertThat(second).extractingLatestCalledProcess().isCompleted();
    assertThat(second).extractingLatestCalledProcess("child").hasNotCalledProcess().isCompleted();
  }

  void jobs(final ZeebeTestEngine engine, final ZeebeClient client) throws Exception {
    deployed(client);
    final ProcessInstanceEvent instance = started(client, "child");
    final ActivatedJob job = activated(client);
    final long deadline = System.currentTimeMillis() + Duration.ofMinutes(5).toMillis();
    assertThat(job)
        .hasElementId("work")
        .hasRetries(2)
        .hasNoIncidents()
        .hasDeadline(deadline, Offset.offset(Duration.ofMinutes(1).toMillis()));
    assertThat(job).extractingHeaders().containsEntry("currency", "EUR");
    assertThat(job).extractingVariables().containsEntry("amount", 5);

    client.newFailCommand(job).retries(0).errorMessage("no money").send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(job).hasAnyIncidents();
    final var incident =
        assertThat(job)
            .extractingLatestIncident()
            .hasErrorType(ErrorType.JOB_NO_RETRIES)
            .wasRaisedInProcessInstance(instance)
            .isUnresolved();
    incident.extractingErrorMessage().contains("money");

    client.newUpdateRetriesCommand(job).retries(1).send().join();
    client.newResolveIncidentCommand(incident.getIncidentKey()).send().join();
    engine.waitForIdleState(TIMEOUT);
    incident.isResolved();
    client.newCompleteCommand(activated(client)).send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(instance).hasPassedElement("work", 1).hasVariable("amount").isCompleted();
  }

  void messages(final ZeebeTestEngine engine, final ZeebeClient client) throws Exception {
    deployed(client);
    final PublishMessageResponse ask = published(client, "ask", "", Map.of("question", "why"));
    final PublishMessageResponse other = published(client, "answer", "who", Map.of());
    engine.waitForIdleState(TIMEOUT);
    assertThat(ask).hasCreatedProcessInstance();
    assertThat(ask).extractingProcessInstance().isWaitingForMessages("answer");
    assertThat(other).hasNotBeenCorrelated().hasNotCreatedProcessInstance().hasNotExpired();

    final PublishMessageResponse answer = published(client, "answer", "why", Map.of("text", "because"));
    engine.waitForIdleState(TIMEOUT);
    assertThat(answer).hasBeenCorrelated();
    assertThat(answer)
        .extractingProcessInstance()
        .hasCorrelatedMessageByName("answer", 1)
        .hasCorrelatedMessageByCorrelationKey("why", 1)
        .hasVariableWithValue("text", "because")
        .isCompleted();

    engine.increaseTime(Duration.ofDays(1));
    engine.waitForBusyState(TIMEOUT);
    engine.waitForIdleState(TIMEOUT);
    assertThat(other).hasExpired();
  }

  void timers(final ZeebeTestEngine engine, final ZeebeClient client) throws Exception {
    final DeploymentEvent deployment = deployed(client);
    for (int night = 0; night < 2; night++) {
      engine.increaseTime(Duration.ofHours(12));
      engine.waitForBusyState(TIMEOUT);
      engine.waitForIdleState(TIMEOUT);
    }
    final long definition =
        deployment.getProcesses().stream()
            .filter(process -> process.getBpmnProcessId().equals("nightly"))
            .findFirst()
            .orElseThrow()
            .getProcessDefinitionKey();
    assertThat(nights(definition).findFirstProcessInstance().orElseThrow()).isWaitingAtElements("count");
    assertThat(nights(definition).findProcessInstance(1).orElseThrow()).isActive();
    if (nights(definition).findProcessInstance(2).isPresent()) {
      throw new AssertionError("There is a third night");
    }
  }

  /** Each answers one question. */
  private static ProcessEventInspections nights(final long definition) {
    return InspectionUtility.findProcessEvents()
        .triggeredByTimer("midnight")
        .withProcessDefinitionKey(definition);
  }

  private DeploymentEvent deployed(final ZeebeClient client) throws Exception {
    try (var model = new java.io.FileInputStream(folder + "/assertions.bpmn");
        var form = new java.io.FileInputStream(folder + "/approval.form")) {
      return client
          .newDeployResourceCommand()
          .addResourceStream(model, "assertions.bpmn")
          .addResourceStream(form, "approval.form")
          .send()
          .join();
    }
  }

  private static ProcessInstanceEvent started(final ZeebeClient client, final String processId) {
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId(processId)
        .latestVersion()
        .variables(Map.of("amount", 5))
        .send()
        .join();
  }

  private static ActivatedJob activated(final ZeebeClient client) {
    return client
        .newActivateJobsCommand()
        .jobType("work")
        .maxJobsToActivate(1)
        .timeout(Duration.ofMinutes(5))
        .send()
        .join()
        .getJobs()
        .get(0);
  }

  private static PublishMessageResponse published(
      final ZeebeClient client,
      final String name,
      final String correlationKey,
      final Map<String, Object> variables) {
    return client
        .newPublishMessageCommand()
        .messageName(name)
        .correlationKey(correlationKey)
        .timeToLive(Duration.ofHours(1))
        .variables(variables)
        .send()
        .join();
  }
}
