package io.quorate.client.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ResponseDecoderTest {

  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final String PLAIN =
      OK + "etag: \"1.2\"\r\ncontent-length: 2\r\nconnection: keep-alive\r\n\r\n{}";

  private static final List<String> RESPONSES =
      List.of(
          PLAIN,
          OK + "content-length: 0\r\n\r\n",
          OK + "content-length: " + PLAIN.length() + "\r\n\r\n" + PLAIN,
          OK + "etags: 0\r\netag:  1 \r\netag: 2\r\ncontent-length: 1\r\n\r\nx",
          OK + "content-length: 1\r\nconnection: close\r\n\r\nx",
          OK + "content-length: 1\r\nConnection: close\r\n\r\nx",
          OK + "content-length: 1\r\nconnection: keep-alive, close\r\n\r\nx",
          OK + "content-length: 1\r\netag: folded\r\n line\r\n\r\nx",
          OK + "content-length: 1\r\netag: " + "long".repeat(100) + "\r\n\r\nx",
          OK + "content-length: 1\r\ntransfer-encoding: chunked\r\n\r\n2\r\nxy\r\n0\r\n\r\n",
          OK + "content-length: 1\r\ncontent-length: 2\r\n\r\nxy",
          OK + "content-length: one\r\n\r\nx",
          OK + "content-length: 4294967297\r\n\r\nx",
          OK + "content-length: 1\n\nx",
          OK + "\r\nuntil the connection is closed",
          "HTTP/1.1 100 Continue\r\n\r\n",
          "HTTP/1.1 404 Not Found\r\ncontent-length: 1\r\n\r\nx",
          "HTTP/1.0 200 OK\r\ncontent-length: 1\r\n\r\nx");

  @Test
  void agreesWithNettyWhereverTheStreamIsSplit() {
    for (String response : RESPONSES) {
      String stream = PLAIN + response + PLAIN;
      for (int split = 0; split < stream.length(); split++) {
        assertThat(decode(stream, split, true))
            .as("%s split at %s", response, split)
            .isNotEmpty()
            .isEqualTo(decode(stream, split, false));
      }
    }
  }

  @Test
  void returnsToTheFastPathAfterAnotherResponse() {
    EmbeddedChannel channel = new EmbeddedChannel(new ResponseDecoder(100));
    receive(channel, PLAIN + "HTTP/1.1 204 No Content\r\n\r\n" + PLAIN);
    assertThat(channel.inboundMessages()).filteredOn(Response.class::isInstance).hasSize(2);
    channel.finishAndReleaseAll();
  }

  private static void receive(EmbeddedChannel channel, String text) {
    if (channel.isOpen()) {
      channel.writeInbound(Unpooled.copiedBuffer(text, ISO_8859_1));
    }
  }

  private static List<Object> decode(String stream, int split, boolean fastPath) {
    List<Object> seen = new ArrayList<>();
    ResponseReader reader = new ResponseReader();
    reader.start(
        new ResponseReader.Listener() {
          @Override
          public void onResponse(Response response, boolean keepAlive) {
            seen.add(
                List.of(response.status(), response.header("ETag"), response.text(), keepAlive));
            seen.add(new TreeMap<>(response.headers()));
          }

          @Override
          public void onWritable() {}

          @Override
          public void onFailure(Throwable cause) {
            seen.add(cause.toString());
          }
        });
    EmbeddedChannel channel = new EmbeddedChannel(reader);
    if (!fastPath) {
      channel.pipeline().replace(ResponseDecoder.class, "netty", new HttpResponseDecoder());
    }
    receive(channel, stream.substring(0, split));
    receive(channel, stream.substring(split));
    channel.finishAndReleaseAll();
    return seen;
  }
}
