package io.quorate.command.credentials;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.util.Arrays;

/**
 * Wraps older forms of private keys in PKCS #8, the only form that Java reads. The usual library
 * for this would double the size of the jar.
 *
 * <pre>
 *  PKCS #8   SEQUENCE { INTEGER 0, SEQUENCE { algorithm, parameters }, OCTET STRING { key } }
 *  PKCS #1   the key itself; its parameters are NULL
 *  SEC 1     SEQUENCE { INTEGER 1, OCTET STRING, [0] { parameters }, ... }, also the key itself
 * </pre>
 *
 * Each element is a tag, a length and that many bytes (ITU-T X.690).
 */
final class Pkcs8 {

  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final int PARAMETERS = 0xa0;

  /** Object identifier 1.2.840.113549.1.1.1, and NULL. */
  private static final byte[] RSA = {
    0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0
  };

  /** Object identifier 1.2.840.10045.2.1. */
  private static final byte[] EC = {
    0x06, 0x07, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x02, 0x01
  };

  private Pkcs8() {}

  static byte[] ofRsa(byte[] pkcs1) {
    return wrapped(RSA, pkcs1);
  }

  static byte[] ofEc(byte[] sec1) throws GeneralSecurityException {
    try {
      int at = contentOf(sec1, 0);
      while (at < sec1.length) {
        int end = contentOf(sec1, at) + lengthOf(sec1, at);
        if (end <= at || end > sec1.length) {
          throw new GeneralSecurityException("has a damaged key");
        }
        if ((sec1[at] & 0xff) == PARAMETERS) {
          byte[] curve = Arrays.copyOfRange(sec1, contentOf(sec1, at), end);
          return wrapped(joined(EC, curve), sec1);
        }
        at = end;
      }
    } catch (ArrayIndexOutOfBoundsException truncated) {
      throw new GeneralSecurityException("has a damaged key", truncated);
    }
    throw new GeneralSecurityException("has a key that does not name its curve");
  }

  private static byte[] wrapped(byte[] algorithm, byte[] key) {
    byte[] version = element(INTEGER, new byte[1]);
    return element(
        SEQUENCE,
        joined(version, joined(element(SEQUENCE, algorithm), element(OCTET_STRING, key))));
  }

  private static byte[] element(int tag, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int length = content.length;
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    out.writeBytes(content);
    return out.toByteArray();
  }

  private static byte[] joined(byte[] one, byte[] other) {
    byte[] both = Arrays.copyOf(one, one.length + other.length);
    System.arraycopy(other, 0, both, one.length, other.length);
    return both;
  }

  /** Where the content of the element at this index begins. */
  private static int contentOf(byte[] bytes, int at) {
    int first = bytes[at + 1] & 0xff;
    return at + 2 + (first > 0x7f ? first & 0x7f : 0);
  }

  private static int lengthOf(byte[] bytes, int at) {
    int first = bytes[at + 1] & 0xff;
    if (first <= 0x7f) {
      return first;
    }
    int length = 0;
    for (int i = at + 2; i < contentOf(bytes, at); i++) {
      length = (length << 8) | (bytes[i] & 0xff);
    }
    return length;
  }
}
