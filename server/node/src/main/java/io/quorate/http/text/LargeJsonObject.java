package io.quorate.http.text;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Produces a JSON object with one large value incrementally. A piece may be empty, which bounds the
 * work per event loop task.
 */
public final class LargeJsonObject implements Iterator<byte[]> {

  private enum Stage {
    BEFORE,
    VALUE,
    ENDED
  }

  private final byte[] before;
  private final JsonValueEncoder value;
  private final byte[] after;
  private Stage stage = Stage.BEFORE;

  /**
   * @param before everything before the value's field, including the comma
   * @param after everything after the value, starting with the comma
   */
  public LargeJsonObject(byte[] before, JsonValueEncoder value, byte[] after) {
    this.before = before;
    this.value = value;
    this.after = after;
  }

  @Override
  public boolean hasNext() {
    return stage != Stage.ENDED;
  }

  @Override
  public byte[] next() {
    switch (stage) {
      case BEFORE -> {
        stage = Stage.VALUE;
        return before;
      }
      case VALUE -> {
        byte[] piece = value.next();
        if (piece == null) {
          stage = Stage.ENDED;
          return after;
        }
        return piece;
      }
      default -> throw new NoSuchElementException();
    }
  }
}
