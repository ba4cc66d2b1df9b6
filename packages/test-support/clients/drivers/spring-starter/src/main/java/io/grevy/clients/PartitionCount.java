package io.grevy.clients;

import java.util.concurrent.Future;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * Prints how many partitions the starter's client sees over each protocol. The generations have different
 * client classes, so the argument names the class and the calls use reflection.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class PartitionCount {
  public static void main(final String[] arguments) throws Exception {
    try (var application = SpringApplication.run(PartitionCount.class)) {
      final Object client = application.getBean(Class.forName(arguments[0]));
      for (final String protocol : new String[] {"useGrpc", "useRest"}) {
        final Object request = call(call(client, "newTopologyRequest"), protocol);
        final Object topology = ((Future<?>) call(request, "send")).get();
        System.out.println("partitions: " + call(topology, "getPartitionsCount"));
      }
    }
    System.exit(0);
  }

  private static Object call(final Object target, final String method) throws Exception {
    return target.getClass().getMethod(method).invoke(target);
  }
}
