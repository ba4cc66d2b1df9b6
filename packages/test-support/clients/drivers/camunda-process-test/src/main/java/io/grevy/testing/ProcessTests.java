package io.grevy.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.camunda.client.CamundaClient;
import io.camunda.client.CamundaClientBuilder;
import io.camunda.client.CredentialsProvider;
import io.camunda.process.test.api.CamundaProcessTestExtension;
import io.camunda.process.test.api.CamundaProcessTestRuntimeMode;
import java.net.URI;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests against both kinds of servers, and prints a line for each result. */
public final class ProcessTests {
  static class OnTestEngine extends OrderTests {
    @RegisterExtension
    static final CamundaProcessTestExtension EXTENSION = remote("ENGINE", builder -> builder);
  }

  static class OnServer extends OrderTests {
    @RegisterExtension
    static final CamundaProcessTestExtension EXTENSION =
        remote(
                "SERVER",
                builder ->
                    builder
                        .preferRestOverGrpc(false)
                        .credentialsProvider(
                            CredentialsProvider.newBasicAuthCredentialsProviderBuilder()
                                .username("demo")
                                .password("demo")
                                .build()))
            .withMultiTenancyEnabled(true);

    /** Without a purge, the second test would be told that the tenant exists. */
    @BeforeEach
    void createTenant() {
      final var tenant = client.newCreateTenantCommand().tenantId("acme").name("Acme").send().join();
      assertEquals("acme", tenant.getTenantId());
    }
  }

  public static void main(final String[] args) {
    final var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(OnTestEngine.class), selectClass(OnServer.class))
            .build();
    LauncherFactory.create().execute(request, new ResultPrinter());
    System.exit(0);
  }

  /** The addresses are in the environment variables that begin with the prefix. */
  private static CamundaProcessTestExtension remote(
      final String prefix, final UnaryOperator<CamundaClientBuilder> configure) {
    return new CamundaProcessTestExtension()
        .withRuntimeMode(CamundaProcessTestRuntimeMode.REMOTE)
        .withRemoteCamundaMonitoringApiAddress(address(prefix + "_MANAGEMENT"))
        .withRemoteCamundaClientBuilderFactory(
            () ->
                configure.apply(
                    CamundaClient.newClientBuilder()
                        .restAddress(address(prefix + "_REST"))
                        .grpcAddress(address(prefix + "_GRPC"))));
  }

  private static URI address(final String variable) {
    return URI.create("http://" + System.getenv(variable));
  }

  private static final class ResultPrinter implements TestExecutionListener {
    @Override
    public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
      if (!test.isTest() && result.getThrowable().isEmpty()) return;
      final var cause =
          result.getThrowable().map(error -> " " + error.toString().replace('\n', ' ')).orElse("");
      System.out.println("RESULT " + test.getDisplayName() + " " + result.getStatus() + cause);
    }
  }
}
