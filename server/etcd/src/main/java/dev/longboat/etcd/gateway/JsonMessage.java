package dev.longboat.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import dev.longboat.calls.Reply;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Writes one message as JSON, part by part, so that it is never in memory as a whole. The elements
/// of a repeated field must follow each other. Confined to one thread.
final class JsonMessage {
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private final Descriptor type;
    private final OutputStream out;
    private boolean hasFields;

    /// The number of the repeated field whose array is open; 0 for none.
    private int openArray;

    private JsonMessage(Descriptor type, OutputStream out) {
        this.type = type;
        this.out = out;
    }

    static void write(Reply reply, Descriptor type, OutputStream out) throws IOException {
        JsonMessage message = new JsonMessage(type, out);
        out.write('{');
        for (Reply.Part part : reply.parts()) {
            message.add(part);
        }
        message.closeArray();
        out.write('}');
    }

    private void add(Reply.Part part) throws IOException {
        switch (part) {
            case Reply.Fields(var fields) -> addFields((MessageOrBuilder) fields);
            case Reply.Nested(int field, Reply nested) ->
                write(nested, begin(field).getMessageType(), out);
            case Reply.Read read -> addValue(read);
            case Reply.Generated generated -> generated.source().forEach(this::add);
            case Reply.Bytes _ -> throw new IllegalArgumentException("this part has no JSON: " + part);
        }
    }

    private void addFields(MessageOrBuilder fields) throws IOException {
        byte[] object = PRINTER.print(fields).getBytes(StandardCharsets.UTF_8);
        if (object.length > 2) {
            separate();
            out.write(object, 1, object.length - 2);
        }
    }

    private void addValue(Reply.Read read) throws IOException {
        var _ = begin(read.field());
        out.write('"');
        OutputStream base64 = Base64.getEncoder().wrap(new Unclosed(out));
        for (byte[] piece : read.value().pieces()) {
            base64.write(piece);
        }
        base64.close();
        out.write('"');
    }

    /// Writes what comes before the next value of a field.
    private FieldDescriptor begin(int number) throws IOException {
        FieldDescriptor field = type.findFieldByNumber(number);
        if (number == openArray) {
            out.write(',');
        } else {
            separate();
            out.write(('"' + field.getName() + (field.isRepeated() ? "\":[" : "\":")).getBytes(StandardCharsets.UTF_8));
            openArray = field.isRepeated() ? number : 0;
        }
        return field;
    }

    private void separate() throws IOException {
        closeArray();
        if (hasFields) {
            out.write(',');
        }
        hasFields = true;
    }

    private void closeArray() throws IOException {
        if (openArray != 0) {
            out.write(']');
            openArray = 0;
        }
    }

    /// Stays open for the rest of the message, because Base64 pads only when it is closed.
    private static final class Unclosed extends FilterOutputStream {
        Unclosed(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() {}
    }
}
