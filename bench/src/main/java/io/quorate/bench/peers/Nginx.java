package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** nginx with one worker, which responds to every request with 64 bytes from its configuration. */
public record Nginx(NodeProcess server, NodeUrl url) implements AutoCloseable {

  public static Nginx start(Bench bench) throws CommandException {
    int port = LoopbackPort.next();
    Path prefix = bench.scratch().resolve("nginx");
    Path file = prefix.resolve("nginx.conf");
    try {
      Files.createDirectories(prefix);
      Files.writeString(file, configuration(port));
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + file + ": " + failed.getMessage());
    }
    String nginx = Tool.NGINX.path();
    // Only flags that every version has: -e requires 1.19.5.
    NodeProcess server =
        bench.server("nginx", List.of(nginx, "-p", prefix.toString(), "-c", file.toString()));
    try {
      bench.awaitAccepting(server, port);
    } catch (CommandException failure) {
      server.close();
      throw failure;
    }
    return new Nginx(server, new NodeUrl(LocalCluster.HOST, port));
  }

  private static String configuration(int port) {
    return String.format(
        Locale.ROOT,
        """
        worker_processes 1;
        daemon off;
        pid nginx.pid;
        error_log error.log;
        events { worker_connections 2048; }
        http {
          access_log off;
          keepalive_requests 1000000000;
          client_body_temp_path body;
          proxy_temp_path proxy;
          fastcgi_temp_path fastcgi;
          uwsgi_temp_path uwsgi;
          scgi_temp_path scgi;
          server {
            listen %s:%d;
            location / { return 200 "%s"; }
          }
        }
        """,
        LocalCluster.HOST,
        port,
        "x".repeat(64));
  }

  @Override
  public void close() {
    server.close();
  }
}
