package io.quorate.loadgen.grader.compose;

import io.quorate.client.http.NodeUrl;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a URL of a student's target file leads.
 *
 * @param port inside the container
 * @param path precedes each route
 */
record Endpoint(Service service, int port, String path) {
  /** Each URL has a service's name and its inner port, or a published port. Empty unless all do. */
  static List<Endpoint> of(List<NodeUrl> urls, List<Service> services) {
    List<Endpoint> found = urls.stream().flatMap(url -> matches(url, services).limit(1)).toList();
    return found.size() == urls.size() ? found : List.of();
  }

  private static Stream<Endpoint> matches(NodeUrl url, List<Service> services) {
    return Stream.concat(
        services.stream()
            .filter(service -> service.hosts().stream().anyMatch(url.host()::equalsIgnoreCase))
            .map(service -> new Endpoint(service, url.port(), url.path())),
        services.stream()
            .flatMap(
                service ->
                    service.ports().stream()
                        .filter(port -> port.published() == url.port())
                        .map(port -> new Endpoint(service, port.target(), url.path()))));
  }
}
