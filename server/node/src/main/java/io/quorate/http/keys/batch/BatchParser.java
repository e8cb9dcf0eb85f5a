package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.core.data.Key;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteLists;
import io.quorate.error.ErrorCode;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.ValidationErrors;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the body of a batch or of a list of writes: a JSON array of {@link BatchItemParser items}.
 * In a batch, no two write the same key. Any error rejects the entire body.
 */
final class BatchParser {

  static final int MAX_ITEMS = 1000;

  /**
   * How far the encoded size of the items in the log and in replication may exceed the body limit.
   */
  private static final int SLACK_BYTES = 4 << 10;

  private final byte[] body;
  private final ValidationErrors errors;
  private final boolean isList;
  private final List<Change> changes = new ArrayList<>();
  private final Map<Key, Integer> positions = new HashMap<>();
  private long bytes;

  /** The 1-based position of the current item; 0 before the first. */
  private int position;

  private BatchParser(byte[] body, boolean isList, ValidationErrors errors) {
    this.body = body;
    this.isList = isList;
    this.errors = errors;
  }

  /**
   * Returns the changes in the body.
   *
   * @param maxValueBytes the maximum value size, which is also the approximate limit for all items
   *     together, because replication and the log are sized for one such write
   */
  static List<Change> read(byte[] body, int maxValueBytes, ValidationErrors errors) {
    var batch = new BatchParser(body, /* isList= */ false, errors);
    batch.readBody();
    return batch.checkSize(maxValueBytes);
  }

  /** As {@link #read(byte[], int, ValidationErrors)}, for a list of writes. */
  static List<Change> readList(byte[] body, int maxValueBytes, ValidationErrors errors) {
    var list = new BatchParser(body, /* isList= */ true, errors);
    list.readBody();
    return list.checkSize(maxValueBytes);
  }

  private void readBody() {
    List<Change> plain = PlainItems.tryRead(body, MAX_ITEMS);
    if (plain == null) {
      readJson();
      return;
    }
    while (position < plain.size() && !errors.any()) {
      accept(plain.get(position++));
    }
  }

  private void readJson() {
    try (JsonParser parser = JsonText.FACTORY.createParser(body)) {
      read(parser);
    } catch (JsonProcessingException malformed) {
      itemError("the body is not a JSON list: " + JsonText.describe(malformed));
    } catch (CharConversionException otherEncoding) {
      itemError("the body is not a JSON list: it is not UTF-8");
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private List<Change> checkSize(int maxValueBytes) {
    long maxBytes = (long) maxValueBytes + SLACK_BYTES;
    if (bytes > maxBytes) {
      errors.add(
          ErrorCode.TOO_LARGE,
          "the batch has "
              + bytes
              + " bytes: keys, values and "
              + MutationCodec.BATCH_OVERHEAD_BYTES
              + " for each item; a batch may have up to "
              + maxBytes);
    }
    return changes;
  }

  private void read(JsonParser parser) throws IOException {
    if (parser.nextToken() != JsonToken.START_ARRAY) {
      errors.badRequest("the body is not a JSON list");
    }
    while (!errors.any() && parser.nextToken() != JsonToken.END_ARRAY) {
      if (position == MAX_ITEMS) {
        errors.badRequest(
            "the list has more than " + MAX_ITEMS + " items; a batch takes 1 to " + MAX_ITEMS);
      } else {
        position++;
        readItem(parser);
      }
    }
    if (!errors.any() && changes.isEmpty()) {
      errors.badRequest("the list is empty; a batch takes 1 to " + MAX_ITEMS + " items");
    } else if (!errors.any() && parser.nextToken() != null) {
      errors.badRequest("the body continues after the JSON list");
    }
  }

  private void readItem(JsonParser parser) throws IOException {
    if (isList && parser.currentToken() == JsonToken.VALUE_NULL) {
      add(WriteLists.NOTHING);
      return;
    }
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      itemError("it is not a JSON object");
      return;
    }
    ValidationErrors itemErrors = new ValidationErrors();
    Change change = BatchItemParser.read(parser, body, itemErrors);
    if (itemErrors.any()) {
      itemError(itemErrors.detail());
      return;
    }
    accept(change);
  }

  private void accept(Change change) {
    add(change);
    if (isList) {
      if (!WriteLists.accepts(change)) {
        itemError(
            "a list of writes takes put, delete and add, without a condition, a lease or ttl=keep; use a single write or a batch");
      }
      return;
    }
    Integer duplicate = change.writes() ? positions.putIfAbsent(change.key(), position) : null;
    if (duplicate != null) {
      itemError("its key is also that of item " + duplicate + "; a batch writes each key once");
    }
  }

  private void add(Change change) {
    byte[] value = change.value();
    bytes += MutationCodec.BATCH_OVERHEAD_BYTES + (long) change.key().bytes().length;
    bytes += value == null ? 0 : value.length;
    bytes += change.hasSum() ? Operation.Add.MAX_VALUE_BYTES + Long.BYTES : 0;
    changes.add(change);
  }

  private void itemError(String message) {
    errors.badRequest(position == 0 ? message : "item " + position + ": " + message);
  }
}
