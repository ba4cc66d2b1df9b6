package io.grevy.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.camunda.client.CamundaClient;
import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.response.DocumentReferenceResponse;
import io.camunda.client.api.search.enums.IncidentState;
import io.camunda.client.api.search.enums.ProcessInstanceState;
import io.camunda.client.api.worker.JobClient;
import io.camunda.client.api.worker.JobWorker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;

/**
 * A driver for the Java client over REST: reads requests as lines of JSON from its input and answers on its output (see
 * driver-process.ts). Argument: the address of the API. Answers are the client's own beans, with keys as text.
 */
public final class RestDriver {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .registerModule(
              new SimpleModule()
                  .addSerializer(Long.class, ToStringSerializer.instance)
                  .addSerializer(long.class, ToStringSerializer.instance)
                  .addSerializer(OffsetDateTime.class, ToStringSerializer.instance))
          .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS);

  private final CamundaClient client;
  private JobWorker worker;

  private RestDriver(final String address) {
    client = CamundaClient.newClientBuilder().restAddress(URI.create(address)).preferRestOverGrpc(true).build();
  }

  public static void main(final String[] arguments) throws IOException {
    final RestDriver driver = new RestDriver(arguments[0]);
    final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      final byte[] answer = (driver.answer(JSON.readTree(line)) + "\n").getBytes(StandardCharsets.UTF_8);
      System.out.write(answer, 0, answer.length);
      System.out.flush();
    }
    driver.client.close();
    System.exit(0);
  }

  private ObjectNode answer(final JsonNode asked) {
    final ObjectNode answer = JSON.createObjectNode().put("id", asked.get("id").intValue());
    try {
      final Object found = call(asked.get("call").textValue(), asked.get("request"));
      answer.set("response", JSON.createObjectNode().set("result", JSON.valueToTree(found)));
    } catch (final ProblemException refused) {
      answer.putObject("error").put("code", refused.details().getTitle()).put("message", refused.getMessage());
    } catch (final Exception error) {
      answer.putObject("error").put("code", error.getClass().getSimpleName()).put("message", String.valueOf(error));
    }
    return answer;
  }

  private Object call(final String name, final JsonNode request) {
    final long key = Long.parseLong(request.path("key").asText("0"));
    final String text = request.path("text").asText("");
    return switch (name) {
      case "topology" -> client.newTopologyRequest().send().join();
      case "deploy" ->
          client
              .newDeployResourceCommand()
              .addResourceStringUtf8(text, request.path("file").asText("java.bpmn"))
              .send()
              .join();
      case "deleteResource" -> client.newDeleteResourceCommand(key).send().join();
      case "evaluate" ->
          client
              .newEvaluateDecisionCommand()
              .decisionId(text)
              .variables(Map.of("total", 250))
              .send()
              .join()
              .getDecisionOutput();
      case "evaluations" ->
          client.newDecisionInstanceSearchRequest().filter(f -> f.decisionDefinitionId(text)).send().join().items();
      case "definitions" ->
          client.newProcessDefinitionSearchRequest().filter(f -> f.processDefinitionId(text)).send().join().items();
      case "start" ->
          client
              .newCreateInstanceCommand()
              .bpmnProcessId(text)
              .latestVersion()
              .variables(Map.of("amount", 12))
              .send()
              .join();
      case "startAndWait" ->
          client
              .newCreateInstanceCommand()
              .bpmnProcessId(text)
              .latestVersion()
              .variables(Map.of("amount", 12))
              .withResult()
              .requestTimeout(Duration.ofSeconds(20))
              .send()
              .join()
              .getVariablesAsMap();
      case "instance" -> client.newProcessInstanceGetRequest(key).send().join();
      case "activeInstances" ->
          client
              .newProcessInstanceSearchRequest()
              .filter(f -> f.processDefinitionId(text).state(ProcessInstanceState.ACTIVE))
              .sort(s -> s.startDate().desc())
              .page(p -> p.limit(10))
              .send()
              .join()
              .items();
      case "elements" ->
          client.newElementInstanceSearchRequest().filter(f -> f.processInstanceKey(key)).send().join().items();
      case "activateJobs" ->
          client.newActivateJobsCommand().jobType(text).maxJobsToActivate(1).send().join().getJobs();
      case "failJob" -> client.newFailCommand(key).retries(0).errorMessage(text).send().join();
      case "incidents" ->
          client
              .newIncidentSearchRequest()
              .filter(f -> f.processInstanceKey(key).state(IncidentState.ACTIVE))
              .send()
              .join()
              .items();
      case "setVariables" -> client.newSetVariablesCommand(key).variables(text).send().join();
      case "variables" ->
          client.newVariableSearchRequest().filter(f -> f.processInstanceKey(key)).send().join().items();
      case "updateRetries" -> client.newUpdateRetriesCommand(key).retries(1).send().join();
      case "resolve" -> client.newResolveIncidentCommand(key).send().join();
      case "cancel" -> client.newCancelInstanceCommand(key).send().join();
      case "openWorker" -> {
        worker =
            client
                .newWorker()
                .jobType(text)
                .handler((jobs, job) -> jobs.newCompleteCommand(job).variables(Map.of("paid", true)).send().join())
                .open();
        yield null;
      }
      case "closeWorker" -> {
        worker.close();
        yield null;
      }
      case "userTasks" ->
          client.newUserTaskSearchRequest().filter(f -> f.processInstanceKey(key)).send().join().items();
      case "userTask" -> client.newUserTaskGetRequest(key).send().join();
      case "form" -> client.newUserTaskGetFormRequest(key).send().join();
      case "taskVariables" -> client.newUserTaskEffectiveVariableSearchRequest(key).send().join().items();
      case "auditLog" -> client.newUserTaskAuditLogSearchRequest(key).send().join().items();
      case "claim" -> client.newAssignUserTaskCommand(key).assignee(text).allowOverride(false).send().join();
      case "unassign" -> client.newUnassignUserTaskCommand(key).send().join();
      case "updateUserTask" ->
          client.newUpdateUserTaskCommand(key).priority(80).dueDate(text).clearCandidateGroups().send().join();
      case "completeUserTask" -> client.newCompleteUserTaskCommand(key).variables(text).send().join();
      case "openListener" -> {
        worker = client.newWorker().jobType(text).handler(RestDriver::checkCompletion).open();
        yield null;
      }
      case "document" -> useDocument(request.path("file").asText(), text);
      case "documents" -> uploadBatch(request.path("file").asText(), text);
      default -> throw new IllegalArgumentException("There is no call " + name);
    };
  }

  /** Denies a completion without an approval, and lowers the priority of any other. */
  private static void checkCompletion(final JobClient jobs, final ActivatedJob job) {
    final boolean isApproved = Boolean.TRUE.equals(job.getVariablesAsMap().get("approved"));
    final String reason = job.getUserTask().getAssignee() + " has not approved";
    jobs.newCompleteCommand(job)
        .withResult(r -> isApproved ? r.forUserTask().correctPriority(10) : r.forUserTask().deny(true, reason))
        .send()
        .join();
  }

  private Object useDocument(final String fileName, final String text) {
    final DocumentReferenceResponse document =
        client
            .newCreateDocumentCommand()
            .content(text.getBytes(StandardCharsets.UTF_8))
            .fileName(fileName)
            .timeToLive(Duration.ofHours(1))
            .send()
            .join();
    final String content = contentOf(document);
    final String url = client.newCreateDocumentLinkCommand(document).send().join().getUrl();
    client.newDeleteDocumentCommand(document).send().join();
    return Map.of("fileName", document.getMetadata().getFileName(), "content", content, "url", url);
  }

  private Object uploadBatch(final String fileName, final String text) {
    final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return client
        .newCreateDocumentBatchCommand()
        .addDocument()
        .content(bytes)
        .fileName(fileName)
        .contentType("text/plain")
        .timeToLive(Duration.ofHours(1))
        .done()
        .addDocument()
        .content(bytes)
        .fileName("second.txt")
        .done()
        .send()
        .join()
        .getCreatedDocuments()
        .stream()
        .map(d -> String.join(" ", d.getMetadata().getFileName(), d.getMetadata().getContentType(), contentOf(d)))
        .toList();
  }

  private String contentOf(final DocumentReferenceResponse document) {
    try (InputStream content = client.newDocumentContentGetRequest(document).send().join()) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    } catch (final IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
