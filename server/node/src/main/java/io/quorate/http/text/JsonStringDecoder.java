package io.quorate.http.text;

import org.jspecify.annotations.Nullable;

/**
 * Decodes a large JSON string (RFC 8259, section 7) directly to UTF-8. Decoding to characters first
 * would need six times the memory. Syntax errors are left to the parser, which skips over the
 * string afterwards.
 */
public final class JsonStringDecoder {

  private static final int ESCAPE_BYTES = 6;

  private final byte[] json;

  /** Null during the first pass, which only measures the length. */
  private byte @Nullable [] text;

  private int length;

  private JsonStringDecoder(byte[] json) {
    this.json = json;
  }

  /**
   * Decodes the string whose opening quote is at this index. Null if it has an unpaired surrogate.
   */
  public static byte @Nullable [] utf8(byte[] json, int quote) {
    JsonStringDecoder decoder = new JsonStringDecoder(json);
    if (!decoder.read(quote + 1)) {
      return null;
    }
    byte[] text = new byte[decoder.length];
    decoder.text = text;
    decoder.length = 0;
    decoder.read(quote + 1);
    return text;
  }

  /** Returns false on an unpaired surrogate. */
  private boolean read(int start) {
    int at = start;
    while (at < json.length && json[at] != '"') {
      if (json[at] != '\\') {
        if (json[at] == (byte) 0xed && at + 1 < json.length && (json[at + 1] & 0xe0) == 0xa0) {
          return false;
        }
        add(json[at]);
        at++;
      } else if (at + 1 < json.length && json[at + 1] == 'u') {
        int unit = unit(at);
        at += ESCAPE_BYTES;
        if (Character.isHighSurrogate((char) unit) && Character.isLowSurrogate((char) unit(at))) {
          addCharacter(Character.toCodePoint((char) unit, (char) unit(at)));
          at += ESCAPE_BYTES;
        } else if (Character.isSurrogate((char) unit)) {
          return false;
        } else {
          addCharacter(unit);
        }
      } else {
        add(at + 1 < json.length ? unescape(json[at + 1]) : 0);
        at += 2;
      }
    }
    return true;
  }

  /** Returns the code unit of the Unicode escape at this index, or 0 if there is none. */
  private int unit(int at) {
    if (at + ESCAPE_BYTES > json.length || json[at] != '\\' || json[at + 1] != 'u') {
      return 0;
    }
    int unit = 0;
    for (int digit = at + 2; digit < at + ESCAPE_BYTES; digit++) {
      unit = unit << 4 | (PercentEncoding.hexDigit((char) (json[digit] & 0xff)) & 15);
    }
    return unit;
  }

  private static int unescape(byte letter) {
    return switch (letter) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> letter;
    };
  }

  private void addCharacter(int character) {
    if (character < 0x80) {
      add(character);
    } else if (character < 0x800) {
      add(0xc0 | character >> 6);
      add(0x80 | (character & 0x3f));
    } else {
      if (character < 0x10000) {
        add(0xe0 | character >> 12);
      } else {
        add(0xf0 | character >> 18);
        add(0x80 | (character >> 12 & 0x3f));
      }
      add(0x80 | (character >> 6 & 0x3f));
      add(0x80 | (character & 0x3f));
    }
  }

  private void add(int value) {
    if (text != null) {
      text[length] = (byte) value;
    }
    length++;
  }
}
