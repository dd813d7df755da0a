package dev.longboat.table;

import java.io.IOException;

/// Appends sections to a new table and returns their spans. The checksum of a section also covers
/// its offset (T4). Confined to the writer's thread.
final class SectionOutput {
    private final TableIdentity identity;
    private final FileOutput output;

    SectionOutput(TableIdentity identity, FileOutput output) {
        this.identity = identity;
        this.output = output;
    }

    /// Writes the block that `builder` has built, and empties the builder.
    Span write(BlockBuilder builder) throws IOException {
        int length = builder.finish();
        Span span = write(builder.array(), length);
        builder.reset();
        return span;
    }

    Span write(byte[] bytes, int length) throws IOException {
        long offset = output.position();
        output.append(bytes, length);
        return new Span(offset, length, identity.checksum(offset, bytes, length));
    }
}
