package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An export is read back byte for byte (FM1).
final class PairWriterTest {
    private static final List<String> PIECES = List.of(
            "=", "'", "+", "-", "1", "\"", ",", ";", " ", "\n", "\r", "\t", "\0", "é", "😀", "\ufeff", "key", "#",
            "\\");

    private static byte[] export(Format format, List<byte[]> keysAndValues) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PairWriter writer = PairWriter.of(format, out, false, false);
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            writer.write(keysAndValues.get(i), keysAndValues.get(i + 1), Pair.PERMANENT);
        }
        writer.finish();
        return out.toByteArray();
    }

    private static void comesBack(Format format, List<byte[]> written) throws IOException {
        List<byte[]> read = new ArrayList<>();
        new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(), ReadOptions.DEFAULTS)
                .read(new ByteArrayInputStream(export(format, written)), "", pair -> {
                    read.add(pair.key());
                    read.add(pair.value());
                });
        assertThat(read).containsExactlyElementsOf(written);
    }

    private static byte[] some(Random random, int least) {
        int length = random.nextInt(least, 4);
        if (random.nextInt(4) == 0) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        }
        return random.ints(length, 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining())
                .getBytes(UTF_8);
    }

    @ParameterizedTest
    @EnumSource(names = {"NDJSON", "JSON", "CSV"})
    @Tag("ci")
    void anyBytes_comeBack(Format format) throws IOException {
        Random random = new Random(1);
        comesBack(
                format,
                IntStream.range(0, 4000).mapToObj(i -> some(random, 1 - i % 2)).toList());
        comesBack(format, List.of());
        comesBack(format, List.of("key".getBytes(UTF_8), "value".getBytes(UTF_8)));
        comesBack(format, List.of("long".getBytes(UTF_8), new byte[1 << 20]));
    }

    @Test
    void table_asText_quotesSeparators_andEscapesWhatASpreadsheetRewrites() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PairWriter writer = PairWriter.of(Format.CSV, out, true, false);
        for (String value : List.of("x;=1+1", "x\t=1", "true", "1.10", "007", "1e3", "3/4", "8080", "1.5", "v1")) {
            writer.write(new byte[] {'k'}, value.getBytes(UTF_8), Pair.PERMANENT);
        }
        writer.finish();
        assertThat(out.toString(UTF_8).lines().skip(1).map(line -> line.split(",", -1)[1]))
                .containsExactly(
                        "\"x;=1+1\"", "\"x\t=1\"", "'true", "'1.10", "'007", "'1e3", "'3/4", "8080", "1.5", "v1");
    }

    @Test
    void formula_staysTextInATable() throws IOException {
        List<byte[]> pairs = Stream.of("'a", "=1+1", "b", "-5", "c", "'x", "d", "\033[2J")
                .map(text -> text.getBytes(UTF_8))
                .toList();
        assertThat(new String(export(Format.CSV, pairs), UTF_8)).isEqualTo("""
                key,value,key_base64,value_base64,escaped
                ''a,'=1+1,,,yes
                b,-5,,,
                c,'x,,,
                d,,,G1sySg==,
                """);
    }
}
