package dev.longboat.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;

/// Tests the decoding of text (TX1).
final class TextReaderTest {
    private static List<byte[]> encodings(String text) {
        String marked = TextReader.BYTE_ORDER_MARK + text;
        return List.of(
                text.getBytes(UTF_8), marked.getBytes(UTF_8), marked.getBytes(UTF_16LE), marked.getBytes(UTF_16BE));
    }

    private static TextReader reader(byte[] bytes) throws IOException {
        return TextReader.of(new ByteArrayInputStream(bytes), "f");
    }

    @Test
    void everyEncoding_givesTheSameText_howeverItIsCut() throws IOException {
        for (String text : List.of("", "\n", "a", "é", "Ċ上\n", "⛵", "👍🏿", "a\r\nb\rc\n", "añ⛵😀\r\n".repeat(5000))) {
            for (byte[] bytes : encodings(text)) {
                assertThat(IOUtils.toString(reader(bytes))).isEqualTo(text);
                assertThat(IOUtils.toString(TextReader.unbuffered(new ByteArrayInputStream(bytes), "f")))
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void malformedByte_namesItsLine_afterWhatStandsBefore_andIsSkipped() throws IOException {
        TextReader reader = reader("a\r\nb\n# configuració\nc".getBytes(ISO_8859_1));

        assertThat(reader.readLine()).contains("a");
        assertThat(reader.readLine()).contains("b");
        assertThatThrownBy(reader::readLine).hasMessageStartingWith("f:3 is not UTF-8");
        assertThat(IOUtils.toString(reader)).isEqualTo("\nc");
        assertThat(reader.place()).isEqualTo("f:4");
    }

    @Test
    void halfACharacterOfUtf16_isMalformed() throws IOException {
        byte[] bytes = "\ufeffa?\nb\n".getBytes(UTF_16BE);
        bytes[4] = (byte) 0xd8;
        TextReader reader = reader(bytes);

        assertThatThrownBy(reader::readLine).hasMessageStartingWith("f:1 is not UTF-8");
        assertThat(IOUtils.toString(reader)).endsWith("b\n");
    }

    @Test
    void textThatEndsInsideACharacter_isMalformed() throws IOException {
        for (byte[] bytes : List.of(new byte[] {'a', (byte) 0xc3}, new byte[] {(byte) 0xff, (byte) 0xfe, 'a'})) {
            assertThatThrownBy(reader(bytes)::readLine).isInstanceOf(MalformedTextException.class);
        }
    }

    @Test
    void utf16WithoutAMark_andUtf32_areRefusedOnce() throws IOException {
        for (byte[] bytes : List.of(
                "a\nb\n".getBytes(UTF_16LE),
                "a\nb\n".getBytes(UTF_16BE),
                "\ufeffa\nb\n".getBytes(Charset.forName("UTF-32LE")),
                "\ufeffa\nb\n".getBytes(Charset.forName("UTF-32BE")))) {
            TextReader reader = reader(bytes);
            assertThatThrownBy(reader::read).hasMessageStartingWith("f:1 is not UTF-8");
            assertThat(reader.readLine()).isEmpty();
        }
    }

    @Test
    void utf16WithoutAMark_isRefusedAlsoIfItsFirstLineIsEmpty() throws IOException {
        TextReader reader = reader("\na=1\n".getBytes(UTF_16LE));

        assertThatThrownBy(() -> IOUtils.toString(reader)).hasMessageStartingWith("f:2 is not UTF-8");
    }

    @Test
    void unbufferedReader_leavesTheNextLineInTheStream() throws IOException {
        for (String line : List.of("", "a", "battery staple")) {
            InputStream in = new ByteArrayInputStream((line + "\nrest").getBytes(UTF_8));
            assertThat(TextReader.unbuffered(in, "f").readLine()).contains(line);
            assertThat(in).hasContent("rest");
        }
    }
}
