package dev.longboat.formats;

import java.io.IOException;
import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/// Writes each pair as an object on a line of its own, with or without an array around them.
/// Confined to one thread.
final class JsonExport extends PairWriter {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .rootValueSeparator("")
            .build();

    private final JsonGenerator json;
    private final boolean isArray;
    private boolean isEmpty = true;

    JsonExport(OutputStream out, boolean isArray) {
        this.json = JSON.createGenerator(ObjectWriteContext.empty(), out);
        this.isArray = isArray;
    }

    @Override
    public void write(byte[] key, byte[] value, long expiresMillis) throws IOException {
        try {
            json.writeRaw(!isArray ? "" : isEmpty ? "[\n" : ",\n");
            json.writeStartObject();
            field("key", key);
            field("value", value);
            if (expiresMillis != Pair.PERMANENT) {
                json.writeNumberProperty(Pair.EXPIRES, expiresMillis);
            }
            json.writeEndObject();
            json.writeRaw(isArray ? "" : "\n");
            isEmpty = false;
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void field(String name, byte[] bytes) {
        text(bytes)
                .ifPresentOrElse(
                        text -> json.writeStringProperty(name, text),
                        () -> json.writeBinaryProperty(name + "_base64", bytes));
    }

    @Override
    public void finish() throws IOException {
        try {
            json.writeRaw(!isArray ? "" : isEmpty ? "[]\n" : "\n]\n");
            json.close();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }
}
