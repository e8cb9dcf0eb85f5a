package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listings with {@code end}, {@code reverse}, {@code delimiter} and {@code count}. */
final class RangeListTest {
  private final Wire wire = new Wire(new TestLeader(1));

  private void put(String... keys) {
    for (String key : keys) {
      assertThat(wire.put("/v1/kv/" + key, "v").status()).isEqualTo(200);
    }
  }

  private String list(String query) {
    ReceivedResponse response = wire.call("GET", "/v1/kv?" + query);
    assertThat(response.headers()).doesNotContainKey("ignored-parameters");
    return response
        .text()
        .replaceAll(",\"(version|epoch|revision)\":[0-9.\"]+", "")
        .replace('"', '\'');
  }

  @Test
  void descendingListingStartsBelowItsEndAndContinuesAfterNext() {
    put("a", "b", "c", "d");
    assertThat(list("after=a&end=c")).isEqualTo("{'keys':[{'key':'b'}],'next':null}");
    assertThat(list("reverse=true&end=d&limit=2"))
        .isEqualTo("{'keys':[{'key':'c'},{'key':'b'}],'next':'b'}");
    assertThat(list("reverse=true&end=d&after=b")).isEqualTo("{'keys':[{'key':'a'}],'next':null}");
  }

  @Test
  void delimiterShowsOneLevel() {
    put("t/a/1", "t/a/2", "t/b", "t/c/1", "u");
    assertThat(list("prefix=t/&delimiter=/&limit=1"))
        .isEqualTo("{'keys':[],'prefixes':['t/a/'],'next':'t/a/'}");
    assertThat(list("prefix=t/&delimiter=/&after=t/a/&values=true"))
        .isEqualTo("{'keys':[{'key':'t/b','value':'v'}],'prefixes':['t/c/'],'next':null}");
    assertThat(list("prefix=t/&delimiter=/&count=true")).isEqualTo("{'count':3}");
  }

  @Test
  void countSpansPagesWhateverTheLimit() {
    for (int i = 1000; i < 2100; i++) {
      put("k" + i);
    }
    wire.call("DELETE", "/v1/kv/k1500");
    assertThat(list("count=true&limit=1&min_version=1.1101")).isEqualTo("{'count':1099}");
    assertThat(list("count=true&reverse=true&end=k2050")).isEqualTo("{'count':1049}");
    assertThat(list("count=true&prefix=none")).isEqualTo("{'count':0}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reverse=1", "count=", "end=%ff", "delimiter=%", "min_version=7"})
  void invalidParameterIsNamed(String query) {
    ReceivedResponse response = wire.call("GET", "/v1/kv?" + query);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.text()).contains("\"detail\":\"" + query.substring(0, query.indexOf('=')));
  }
}
