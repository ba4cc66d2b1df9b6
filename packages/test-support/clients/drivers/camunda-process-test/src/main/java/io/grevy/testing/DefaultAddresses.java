package io.grevy.testing;

import io.camunda.client.CamundaClient;
import io.camunda.client.annotation.JobWorker;
import io.camunda.zeebe.model.bpmn.Bpmn;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A Spring application with a worker, and plain clients. None of them is told an address. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class DefaultAddresses {
  @JobWorker(type = "charge")
  public Map<String, Object> charge() {
    return Map.of("receipt", 7);
  }

  public static void main(final String[] args) {
    try (var application = SpringApplication.run(DefaultAddresses.class);
        var overRest = CamundaClient.newClientBuilder().preferRestOverGrpc(true).build();
        var overGrpc = CamundaClient.newClientBuilder().preferRestOverGrpc(false).build()) {
      final var addresses = overRest.getConfiguration();
      System.out.println("RESULT " + addresses.getRestAddress() + " " + addresses.getGrpcAddress());
      runOrder("starter", application.getBean(CamundaClient.class));
      runOrder("REST", overRest);
      runOrder("gRPC", overGrpc);
    }
    System.exit(0);
  }

  private static void runOrder(final String name, final CamundaClient client) {
    final var model =
        Bpmn.createExecutableProcess("order")
            .startEvent()
            .serviceTask("charge", task -> task.zeebeJobType("charge"))
            .endEvent()
            .done();
    client.newDeployResourceCommand().addProcessModel(model, "order.bpmn").send().join();
    final var result =
        client.newCreateInstanceCommand().bpmnProcessId("order").latestVersion().withResult().send().join();
    System.out.println("RESULT " + name + " " + result.getVariables());
  }
}
