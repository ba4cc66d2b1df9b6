package io.grevy.testing;

import static io.camunda.zeebe.process.test.assertions.BpmnAssert.assertThat;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.camunda.zeebe.client.api.response.ProcessInstanceEvent;
import io.camunda.zeebe.process.test.api.ZeebeTestEngine;
import io.camunda.zeebe.process.test.assertions.BpmnAssert;
import io.camunda.zeebe.process.test.extension.testcontainer.ContainerizedEngine;
import io.camunda.zeebe.process.test.filters.RecordStream;
import io.camunda.zeebe.process.test.inspections.InspectionUtility;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * Arguments: host, port of the control service, port of the gateway, model. Each test has a new engine, as with the library's
 * extension. Prints a line for each test that passes; the first failure ends the program.
 */
public final class ShippingTests {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private interface Scene {
    void play(ZeebeTestEngine engine, ZeebeClient client) throws Exception;
  }

  private static String model;

  public static void main(final String[] arguments) throws Exception {
    model = arguments[3];
    final var engine =
        new ContainerizedEngine(
            arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
    final Map<String, Scene> scenes = new LinkedHashMap<>();
    scenes.put("passes three days", ShippingTests::passesThreeDays);
    scenes.put("catches an error", ShippingTests::catchesAnError);
    scenes.put("raises an incident", ShippingTests::raisesAnIncident);
    scenes.put("starts anew", ShippingTests::startsAnew);
    final var assertions = new AssertionScenes(Path.of(model).getParent().toString());
    scenes.put("deployments", assertions::deployments);
    scenes.put("calls", assertions::calls);
    scenes.put("jobs", assertions::jobs);
    scenes.put("messages", assertions::messages);
    scenes.put("timers", assertions::timers);
    for (final var scene : scenes.entrySet()) {
      engine.start();
      try (final ZeebeClient client = engine.createClient()) {
        BpmnAssert.initRecordStream(RecordStream.of(engine.getRecordStreamSource()));
        scene.getValue().play(engine, client);
      }
      engine.reset();
      BpmnAssert.resetRecordStream();
      System.out.println(scene.getKey());
    }
  }

  private static void passesThreeDays(final ZeebeTestEngine engine, final ZeebeClient client)
      throws Exception {
    final ProcessInstanceEvent instance = started(client);
    // The engine is idle until the worker's first poll, which a slow machine sends late.
    final var charged = new CountDownLatch(1);
    try (final var worker =
        client
            .newWorker()
            .jobType("charge")
            .handler(
                (jobs, job) -> {
                  jobs.newCompleteCommand(job).variables("{\"charged\":5}").send().join();
                  charged.countDown();
                })
            .open()) {
      charged.await();
      engine.waitForIdleState(TIMEOUT);
    }
    assertThat(instance)
        .isStarted()
        .isActive()
        .hasPassedElementsInOrder("start", "charge")
        .isWaitingAtElements("payment")
        .isWaitingForMessages("paid")
        .hasVariableWithValue("charged", 5)
        .hasNoIncidents();

    final var message =
        client.newPublishMessageCommand().messageName("paid").correlationKey("A-7").send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(message).hasBeenCorrelated();
    assertThat(instance).isWaitingAtElements("return-period").hasCorrelatedMessageByName("paid", 1);

    engine.increaseTime(Duration.ofDays(3));
    engine.waitForBusyState(TIMEOUT);
    engine.waitForIdleState(TIMEOUT);
    assertThat(instance).hasPassedElement("sent").isCompleted();
  }

  private static void catchesAnError(final ZeebeTestEngine engine, final ZeebeClient client)
      throws Exception {
    final ProcessInstanceEvent instance = started(client);
    final ActivatedJob job = activated(client);
    assertThat(job).hasElementId("charge").hasBpmnProcessId("shipping").hasRetries(3);
    client.newThrowErrorCommand(job).errorCode("REFUSED").send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(instance).hasPassedElementsInOrder("start", "refused", "not-sent").isCompleted();
    assertThat(instance).hasNotPassedElement("charge");
  }

  private static void raisesAnIncident(final ZeebeTestEngine engine, final ZeebeClient client)
      throws Exception {
    final ProcessInstanceEvent instance = started(client);
    final ActivatedJob job = activated(client);
    client.newFailCommand(job).retries(0).errorMessage("no network").send().join();
    engine.waitForIdleState(TIMEOUT);
    assertThat(instance)
        .hasAnyIncidents()
        .extractingLatestIncident()
        .occurredOnElement("charge")
        .occurredDuringJob(job)
        .isUnresolved()
        .hasErrorMessage("no network");
  }

  private static void startsAnew(final ZeebeTestEngine engine, final ZeebeClient client) {
    final var found = InspectionUtility.findProcessInstances().withBpmnProcessId("shipping").findFirstProcessInstance();
    if (found.isPresent()) throw new AssertionError("An instance has survived the reset");
    final var deployment = client.newDeployResourceCommand().addResourceFile(model).send().join();
    assertThat(deployment).containsProcessesByBpmnProcessId("shipping");
    if (deployment.getProcesses().get(0).getVersion() != 1) throw new AssertionError("Versions go on");
  }

  private static ProcessInstanceEvent started(final ZeebeClient client) {
    client.newDeployResourceCommand().addResourceFile(model).send().join();
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId("shipping")
        .latestVersion()
        .variables(Map.of("order", "A-7"))
        .send()
        .join();
  }

  private static ActivatedJob activated(final ZeebeClient client) {
    final List<ActivatedJob> jobs =
        client.newActivateJobsCommand().jobType("charge").maxJobsToActivate(1).send().join().getJobs();
    return jobs.get(0);
  }

  private ShippingTests() {}
}
