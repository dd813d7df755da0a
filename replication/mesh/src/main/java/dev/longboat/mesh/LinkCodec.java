package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import dev.longboat.rows.RangeSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Writes the terms of links as JSON, and reads them. A field with its usual value is left out,
/// because every heartbeat has them. Immutable; holds no state.
final class LinkCodec {
    /// The level of terms with notes.
    private static final int LEVEL = 2;

    private LinkCodec() {}

    static void write(JsonGenerator out, LinkReport report) {
        write(out, "terms", report.terms());
        writeRefused(out, report.refused());
        if (report.storeAheadMillis() > 0) {
            out.writeNumberProperty("ahead", report.storeAheadMillis());
        }
        MessageCodec.writeFlag(out, "quarantined", report.isQuarantined());
        MessageCodec.writeFlag(out, "asks", report.asks());
    }

    static LinkReport report(JsonNode in) {
        return new LinkReport(
                terms(in.path("terms")),
                refused(in),
                in.has("ahead") ? MessageCodec.number(in, "ahead") : 0,
                in.has("asks"),
                in.has("quarantined"));
    }

    static void write(JsonGenerator out, Agreement agreement) {
        write(out, "ours", agreement.ours());
        write(out, "theirs", agreement.theirs());
        writeRefused(out, agreement.refused());
        MessageCodec.writeFlag(out, "lost", agreement.holdsLostWrites());
    }

    static Agreement agreement(JsonNode in) {
        return new Agreement(terms(in.path("ours")), terms(in.path("theirs")), refused(in), in.has("lost"));
    }

    private static void writeRefused(JsonGenerator out, List<String> keys) {
        if (!keys.isEmpty()) {
            MessageCodec.writeWords(out, "refused", keys);
        }
    }

    private static List<String> refused(JsonNode in) {
        return in.path("refused")
                .valueStream()
                .limit(Agreement.REFUSED_MAX)
                .map(JsonNode::stringValue)
                .toList();
    }

    private static void write(JsonGenerator out, String name, LinkTerms terms) {
        if (terms.equals(LinkTerms.NONE)) {
            return;
        }
        out.writeObjectPropertyStart(name);
        out.writeNumberProperty("level", terms.hasNotes() ? LEVEL : LEVEL - 1);
        if (terms.isDirect()) {
            out.writeBooleanProperty("direct", true).writeNumberProperty("heartbeat", terms.heartbeatMillis());
        }
        terms.grants().ifPresent(grants -> write(out, grants));
        out.writeEndObject();
    }

    private static LinkTerms terms(JsonNode in) {
        long heartbeat = in.path("heartbeat").longValue(0);
        return new LinkTerms(
                in.path("level").longValue(0) >= LEVEL,
                in.has("direct"),
                Math.clamp(heartbeat, UpdatePublisher.HEARTBEAT_MILLIS, SiteOptions.HEARTBEAT_MAX.toMillis()),
                Optional.of(in).filter(it -> it.has("read")).map(LinkCodec::grants));
    }

    static byte[] encode(SiteGrants grants) {
        return MessageCodec.object(out -> write(out, grants));
    }

    static SiteGrants grants(byte[] json) {
        return grants(JsonMapper.shared().readTree(json));
    }

    private static SiteGrants grants(JsonNode in) {
        Function<String, RangeSet> keys = name -> new RangeSet(MessageCodec.list(in, name, MessageCodec::range));
        return new SiteGrants(keys.apply("read"), keys.apply("write"), keys.apply("admin"));
    }

    private static void write(JsonGenerator out, SiteGrants grants) {
        Consumer<KeyRange> range = keys -> MessageCodec.write(out, keys);
        MessageCodec.write(out, "read", grants.read().minus(grants.write()).ranges(), range);
        MessageCodec.write(out, "write", grants.write().minus(grants.admin()).ranges(), range);
        MessageCodec.write(out, "admin", grants.admin().ranges(), range);
    }
}
