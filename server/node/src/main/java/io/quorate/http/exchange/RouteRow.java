package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.text.QueryParameter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of one {@link Route}. Every row names its method, its path, its permission, and what
 * a follower does; the other columns have defaults. A path that ends in a slash is a prefix, except
 * the root.
 */
final class RouteRow {

  final List<HttpMethod> methods;
  final String path;
  final boolean isPrefix;
  final Permission permission;
  final AtFollower atFollower;

  List<String> parameters = List.of();
  Route.Body body = Route.Body.IGNORED;
  Workload workload = Workload.FIXED;
  RequestKind kind = RequestKind.OTHER;
  @Nullable String label;
  boolean isForKeys;
  Route.Lanes lanes = Route.Lanes.CONTROL;
  Route.Streaming streaming = Route.Streaming.NONE;
  boolean injectsFaults;

  private RouteRow(
      String path, Permission permission, AtFollower atFollower, HttpMethod... methods) {
    this.methods = List.of(methods);
    this.path = path;
    this.isPrefix = path.length() > 1 && path.endsWith("/");
    this.permission = permission;
    this.atFollower = atFollower;
  }

  /** A route for GET and HEAD. */
  static RouteRow get(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower, HttpMethod.GET, HttpMethod.HEAD);
  }

  static RouteRow put(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower, HttpMethod.PUT);
  }

  static RouteRow post(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower, HttpMethod.POST);
  }

  static RouteRow patch(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower, HttpMethod.PATCH);
  }

  static RouteRow delete(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower, HttpMethod.DELETE);
  }

  static RouteRow anyMethod(String path, Permission permission, AtFollower atFollower) {
    return new RouteRow(path, permission, atFollower);
  }

  /** Adds query parameters. A write refuses all others. */
  RouteRow takes(QueryParameter... more) {
    parameters =
        Stream.concat(parameters.stream(), Stream.of(more).map(QueryParameter::text)).toList();
    return this;
  }

  /** Sets the body, and the workload that follows from it. */
  RouteRow body(Route.Body content) {
    body = content;
    return workload(
        switch (content) {
          case VALUE -> Workload.VALUE;
          case ITEMS, WATCHED_KEYS -> Workload.ITEMS;
          case IGNORED, REFUSED, SETTINGS, PEER_MESSAGE -> Workload.FIXED;
        });
  }

  RouteRow workload(Workload work) {
    workload = work;
    return this;
  }

  /** Marks a route that reads or writes keys, with its kind in the metrics and its label. */
  RouteRow forKeys(RequestKind countedAs, String name) {
    isForKeys = true;
    kind = countedAs;
    return labelled(name);
  }

  /** Includes the route in the activity report, under this name. */
  RouteRow labelled(String name) {
    label = name;
    return this;
  }

  RouteRow lanes(Route.Lanes toLeader) {
    lanes = toLeader;
    return this;
  }

  RouteRow streams(Route.Streaming response) {
    streaming = response;
    return this;
  }

  /** Marks a route that exists only if fault injection is enabled. */
  RouteRow injectsFaults() {
    injectsFaults = true;
    return this;
  }
}
