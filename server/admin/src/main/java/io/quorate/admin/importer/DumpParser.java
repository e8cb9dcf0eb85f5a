package io.quorate.admin.importer;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import io.quorate.command.Formats;
import io.quorate.command.TextInput;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks input in any {@link DumpFormat}, and adds its entries to a spool one at a time. */
public final class DumpParser {
  private static final int MAX_KEY_BYTES = 512;
  public static final Duration MAX_TTL = Duration.ofDays(36_500);
  private static final byte[] EMPTY = {};

  /**
   * How to read the input.
   *
   * @param format null to detect it
   * @param etcdLeaseTtl for keys with an etcd lease; zero to skip them, null to refuse them
   * @param replacement applies to every key; null to keep the keys as they are
   * @param mustBeWhole whether to refuse an input in which missing entries would go unnoticed
   */
  public record Settings(
      @Nullable DumpFormat format,
      @Nullable Duration etcdLeaseTtl,
      boolean skipInvalidKeys,
      @Nullable PrefixReplacement replacement,
      boolean mustBeWhole) {}

  /** The fields of one entry, as far as they have been read. */
  private static final class Draft {
    final JsonLocation start;
    byte @Nullable [] key;
    byte @Nullable [] value;
    long expiresAtMillis = DumpEntry.NEVER;
    long graceMillis;
    String lease = "";
    boolean deleted;
    @Nullable Revision revision;

    /** A listing has the fields epoch and version beside its revision; a rollback file does not. */
    boolean isListed;

    /** Whether this is the first or last line of an export, whatever a filter has added to it. */
    boolean isMarker;

    Draft(JsonLocation start) {
      this.start = start;
    }
  }

  private interface FieldReader {
    void read(String name, Draft entry) throws IOException, CommandException;
  }

  private final JsonInput in;
  private final Settings settings;

  /** If so, an entry of another format is an error: its text could pass for Base64. */
  private final boolean guessedConsul;

  private final Spool spool;
  private final Tally tally;
  private final DumpMarkers markers = new DumpMarkers();
  private boolean isFirstObject = true;
  private long entries;
  private boolean hasValues;

  private DumpParser(JsonInput in, DumpFormat format, Settings settings, Spool spool, Tally tally) {
    this.in = in;
    this.settings = settings;
    this.guessedConsul = format == DumpFormat.CONSUL && settings.format() == null;
    this.spool = spool;
    this.tally = tally;
  }

  /** Reads the input to its end, or to its first error. Returns whether it has any JSON. */
  public static boolean parse(InputStream input, Settings settings, Spool spool, Tally tally)
      throws IOException, CommandException {
    // Jackson would take a mark for text if nothing follows it, as in an empty file.
    try (var bytes = new RewindableInput(TextInput.skipMark(input), spool.directory())) {
      return parseJson(bytes, settings, spool, tally);
    } catch (CharConversionException binary) {
      throw CommandException.badUsage(JsonInput.NOT_UNICODE);
    }
  }

  private static boolean parseJson(
      RewindableInput bytes, Settings settings, Spool spool, Tally tally)
      throws IOException, CommandException {
    DumpFormat format =
        settings.format() == null ? DumpFormat.detect(bytes.preview()) : settings.format();
    JsonInput in = new JsonInput(bytes.rewind());
    DumpParser parser = new DumpParser(in, format, settings, spool, tally);
    try {
      switch (format) {
        case QUORATE -> parser.readEntries(parser::readOwnField, null);
        case CONSUL -> parser.readEntries(parser::readConsulField, EMPTY);
        case ETCD -> parser.readEtcdResponses();
        case OBJECT -> parser.readPlainObject();
      }
    } catch (JsonProcessingException invalid) {
      throw in.syntaxError(invalid);
    }
    parser.markers.requireComplete(!settings.mustBeWhole());
    return !in.isBlank();
  }

  /** Reads to the end of the current array, or of the input. */
  private void readEntries(FieldReader fields, byte @Nullable [] defaultValue)
      throws IOException, CommandException {
    while (in.nextElement()) {
      if (in.is(JsonToken.START_ARRAY)) {
        readEntries(fields, defaultValue);
        continue;
      }
      in.require(JsonToken.START_OBJECT, "an object with a key and a value");
      Draft entry = new Draft(in.location());
      Set<String> seen = new HashSet<>();
      boolean onlyNulls = true;
      while (in.nextField()) {
        // PowerShell and Consul's HTTP API capitalize the names.
        String name = in.name().toLowerCase(Locale.ROOT);
        if (!seen.add(name)) {
          throw in.error("the field '" + name + "' is repeated; give each key its own object");
        }
        if (!in.is(JsonToken.VALUE_NULL)) {
          onlyNulls = false;
          fields.read(name, entry);
        }
      }
      if (guessedConsul
          && (!seen.contains("flags") || !Collections.disjoint(seen, DumpFormat.OWN_FIELDS))) {
        throw JsonInput.error(
            entry.start,
            "the first entry is of Consul, but this one is not; import each format by itself");
      }
      if (onlyNulls && seen.contains("key")) {
        entry.isMarker = markers.acceptNulls(isFirstObject);
      }
      isFirstObject = false;
      if (!entry.isMarker) {
        if (settings.mustBeWhole() && in.isAtTopLevel() && !markers.isOpen()) {
          throw JsonInput.error(
              entry.start,
              "nothing would show if these lines were cut off, and --prune would delete the missing"
                  + " keys; put them in one JSON array, or between the lines "
                  + DumpMarkers.BEGIN
                  + " and "
                  + DumpMarkers.END);
        }
        hasValues |= entry.value != null;
        if (entry.value == null) {
          entry.value = defaultValue;
        }
        add(entry);
      }
    }
  }

  private void readOwnField(String name, Draft entry) throws IOException, CommandException {
    switch (name) {
      case "key" -> entry.key = in.utf8(in.text());
      case "value", "value_base64" -> {
        if (entry.value != null) {
          throw in.error("value and value_base64 exclude each other; give one of them");
        }
        entry.value = name.equals("value") ? in.value() : in.base64();
      }
      case "expires_at_ms" -> entry.expiresAtMillis = readExpiry();
      case "grace_ms" -> entry.graceMillis = readGrace();
      case "lease" -> {
        entry.lease = in.text();
        if (keyProblem(in.utf8(entry.lease)) != null) {
          throw in.error("lease takes a key of 1 to 512 bytes");
        }
      }
      case "deleted" -> {
        in.require(JsonToken.VALUE_TRUE, "true; omit the field deleted for a key with a value");
        entry.deleted = true;
      }
      case "revision" -> entry.revision = readRevision();
      case "epoch", "version" -> {
        entry.isListed = true;
        in.skip();
      }
      case DumpMarkers.FIELD -> {
        markers.read(in);
        entry.isMarker = true;
      }
      case "incomplete" -> throw in.error("the export failed at this point; run it again");
      default ->
          throw in.error(
              "unknown field '"
                  + in.name()
                  + "'; use key, value, value_base64, expires_at_ms, grace_ms or lease");
    }
  }

  /** Null for another tool's revision, which is ignored. */
  private @Nullable Revision readRevision() throws IOException, CommandException {
    if (!in.is(JsonToken.VALUE_STRING)) {
      in.skip();
      return null;
    }
    try {
      return Revision.parse(in.text());
    } catch (IllegalArgumentException foreign) {
      return null;
    }
  }

  private long readExpiry() throws IOException, CommandException {
    return readMillis(
        System.currentTimeMillis() + MAX_TTL.toMillis(),
        "expires_at_ms takes milliseconds since 1970, at most 100 years from now; omit it for no expiry");
  }

  private long readGrace() throws IOException, CommandException {
    return readMillis(
        MAX_TTL.toMillis(),
        "grace_ms takes milliseconds above 0, at most 100 years; omit it for no grace period");
  }

  private long readMillis(long max, String error) throws IOException, CommandException {
    String text = in.text();
    try {
      long millis = new BigDecimal(text).longValueExact();
      if (millis > 0 && millis <= max) {
        return millis;
      }
    } catch (NumberFormatException | ArithmeticException notAnInteger) {
      // Reported below.
    }
    throw in.error(error);
  }

  private void readConsulField(String name, Draft entry) throws IOException, CommandException {
    switch (name) {
      case "key" -> entry.key = in.utf8(in.text());
      case "value" -> entry.value = in.base64();
      case "flags" -> tally.add(Tally.Count.DROPPED_FLAGS, in.isZero() ? 0 : 1);
      case "session" -> {
        if (!in.text().isEmpty()) {
          throw in.error(
              "a session holds this key, and may delete it when it ends; remove the entry, or its"
                  + " field Session to keep the key for ever");
        }
      }
      default -> in.skip();
    }
  }

  private void readEtcdResponses() throws IOException, CommandException {
    boolean more = false;
    while (in.nextElement()) {
      in.require(JsonToken.START_OBJECT, "the output of etcdctl get -w json");
      more = false;
      while (in.nextField()) {
        switch (in.name()) {
          case "kvs" -> {
            in.require(JsonToken.START_ARRAY, "an array of keys");
            readEntries(this::readEtcdField, EMPTY);
          }
          case "more" -> more = in.is(JsonToken.VALUE_TRUE);
          case "header", "count" -> in.skip();
          default ->
              throw in.error(
                  "etcdctl get -w json has no field '"
                      + in.name()
                      + "'; import its output unchanged");
        }
      }
    }
    // etcd omits an empty value, so only the whole file shows that all values were left out.
    boolean hasOnlyKeys = entries > 1 && !hasValues && settings.format() == null;
    if (hasOnlyKeys || (more && (settings.format() == null || settings.mustBeWhole()))) {
      throw CommandException.badUsage(
          more
              ? "etcd has more keys; run etcdctl without --limit"
              : "no key has a value; run etcdctl without --keys-only");
    }
  }

  private void readEtcdField(String name, Draft entry) throws IOException, CommandException {
    switch (name) {
      case "key" -> entry.key = in.base64();
      case "value" -> entry.value = in.base64();
      case "lease" -> {
        if (in.isZero()) {
          return;
        }
        Duration ttl = settings.etcdLeaseTtl();
        if (ttl == null) {
          throw in.error(
              "this key has a lease, whose time etcd's output lacks; give such keys a time to live"
                  + " with --etcd-leases 5m, or leave them out with --etcd-leases skip");
        }
        tally.add(Tally.Count.DROPPED_LEASES, 1);
        entry.expiresAtMillis =
            ttl.isZero() ? DumpEntry.OMITTED : System.currentTimeMillis() + ttl.toMillis();
      }
      default -> in.skip();
    }
  }

  private void readPlainObject() throws IOException, CommandException {
    if (!in.nextElement()) {
      return;
    }
    in.require(JsonToken.START_OBJECT, "a JSON object; import --help lists the formats");
    JsonLocation start = in.location();
    while (in.nextField()) {
      if (in.is(JsonToken.VALUE_NULL)) {
        throw in.error("'" + in.name() + "' is null; give it a value, or remove it");
      }
      Draft entry = new Draft(in.location());
      entry.key = in.utf8(in.name());
      entry.value = in.value();
      add(entry);
    }
    if (in.nextElement()) {
      throw JsonInput.error(
          start,
          "this object lacks the field key or value, and more JSON follows on line "
              + in.location().getLineNr()
              + "; give each object both fields, or merge all into one");
    }
  }

  private void add(Draft entry) throws CommandException {
    if (entry.key == null) {
      throw JsonInput.error(entry.start, "the entry has no key; add the field key");
    }
    if (entry.deleted) {
      if (entry.value != null
          || !entry.lease.isEmpty()
          || entry.expiresAtMillis != DumpEntry.NEVER) {
        throw JsonInput.error(
            entry.start,
            "a deleted key has no value, expiry or lease; remove them, or the field deleted");
      }
      entry.value = EMPTY;
    }
    if (entry.value == null) {
      throw JsonInput.error(
          entry.start,
          "the entry has no value; add one, use export or list --json --values, or begin your jq filter with select(.key)");
    }
    if (!entry.lease.isEmpty() && entry.expiresAtMillis != DumpEntry.NEVER) {
      throw JsonInput.error(
          entry.start, "lease and expires_at_ms exclude each other; give one of them");
    }
    if (entry.graceMillis != 0 && entry.expiresAtMillis == DumpEntry.NEVER) {
      throw JsonInput.error(entry.start, "grace_ms extends a time to live; add expires_at_ms");
    }
    var parsed =
        new DumpEntry(
            entry.key,
            entry.value,
            entry.expiresAtMillis,
            entry.graceMillis,
            entry.lease,
            entry.deleted,
            entry.isListed ? null : entry.revision,
            entry.start.getLineNr());
    PrefixReplacement replacement = settings.replacement();
    if (replacement != null) {
      parsed = replace(replacement, parsed, entry.start);
    }
    String problem = keyProblem(parsed.key());
    if (problem == null) {
      spool.add(parsed);
    } else if (settings.skipInvalidKeys()) {
      tally.add(Tally.Count.INVALID, 1);
    } else {
      throw JsonInput.error(entry.start, problem + "; rename it, or give --skip-invalid-keys");
    }
    entries++;
    tally.onChecked();
  }

  /** Refuses a key outside the prefix: after a typo, the import would overwrite the originals. */
  private static DumpEntry replace(PrefixReplacement replacement, DumpEntry entry, JsonLocation at)
      throws CommandException {
    if (!replacement.appliesTo(entry)) {
      throw JsonInput.error(
          at,
          "the key '"
              + Formats.visible(entry.keyText())
              + "' does not begin with '"
              + Formats.visible(replacement.from().toString())
              + "'; correct --replace-prefix, or export only that prefix");
    }
    if (entry.lostRevision() != null) {
      throw JsonInput.error(
          at, "a rollback file's revision applies only to its own key; remove the field revision");
    }
    DumpEntry replaced = replacement.apply(entry);
    if (entry.isLeased() && keyProblem(replaced.lease().getBytes(StandardCharsets.UTF_8)) != null) {
      throw JsonInput.error(
          at, "the lease's new key would not have 1 to 512 bytes; correct --replace-prefix");
    }
    return replaced;
  }

  private static @Nullable String keyProblem(byte[] key) {
    if (key.length == 0 || key.length > MAX_KEY_BYTES) {
      return "the key has " + key.length + " bytes instead of 1 to " + MAX_KEY_BYTES;
    }
    return Arrays.equals(
            key, new String(key, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8))
        ? null
        : "the key " + Base64.getEncoder().encodeToString(key) + " (Base64) is not UTF-8";
  }
}
