package dev.longboat.mesh;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.rows.UpdateTags;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Writes messages as JSON, and reads them. `docs/formats/sites.md` describes every field. A reader
/// ignores fields that it does not know. Immutable; holds no state.
final class MessageCodec {
    private static final int FORMAT = 1;
    private static final String BASE64 = "_base64";
    private static final JsonMapper JSON = JsonMapper.shared();

    private MessageCodec() {}

    static byte[] encode(Envelope envelope) {
        return object(out -> {
            out.writeStringProperty("from", envelope.from());
            envelope.to().ifPresent(to -> out.writeStringProperty("to", to));
            out.writeNumberProperty("format", FORMAT);
            write(out, "at", envelope.at());
            out.writeNumberProperty("number", envelope.number());
            out.writeNumberProperty("time", envelope.wallMillis());
            writeWords(out, "share", envelope.share().prefixes());
            LinkCodec.write(out, envelope.link());
            switch (envelope.message()) {
                case Message.Push push -> write(out, push);
                case Message.PullRequest request -> write(out, request);
                case Message.PullPage page -> write(out, page);
            }
        });
    }

    /// @throws IllegalArgumentException when this is no message that this build reads
    static Envelope decode(byte[] bytes) {
        try {
            JsonNode in = JSON.readTree(bytes);
            if (number(in, "format") != FORMAT) {
                throw new IllegalArgumentException("a message of format " + number(in, "format"));
            }
            return new Envelope(
                    site(in, "from"),
                    Optional.of(in).filter(it -> it.has("to")).map(it -> site(it, "to")),
                    watermark(in.required("at")),
                    number(in, "number"),
                    in.required("time").longValue(),
                    new Share(Share.check(words(in, "share"))),
                    LinkCodec.report(in),
                    message(in));
        } catch (JacksonException | InvalidRequestException | ArithmeticException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Message message(JsonNode in) {
        return switch (in.required("type").stringValue()) {
            case "news" ->
                new Message.Push(
                        number(in, "after"),
                        batch(in),
                        watermarks(in, "has"),
                        words(in, "hears"),
                        numbers(in, "rallies"),
                        numbers(in, "acks"));
            case "want" ->
                new Message.PullRequest(
                        number(in, "pull"),
                        Math.toIntExact(number(in, "page")),
                        Math.toIntExact(number(in, "bytes")),
                        watermarks(in, "has"),
                        watermark(in, "received"),
                        in.has("after")
                                ? new Message.Follow(number(in, "after"))
                                : new Message.Compare(list(in, "digests", MessageCodec::digest)));
            case "page" ->
                new Message.PullPage(
                        number(in, "pull"),
                        number(in, "loan"),
                        Math.toIntExact(number(in, "page")),
                        batch(in),
                        Message.Outcome.valueOf(word(in, "outcome")));
            default -> throw new IllegalArgumentException("a message of an unknown type");
        };
    }

    private static void write(JsonGenerator out, Message.Push push) {
        out.writeStringProperty("type", "news").writeNumberProperty("after", push.after());
        write(out, "has", push.has());
        writeWords(out, "hears", push.hears());
        writeNumbers(out, "rallies", push.rollbackCounts());
        writeNumbers(out, "acks", push.acks());
        write(out, push.batch());
    }

    private static void writeNumbers(JsonGenerator out, String name, Map<String, Long> bySite) {
        out.writeObjectPropertyStart(name);
        bySite.forEach(out::writeNumberProperty);
        out.writeEndObject();
    }

    private static Map<String, Long> numbers(JsonNode in, String name) {
        JsonNode bySite = in.path(name);
        return bySite.propertyNames().stream().collect(Collectors.toMap(site -> site, site -> number(bySite, site)));
    }

    private static void write(JsonGenerator out, Message.PullRequest request) {
        out.writeStringProperty("type", "want").writeNumberProperty("pull", request.pull());
        out.writeNumberProperty("page", request.page()).writeNumberProperty("bytes", request.bytes());
        write(out, "has", request.has());
        request.received().ifPresent(watermark -> write(out, "received", watermark));
        switch (request.query()) {
            case Message.Follow(long after) -> out.writeNumberProperty("after", after);
            case Message.Compare(List<RangeDigest> digests) -> write(out, "digests", digests, it -> write(out, it));
        }
    }

    private static void write(JsonGenerator out, Message.PullPage page) {
        out.writeStringProperty("type", "page").writeNumberProperty("pull", page.pull());
        out.writeNumberProperty("loan", page.cursor());
        out.writeNumberProperty("page", page.page()).writeStringProperty("outcome", word(page.outcome()));
        write(out, page.batch());
    }

    private static void write(JsonGenerator out, RangeDigest digest) {
        write(out, digest.keys());
        out.writeNumberProperty("count", digest.count()).writeNumberProperty("hash", digest.hash());
    }

    static void write(JsonGenerator out, KeyRange keys) {
        write(out, "from", keys.first());
        keys.end().ifPresent(end -> write(out, "before", end));
    }

    static KeyRange range(JsonNode in) {
        byte[] from = bytes(in, "from").orElse(new byte[0]);
        return bytes(in, "before").map(end -> KeyRange.between(from, end)).orElse(KeyRange.from(from));
    }

    private static RangeDigest digest(JsonNode in) {
        return new RangeDigest(range(in), number(in, "count"), number(in, "hash"));
    }

    private static void write(JsonGenerator out, Message.UpdateBatch batch) {
        out.writeNumberProperty("through", batch.through());
        write(out, "omitted", batch.omitted());
        writeFlag(out, "holes", batch.hasHoles());
        List<UpdatePart> parts = batch.parts();
        List<UpdatePart> updates =
                parts.stream().filter(it -> !UpdateTags.isNote(it.update())).toList();
        write(out, "updates", updates, part -> write(out, part));
        List<Integer> notes = IntStream.range(0, parts.size())
                .filter(i -> UpdateTags.isNote(parts.get(i).update()))
                .boxed()
                .toList();
        if (!notes.isEmpty()) { // They stand apart, where earlier releases and other readers ignore them.
            write(out, "notes", notes, index -> writeNote(out.writeNumberProperty("index", index), parts.get(index)));
        }
    }

    private static void writeNote(JsonGenerator out, UpdatePart note) {
        if (UpdateTags.isKept(note.update())) {
            write(out, note);
            return;
        }
        Rank rank = note.update().rank();
        out.writeStringProperty("op", "settle");
        write(out, "key", note.update().key().bytes());
        out.writeStringProperty("site", rank.site()).writeNumberProperty("stamp", rank.stampMs());
        out.writeNumberProperty("revision", note.revision());
    }

    private static UpdatePart note(JsonNode in) {
        if (word(in, "op").equals("SETTLE")) {
            Update settlement = UpdateTags.settlement(
                    Key.of(bytes(in, "key").orElse(new byte[0])), site(in, "site"), number(in, "stamp"));
            return new UpdatePart(settlement, number(in, "revision"), new byte[0], 0, 0);
        }
        UpdatePart put = part(in);
        return new UpdatePart(UpdateTags.kept(put.update()), put.revision(), put.bytes(), put.offset(), put.length());
    }

    /// Reads a batch, with each note at its index among the updates.
    private static Message.UpdateBatch batch(JsonNode in) {
        List<UpdatePart> parts = new ArrayList<>(list(in, "updates", MessageCodec::part));
        for (JsonNode note : in.path("notes")) {
            parts.add(Math.clamp(number(note, "index"), 0, parts.size()), note(note));
        }
        return new Message.UpdateBatch(parts, number(in, "through"), watermarks(in, "omitted"), in.has("holes"));
    }

    /// Writes a flag if it is set.
    static void writeFlag(JsonGenerator out, String name, boolean isSet) {
        if (isSet) {
            out.writeBooleanProperty(name, true);
        }
    }

    private static void write(JsonGenerator out, UpdatePart part) {
        Update update = part.update();
        Rank rank = update.rank();
        out.writeStringProperty("op", word(update.kind()));
        write(out, "key", update.key().bytes());
        if (update.kind() == Update.Kind.PUT) {
            write(out, "value", part.bytes());
        }
        if (!part.isWhole()) {
            out.writeNumberProperty("offset", part.offset()).writeNumberProperty("length", part.length());
        }
        out.writeNumberProperty("ordinal", rank.ordinal()).writeNumberProperty("stamp", rank.stampMs());
        out.writeStringProperty("site", rank.site()).writeNumberProperty("epoch", rank.epoch());
        out.writeStringProperty("author", UpdateTags.author(update)).writeNumberProperty("revision", part.revision());
        update.lease().ifPresent(grant -> write(out, grant));
        if (update.deadlineMs() != 0) {
            out.writeNumberProperty("deadline", update.deadlineMs());
        }
        UpdateTags.purgedTag(update).ifPresent(ordinal -> out.writeNumberProperty("purged", ordinal));
        if (update.kind() == Update.Kind.TRIM && UpdateTags.sparedFrom(update) <= rank.ordinal()) {
            out.writeNumberProperty("spares", UpdateTags.sparedFrom(update));
        }
    }

    private static void write(JsonGenerator out, Operation.Grant grant) {
        out.writeStringProperty("lease", Long.toString(grant.lease())).writeNumberProperty("ttl", grant.ttlMillis());
    }

    private static UpdatePart part(JsonNode in) {
        Update update = new Update(
                Key.of(bytes(in, "key").orElse(new byte[0])),
                Update.Kind.valueOf(word(in, "op")),
                new Rank(number(in, "ordinal"), number(in, "stamp"), site(in, "site"), number(in, "epoch")),
                in.required("author").stringValue().replace('\0', '?'),
                in.optional("lease")
                        .map(id -> new Operation.Grant(Long.parseLong(id.stringValue()), number(in, "ttl"))),
                in.has("deadline") ? number(in, "deadline") : 0);
        if (update.kind() == Update.Kind.TRIM && in.has("spares")) {
            update = UpdateTags.sparing(update, number(in, "spares"));
        }
        if ((update.kind() == Update.Kind.TRIM || update.kind() == Update.Kind.ERASE) && in.has("purged")) {
            update = UpdateTags.purging(update, number(in, "purged"));
        }
        byte[] value = bytes(in, "value").orElse(new byte[0]);
        return in.has("length")
                ? new UpdatePart(update, number(in, "revision"), value, number(in, "offset"), number(in, "length"))
                : new UpdatePart(update, number(in, "revision"), value, 0, value.length);
    }

    static byte[] encode(PeerCheckpoint checkpoint) {
        return object(out -> {
            writeWords(out, "share", checkpoint.share().prefixes());
            checkpoint.has().ifPresent(watermark -> write(out, "has", watermark));
            checkpoint.received().ifPresent(watermark -> write(out, "received", watermark));
            out.writeNumberProperty("since", checkpoint.since());
            out.writeNumberProperty("acknowledged", checkpoint.acknowledged());
            writeFlag(out, "holes", checkpoint.hasHoles());
            out.writeNumberProperty("rally", checkpoint.rollbackCounter().count());
            out.writeBooleanProperty("at_rest", checkpoint.rollbackCounter().isAtRest());
            LinkCodec.write(out, checkpoint.agreement());
        });
    }

    static PeerCheckpoint checkpoint(byte[] bytes) {
        JsonNode in = JSON.readTree(bytes);
        return new PeerCheckpoint(
                new Share(words(in, "share")),
                watermark(in, "has"),
                watermark(in, "received"),
                number(in, "since"),
                number(in, "acknowledged"),
                in.has("holes"),
                new RollbackCounter(
                        in.path("rally").longValue(0),
                        in.path("at_rest").booleanValue(false)
                                ? RollbackCounter.Phase.AT_REST
                                : RollbackCounter.Phase.INTERRUPTED),
                LinkCodec.agreement(in));
    }

    static void writeWords(JsonGenerator out, String name, List<String> words) {
        out.writeArrayPropertyStart(name);
        words.forEach(out::writeString);
        out.writeEndArray();
    }

    private static List<String> words(JsonNode in, String name) {
        return list(in, name, JsonNode::stringValue);
    }

    private static void write(JsonGenerator out, String name, Map<String, Watermark> watermarks) {
        out.writeObjectPropertyStart(name);
        watermarks.forEach((site, watermark) -> write(out, site, watermark));
        out.writeEndObject();
    }

    private static Map<String, Watermark> watermarks(JsonNode in, String name) {
        Map<String, Watermark> watermarks = new TreeMap<>();
        in.required(name).properties().forEach(each -> watermarks.put(each.getKey(), watermark(each.getValue())));
        return watermarks;
    }

    private static void write(JsonGenerator out, String name, Watermark watermark) {
        out.writeObjectPropertyStart(name);
        out.writeNumberProperty("epoch", watermark.epoch()).writeNumberProperty("revision", watermark.revision());
        out.writeEndObject();
    }

    private static Optional<Watermark> watermark(JsonNode in, String name) {
        return in.optional(name).map(MessageCodec::watermark);
    }

    private static Watermark watermark(JsonNode in) {
        return new Watermark(number(in, "epoch"), number(in, "revision"));
    }

    /// Writes bytes as text if they are printable UTF-8, and otherwise in Base64.
    private static void write(JsonGenerator out, String name, byte[] bytes) {
        if (isText(bytes)) {
            out.writeName(name).writeUTF8String(bytes, 0, bytes.length);
        } else {
            byte[] encoded = Base64.getEncoder().encode(bytes);
            out.writeName(name + BASE64).writeRawUTF8String(encoded, 0, encoded.length);
        }
    }

    private static boolean isText(byte[] bytes) {
        int high = 0;
        for (byte each : bytes) {
            if (each >= 0 && each < ' ' && each != '\n' && each != '\r' && each != '\t') {
                return false;
            }
            high |= each;
        }
        return high >= 0
                || Arrays.equals(bytes, new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<byte[]> bytes(JsonNode in, String name) {
        return in.optional(name)
                .map(text -> text.stringValue().getBytes(StandardCharsets.UTF_8))
                .or(() -> in.optional(name + BASE64)
                        .map(text -> Base64.getDecoder().decode(text.stringValue())));
    }

    static <T> void write(JsonGenerator out, String name, List<T> objects, Consumer<T> fields) {
        out.writeArrayPropertyStart(name);
        for (T object : objects) {
            out.writeStartObject();
            fields.accept(object);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    static <T> List<T> list(JsonNode in, String name, Function<JsonNode, T> element) {
        return in.required(name).valueStream().map(element).toList();
    }

    static long number(JsonNode in, String name) {
        long number = in.required(name).longValue();
        if (number < 0 || number > Rank.NUMBER_MAX) {
            throw new IllegalArgumentException(name + " is out of range: " + number);
        }
        return number;
    }

    private static String site(JsonNode in, String name) {
        return Rank.checkSite(in.required(name).stringValue());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String word(JsonNode in, String name) {
        return in.required(name).stringValue().toUpperCase(Locale.ROOT);
    }

    static byte[] object(Consumer<JsonGenerator> fields) {
        try (ByteArrayBuilder bytes = new ByteArrayBuilder()) {
            try (JsonGenerator out = JSON.createGenerator(bytes)) {
                out.writeStartObject();
                fields.accept(out);
                out.writeEndObject();
            }
            return bytes.toByteArray();
        }
    }
}
