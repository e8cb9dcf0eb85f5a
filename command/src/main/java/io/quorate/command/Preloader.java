package io.quorate.command;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Threads;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Uses a second CPU for what Java does only once, while picocli loads. Has no other effect. */
final class Preloader {
  private Preloader() {}

  static void start() {
    if (Runtime.getRuntime().availableProcessors() > 1) {
      Threads.daemon("preloader", Preloader::run).start();
    }
  }

  private static void run() {
    // Java generates a class for each type of annotation, which no class cache can hold.
    for (Class<?> type : List.of(HelpCommand.class, ClientCommand.class, ClusterOptions.class)) {
      var unused = type.getAnnotations();
      for (Field field : type.getDeclaredFields()) {
        unused = field.getAnnotations();
      }
    }
    JsonObject.parse("{\"a\":[1]}".getBytes(StandardCharsets.UTF_8));
    try {
      SocketChannel.open().close();
    } catch (IOException failed) {
      // The command reports this if it needs a socket.
    }
  }
}
