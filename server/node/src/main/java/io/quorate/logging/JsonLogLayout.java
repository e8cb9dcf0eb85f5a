package io.quorate.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Writes log events as JSON, one object per line, including any stack trace:
 *
 * <pre>
 *  {"time":"2026-01-31T11:00:00.000Z","level":"INFO","logger":"io.quorate.replication.RoleLog",
 *   "node":"leader:8080","epoch":1,"message":"leading with epoch 1 from version 0 on"}
 * </pre>
 *
 * {@code node} and {@code epoch} are present once they are known, {@code exception} if there is
 * one.
 */
final class JsonLogLayout extends LayoutBase<ILoggingEvent> {

  private final JsonFactory json = new JsonFactory();
  private final DateTimeFormatter time =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  @Override
  public String doLayout(ILoggingEvent event) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (JsonGenerator fields = json.createGenerator(line)) {
      fields.writeStartObject();
      write(fields, event);
      fields.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    line.write('\n');
    return line.toString(StandardCharsets.UTF_8);
  }

  private void write(JsonGenerator fields, ILoggingEvent event) throws IOException {
    fields.writeStringField("time", time.format(Instant.ofEpochMilli(event.getTimeStamp())));
    fields.writeStringField("level", event.getLevel().toString());
    fields.writeStringField("logger", event.getLoggerName());
    NodeLogContext facts = NodeLogContext.of(getContext());
    if (facts != null) {
      fields.writeStringField("node", facts.node());
      long epoch = facts.epoch().getAsLong();
      if (epoch > 0) {
        fields.writeNumberField("epoch", epoch);
      }
    }
    fields.writeStringField("message", event.getFormattedMessage());
    IThrowableProxy thrown = event.getThrowableProxy();
    if (thrown != null) {
      fields.writeStringField("exception", ThrowableProxyUtil.asString(thrown));
    }
  }
}
