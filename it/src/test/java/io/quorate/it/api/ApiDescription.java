package io.quorate.it.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.OutputUnit;
import io.vertx.openapi.contract.MediaType;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.contract.Operation;
import io.vertx.openapi.contract.Response;
import io.vertx.openapi.mediatype.ContentAnalyser;
import io.vertx.openapi.mediatype.ContentAnalyserFactory;
import io.vertx.openapi.mediatype.MediaTypePredicate;
import io.vertx.openapi.mediatype.MediaTypeRegistration;
import io.vertx.openapi.mediatype.MediaTypeRegistry;
import io.vertx.openapi.mediatype.impl.DefaultMediaTypeRegistration;
import io.vertx.openapi.validation.RequestValidator;
import io.vertx.openapi.validation.ResponseValidator;
import io.vertx.openapi.validation.ValidatableResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;

/**
 * An OpenAPI description that validates exchanges with the Vert.x validator. The validator ignores
 * headers, query parameters and bodies that the description does not mention, treats an empty body
 * as absent, and compares media types literally.
 */
final class ApiDescription {

  /** With these statuses the request itself may violate the description. */
  private static final Set<Integer> INVALID_REQUEST = Set.of(400, 413, 414);

  /**
   * A request and the expected status of its response.
   *
   * @param target path and query
   */
  record Example(
      String method,
      String target,
      Map<String, String> headers,
      String body,
      boolean toFollower,
      int status) {}

  private final OpenAPIContract contract;
  private final RequestValidator requests;
  private final ResponseValidator responses;

  private ApiDescription(Vertx vertx, OpenAPIContract contract) {
    this.contract = contract;
    this.requests = RequestValidator.create(vertx, contract);
    this.responses = ResponseValidator.create(vertx, contract);
  }

  /**
   * Allows only the fields and values that the description names, although its schemas are open for
   * those of later releases. Throws {@link CompletionException} if OpenAPI's own schema rejects the
   * description.
   */
  static ApiDescription of(Vertx vertx, String yaml) {
    try {
      Path file = Files.createTempFile("openapi", ".json");
      try {
        Files.writeString(file, SchemaTree.parse(yaml).closed().toString());
        OpenAPIContract contract =
            await(
                OpenAPIContract.builder(vertx)
                    .setContractPath(file.toString())
                    .mediaTypeRegistry(mediaTypes())
                    .build());
        return new ApiDescription(vertx, contract);
      } finally {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static MediaTypeRegistry mediaTypes() {
    return MediaTypeRegistry.createEmpty()
        .register(
            types(
                ContentAnalyserFactory.json(),
                "application/json",
                "application/merge-patch+json",
                "application/problem+json"))
        .register(
            types(
                (type, body, context) -> new Text(body),
                "text/plain",
                "text/event-stream",
                "application/yaml",
                "application/openmetrics-text"))
        .register(types(ContentAnalyserFactory.noop(), "application/octet-stream", "*/*"));
  }

  private static MediaTypeRegistration types(ContentAnalyserFactory analyser, String... types) {
    return new DefaultMediaTypeRegistration(MediaTypePredicate.ofExactTypes(types), analyser);
  }

  /** Lets the validator check a body against the schema of a string. */
  private record Text(Buffer body) implements ContentAnalyser {
    @Override
    public void checkSyntacticalCorrectness() {}

    @Override
    public String transform() {
      return body.toString();
    }
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  /** Lists how an exchange violates the description; empty if it conforms. */
  List<String> violationsOf(DescribedExchange exchange) {
    Operation operation =
        contract.findOperation(exchange.path(), HttpMethod.valueOf(exchange.method()));
    if (operation == null) {
      return List.of(exchange + "\n  there is no such operation");
    }
    List<String> violations = new ArrayList<>();
    Response described = operation.getResponse(exchange.response().status());
    Map<String, String> headers = new LinkedHashMap<>();
    if (described != null) {
      described
          .getHeaders()
          .forEach(
              header ->
                  Optional.of(exchange.response().header(header.getName()))
                      .filter(value -> !value.isEmpty())
                      .ifPresent(value -> headers.put(header.getName(), value)));
    }
    ValidatableResponse response = exchange.validatableResponse(headers);
    failureOf(responses.validate(response, operation.getOperationId()))
        .ifPresent(violation -> violations.add(exchange + "\n  " + violation));
    if (!INVALID_REQUEST.contains(exchange.response().status())) {
      failureOf(requests.validate(exchange.validatableRequest(), operation.getOperationId()))
          .ifPresent(violation -> violations.add(exchange + "\n  its request: " + violation));
    }
    return violations;
  }

  private static Optional<String> failureOf(Future<?> validation) {
    try {
      await(validation);
      return Optional.empty();
    } catch (CompletionException violation) {
      return Optional.of(String.valueOf(violation.getCause()));
    }
  }

  /** Lists the body examples that violate the description's own schemas. */
  List<String> violationsOfBodyExamples() {
    List<String> violations = new ArrayList<>();
    for (Operation operation : contract.operations()) {
      for (String status : statuses(operation)) {
        Response response = operation.getResponse(Integer.parseInt(status));
        response
            .getContent()
            .forEach(
                (type, content) ->
                    violationOf(content)
                        .ifPresent(
                            violation ->
                                violations.add(
                                    operation.getOperationId() + " " + status + violation)));
      }
    }
    return violations;
  }

  private Optional<String> violationOf(MediaType content) {
    Object example = content.getOpenAPIModel().getValue("example");
    if (example == null) {
      return Optional.empty();
    }
    removeAnnotations(example);
    OutputUnit found =
        contract.getSchemaRepository().validator(content.getSchema()).validate(example);
    return Boolean.TRUE.equals(found.getValid())
        ? Optional.empty()
        : Optional.of(": " + Json.encode(example) + ": " + found.toJson());
  }

  /** The validator adds fields that begin with two underscores, which a closed schema refuses. */
  private static void removeAnnotations(Object example) {
    if (example instanceof JsonObject object) {
      object.getMap().keySet().removeIf(name -> name.startsWith("__"));
      object.forEach(field -> removeAnnotations(field.getValue()));
    } else if (example instanceof JsonArray array) {
      array.forEach(ApiDescription::removeAnnotations);
    }
  }

  /** Skips names that begin with an underscore, because the validator adds them. */
  private static List<String> statuses(Operation operation) {
    return operation.getOpenAPIModel().getJsonObject("responses").fieldNames().stream()
        .filter(status -> !status.startsWith("_"))
        .toList();
  }

  /** Method, path and status of every described response. */
  Set<String> describedResponses() {
    Set<String> described = new TreeSet<>();
    for (Operation operation : contract.operations()) {
      for (String status : statuses(operation)) {
        described.add(operation.getHttpMethod() + " " + operation.getOpenAPIPath() + " " + status);
      }
    }
    return described;
  }

  /** All examples, in the order of the description. */
  List<Example> examples() {
    List<Example> examples = new ArrayList<>();
    JsonObject paths = contract.getRawContract().getJsonObject("paths");
    for (Map.Entry<String, Object> path : paths) {
      if (!(path.getValue() instanceof JsonObject operations)) {
        continue;
      }
      for (Map.Entry<String, Object> operation : operations) {
        if (operation.getValue() instanceof JsonObject described
            && described.containsKey("x-examples")) {
          JsonArray listed = described.getJsonArray("x-examples");
          for (int i = 0; i < listed.size(); i++) {
            examples.add(example(listed.getJsonObject(i)));
          }
        }
      }
    }
    return examples;
  }

  private static Example example(JsonObject example) {
    String[] request = example.getString("request").split(" ", 2);
    Map<String, String> headers = new LinkedHashMap<>();
    for (Map.Entry<String, Object> header : example.getJsonObject("headers", new JsonObject())) {
      headers.put(header.getKey(), (String) header.getValue());
    }
    return new Example(
        request[0],
        request[1],
        headers,
        example.getString("body", ""),
        example.getString("to", "leader").equals("follower"),
        example.getInteger("status"));
  }
}
