package io.quorate.bench.tools;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * The heap bytes that each thread of another JVM has allocated. That JVM has our class path, and
 * runs this class as an agent. Unlike JMX, an agent opens no port.
 */
public record AllocatedBytes(Map<Long, Long> byThread) {

  /** Reads the current counts of a process, through files in {@code scratch}. */
  public static AllocatedBytes of(long pid, Path scratch) throws CommandException {
    try {
      Path report = Files.createTempFile(scratch, "allocated-", ".txt").toAbsolutePath();
      VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
      try {
        jvm.loadAgent(agentJar(scratch).toString(), report.toString());
      } finally {
        jvm.detach();
      }
      Map<Long, Long> byThread = new HashMap<>();
      for (String line : Files.readAllLines(report)) {
        String[] fields = line.split(" ", 2);
        byThread.put(Long.valueOf(fields[0]), Long.valueOf(fields[1]));
      }
      return new AllocatedBytes(byThread);
    } catch (IOException
        | AttachNotSupportedException
        | AgentLoadException
        | AgentInitializationException failed) {
      throw CommandException.failed("cannot read the allocations of a JVM: " + failed);
    }
  }

  private static Path agentJar(Path scratch) throws IOException {
    Path jar = scratch.resolve("agent.jar").toAbsolutePath();
    if (!Files.exists(jar)) {
      Manifest manifest = new Manifest();
      manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
      manifest.getMainAttributes().putValue("Agent-Class", AllocatedBytes.class.getName());
      new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }
    return jar;
  }

  /** Runs in the other JVM. Writes the ID and the bytes of each thread, except the agent's own. */
  public static void agentmain(String report) throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> lines = new ArrayList<>();
    for (long id : threads.getAllThreadIds()) {
      long bytes = threads.getThreadAllocatedBytes(id);
      if (bytes >= 0 && id != Thread.currentThread().getId()) {
        lines.add(id + " " + bytes);
      }
    }
    Files.write(Path.of(report), lines);
  }

  /** The bytes since an earlier reading, without those of threads that have ended. */
  public long since(AllocatedBytes earlier) {
    return byThread.entrySet().stream()
        .mapToLong(thread -> thread.getValue() - earlier.byThread.getOrDefault(thread.getKey(), 0L))
        .sum();
  }
}
