package dev.longboat.concurrent;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.internal.Utf8;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/// Turns the keys or values of a [StoreMap] into bytes and back. Equal keys must have equal bytes.
/// Safe for concurrent use.
///
/// All constants but [#BYTES] write text, so `lbclient` and the console show what they store.
public interface Codec<T> {
    /// Text in UTF-8, in the order of its code points. Half a surrogate pair is refused.
    Codec<String> TEXT = of(Utf8::encode, Encodings::decodeText);

    /// The bytes themselves, in unsigned order.
    Codec<byte[]> BYTES = of(byte[]::clone, byte[]::clone);

    /// Numbers in their order, for keys. Each has 19 decimal digits. A negative one is `-~` and
    /// the 19 digits of its distance from `Long.MIN_VALUE`.
    Codec<Long> LONG = of(Encodings::encodeLong, Encodings::decodeLong);

    /// Numbers as `increment` and people write them, for values. As keys, 10 would come before 9.
    Codec<Long> DECIMAL = ofText(number -> Long.toString(number), Encodings::parseDecimal);

    /// UUIDs as their usual text, and in its order, which for version 7 is that of time.
    /// `UUID.compareTo` differs, because it takes each half for a signed number.
    Codec<java.util.UUID> UUID = ofText(java.util.UUID::toString, Encodings::parseUuid);

    /// Instants in their order, such as `2026-03-01T10:00:00.500000000Z`. One outside the years 0
    /// to 9999 is `-` or `~`, its second as by [#LONG], a dot, and nine digits.
    Codec<Instant> INSTANT = ofText(InstantText::print, InstantText::parse);

    /// Returns the bytes of a value, in an array that nobody changes afterwards.
    byte[] encode(T value);

    /// Returns the value of some bytes, or throws if they are invalid.
    T decode(byte[] bytes);

    /// Returns the codec of two functions. With Jackson:
    ///
    /// ```java
    /// Codec<User> users = Codec.of(json::writeValueAsBytes, b -> json.readValue(b, User.class));
    /// ```
    static <T> Codec<T> of(Conversion<T, byte[]> encoder, Conversion<byte[], T> decoder) {
        return new FunctionCodec<>(requireNonNull(encoder), requireNonNull(decoder));
    }

    /// Like [#of], for a type that has a form as text: `ofText(URI::toString, URI::create)`.
    static <T> Codec<T> ofText(Conversion<T, String> printer, Conversion<String, T> parser) {
        return of(value -> Utf8.encode(printer.apply(value)), bytes -> parser.apply(Encodings.decodeText(bytes)));
    }

    /// Returns a codec of pairs, which `Map.entry` makes. They are in the order of their first
    /// parts, and then of their second ones. A part may itself be a pair.
    static <A, B> Codec<Map.Entry<A, B>> pair(Codec<A> first, Codec<B> second) {
        return new PairCodec<>(requireNonNull(first), requireNonNull(second));
    }

    /// A function that may throw an `IOException`, as those of many serializers do.
    @FunctionalInterface
    interface Conversion<A, B> {
        /// Returns the other form of a value, which is never `null`.
        B apply(A value) throws IOException;
    }
}
