package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.data.Zoning;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link PeerFields} about zones. An empty text stands for no zone.
 *
 * <pre>
 *  zone      u8 11 | u16 | text zone of the sender; only in replies to heartbeats
 *  settings  u8 12 | u16 | u8 write zones | text leader zone
 *  labels    u8 13 | u16 | text zone of each member ...; only in heartbeats
 * </pre>
 *
 * @param zone null if the sender omits the field
 * @param labels empty if the sender omits the field
 */
record ZoneFields(@Nullable String zone, ZoneSettings settings, List<String> labels) {

  static final int ZONE = 11;
  static final int SETTINGS = 12;
  static final int LABELS = 13;

  static final ZoneFields NONE = new ZoneFields(null, ZoneSettings.NONE, List.of());

  static ZoneFields ofReply(@Nullable String zone, @Nullable ClusterSettings stored) {
    return zone == null && stored == null
        ? NONE
        : new ZoneFields(zone, stored == null ? ZoneSettings.NONE : stored.zones(), List.of());
  }

  static ZoneFields of(Membership members) {
    Zoning zoning = members.zoning();
    return new ZoneFields(
        null,
        zoning.settings(),
        zoning.labels().isEmpty() ? List.of() : zoning.zonesOf(members.urls()));
  }

  Membership applyTo(Membership members) {
    check(
        labels.isEmpty() || labels.size() == members.urls().size(),
        "number of zone labels",
        labels.size());
    return members.with(Zoning.of(settings, members.urls(), labels));
  }

  void write(ByteBuf out) {
    if (zone != null) {
      Fields.write(out, ZONE, value -> Bytes.writeText(value, zone));
    }
    if (!settings.equals(ZoneSettings.NONE)) {
      Fields.write(
          out,
          SETTINGS,
          value -> Bytes.writeText(value.writeByte(settings.writeZones()), settings.leaderZone()));
    }
    if (!labels.isEmpty()) {
      Fields.write(out, LABELS, value -> labels.forEach(label -> Bytes.writeText(value, label)));
    }
  }

  ZoneFields readZone(ByteBuf in) {
    return new ZoneFields(readName(in), settings, labels);
  }

  ZoneFields readSettings(ByteBuf in) {
    int count = need(in, 1).readUnsignedByte();
    check(count >= 1 && count <= ZoneSettings.MAX_ZONES, "number of write zones", count);
    return new ZoneFields(zone, new ZoneSettings(count, readName(in)), labels);
  }

  ZoneFields readLabels(ByteBuf in) {
    List<String> read = new ArrayList<>();
    while (in.isReadable()) {
      read.add(readName(in));
    }
    return new ZoneFields(zone, settings, read);
  }

  private static String readName(ByteBuf in) {
    String name = Bytes.readText(in);
    check(name.isEmpty() || ZoneSettings.isName(name), "length of a malformed zone", name.length());
    return name;
  }
}
