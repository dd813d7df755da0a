package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/// Writes answers for programs, as one JSON document or one for each pair. Keys and values that are
/// UTF-8 are in `key` and `value`, and others in `key_base64` and `value_base64`, and so it is for
/// other names. Confined to the main thread.
public final class JsonReport implements Report {
    private static final JsonFactory JSON =
            JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

    private static final String DAMAGE = "damage";
    private static final String BASE64 = "_base64";

    private final StandardOutput stdout;
    private final Listing listing;

    /// Whether a list has begun, and has an element.
    private boolean isListing;

    public JsonReport(StandardOutput stdout, Listing listing) {
        this.stdout = stdout;
        this.listing = listing;
    }

    /// The texts around the documents of a list.
    ///
    /// @param begin   comes before the list
    /// @param first   comes before the first document
    /// @param between comes before each further document
    /// @param none    ends an empty list
    /// @param end     ends a list with documents
    public record Listing(String begin, String first, String between, String none, String end) {
        /// Writes one JSON array, with each element on a line of its own.
        public static final Listing ARRAY = new Listing("[", "\n", ",\n", "]\n", "\n]\n");

        /// Writes each document on a line of its own, as NDJSON does.
        public static final Listing LINES = new Listing("", "", "\n", "", "\n");
    }

    /// Writes the contents of one JSON object.
    private interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    private void document(Content content) throws IOException {
        object(content);
        stdout.text("\n");
    }

    private void object(Content content) throws IOException {
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), stdout.stream())) {
            json.writeStartObject();
            content.write(json);
            json.writeEndObject();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void written(KeyVersion version) throws IOException {
        document(json -> version(json, version));
    }

    @Override
    public void found(KeyValue pair) throws IOException {
        document(json -> pair(json, pair, false));
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        document(json -> {
            json.writeNumberProperty("asked", asked.size());
            json.writeNumberProperty("deleted", deleted.size());
        });
    }

    @Override
    public void count(long keys) throws IOException {
        document(json -> json.writeNumberProperty("count", keys));
    }

    @Override
    public void stat(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits, ZoneId zone)
            throws IOException {
        Records rows = new Records("retention_for", "prefix", "age_ms", "oldest_revision");
        rules.forEach(it ->
                rows.row(it.prefix(), it.age().<Object>map(Duration::toMillis).orElse(""), it.oldestRevision()));
        Records waiting = new Records("retention_waits", "prefix", "compacted_revision", "until");
        waits.forEach(it ->
                waiting.row(it.prefix(), it.compactedRevision(), it.until().toString()));
        document(json -> {
            fields(json, StatFields.of(stat, List.of(), List.of(), zone).fields());
            if (!rules.isEmpty()) {
                list(json, rows);
            }
            if (!waits.isEmpty()) {
                list(json, waiting);
            }
        });
    }

    @Override
    public void facts(Facts facts) throws IOException {
        Predicate<Facts.Field> isListed =
                field -> facts.listsDamage() && field.name().equals(DAMAGE);
        document(json -> {
            fields(json, facts.fields().stream().filter(isListed.negate()).toList());
            if (facts.listsDamage()) {
                json.writeArrayPropertyStart(DAMAGE);
                facts.fields().stream()
                        .filter(isListed)
                        .forEach(field -> json.writeString(field.value().toString()));
                json.writeEndArray();
            }
        });
    }

    private static void fields(JsonGenerator json, List<Facts.Field> fields) {
        for (Facts.Field field : fields) {
            switch (field.value()) {
                case Long number -> json.writeNumberProperty(field.name(), number);
                case Boolean truth -> json.writeBooleanProperty(field.name(), truth);
                case Object text -> json.writeStringProperty(field.name(), text.toString());
            }
        }
    }

    /// If there are facts in `head`, writes one document with them and the rows as an array.
    @Override
    public void records(Facts head, Records records) throws IOException {
        if (!head.fields().isEmpty()) {
            document(json -> {
                fields(json, head.fields());
                list(json, records);
            });
            return;
        }
        page(records, true);
    }

    @Override
    public void page(Records records, boolean isLast) throws IOException {
        for (List<Object> row : records.rows()) {
            element(json -> cells(json, records.columns(), row));
        }
        if (isLast) {
            endList();
        }
    }

    private void element(Content content) throws IOException {
        stdout.text(isListing ? listing.between : listing.begin + listing.first);
        isListing = true;
        object(content);
    }

    private void endList() throws IOException {
        stdout.text(isListing ? listing.end : listing.begin + listing.none);
        isListing = false;
    }

    @Override
    public void records(Facts head, Records records, Records second) throws IOException {
        document(json -> {
            fields(json, head.fields());
            list(json, records);
            list(json, second);
        });
    }

    private static void list(JsonGenerator json, Records records) {
        json.writeArrayPropertyStart(records.name());
        for (List<Object> row : records.rows()) {
            json.writeStartObject();
            cells(json, records.columns(), row);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    @Override
    public void more(Records records) throws IOException {
        for (List<Object> row : records.rows()) {
            document(json -> cells(json, records.columns(), row));
        }
    }

    private static void cells(JsonGenerator json, List<String> columns, List<Object> row) {
        for (int i = 0; i < row.size(); i++) {
            switch (row.get(i)) {
                case Key key -> key(json, columns.get(i), key);
                case Value value -> value(json, columns.get(i), value);
                case Duration time -> json.writeNumberProperty(columns.get(i), Records.millis(time));
                case Long number -> json.writeNumberProperty(columns.get(i), number);
                case Boolean truth -> json.writeBooleanProperty(columns.get(i), truth);
                case Object text -> {
                    if (!text.toString().isEmpty()) {
                        json.writeStringProperty(columns.get(i), text.toString());
                    }
                }
            }
        }
    }

    /// Writes each pair on a line of its own.
    @Override
    public Rows rows(boolean keysOnly, Detail detail) {
        return new Rows() {
            @Override
            public void row(KeyValue pair, Note note) throws IOException {
                element(json -> {
                    pair(json, pair, keysOnly);
                    note(json, note);
                });
            }

            @Override
            public void ended(KeyEvent.Deleted ended, Note note) throws IOException {
                element(json -> {
                    key(json, "key", ended.key());
                    json.writeNumberProperty("revision", ended.revision());
                    json.writeNumberProperty("ordinal", ended.ordinal());
                    json.writeNumberProperty("stamp_ms", ended.stampMs());
                    author(json, ended.author());
                    json.writeBooleanProperty("deleted", true);
                    note(json, note);
                });
            }

            @Override
            public void end() throws IOException {
                endList();
            }
        };
    }

    private static void note(JsonGenerator json, Note note) {
        cells(json, List.of("on_behalf_of", "message"), List.of(note.onBehalfOf(), note.message()));
    }

    /// Writes each change as one document on a line of its own.
    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        document(json -> {
            switch (event) {
                case WatchEvent.Put put -> {
                    json.writeStringProperty("event", "put");
                    json.writeNumberProperty("at_revision", put.revision());
                    pair(json, put.now(), keysOnly);
                }
                case WatchEvent.Deleted deleted -> {
                    json.writeStringProperty("event", "deleted");
                    json.writeNumberProperty("at_revision", deleted.revision());
                    key(json, "key", deleted.key());
                    json.writeNumberProperty("ordinal", deleted.ordinal());
                    json.writeNumberProperty("stamp_ms", deleted.stampMs());
                    author(json, deleted.author());
                }
            }
            if (event.previous().isPresent()) {
                json.writeObjectPropertyStart("previous");
                pair(json, event.previous().get(), keysOnly);
                json.writeEndObject();
            }
        });
    }

    private static void pair(JsonGenerator json, KeyValue pair, boolean keysOnly) {
        version(json, pair.version());
        if (!keysOnly) {
            value(json, "value", pair.value());
        }
    }

    private static void value(JsonGenerator json, String name, Value value) {
        if (value.isText()) {
            json.writeStringProperty(name, value.text());
        } else {
            json.writeBinaryProperty(name + BASE64, value.bytes());
        }
    }

    private static void key(JsonGenerator json, String name, Key key) {
        if (key.isText()) {
            json.writeStringProperty(name, key.text());
        } else {
            json.writeBinaryProperty(name + BASE64, key.bytes());
        }
    }

    private static void version(JsonGenerator json, KeyVersion version) {
        key(json, "key", version.key());
        json.writeNumberProperty("revision", version.revision());
        json.writeNumberProperty("create_revision", version.createRevision());
        json.writeNumberProperty("version", version.version());
        json.writeNumberProperty("ordinal", version.ordinal());
        json.writeNumberProperty("stamp_ms", version.stampMs());
        if (version.lease() != 0) {
            json.writeNumberProperty("lease", version.lease());
        }
        author(json, version.author());
        json.writeNumberProperty("value_bytes", version.valueBytes());
    }

    private static void author(JsonGenerator json, String name) {
        if (!name.isEmpty()) {
            json.writeStringProperty("author", name);
        }
    }
}
