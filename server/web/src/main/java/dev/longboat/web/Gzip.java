package dev.longboat.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/// Compresses answers that are text. Immutable; holds no state.
final class Gzip {
    private static final Pattern TEXT = Pattern.compile("(?i)text/.*|.*(json|javascript|xml|yaml).*");

    /// Shorter answers fit into one packet anyway.
    private static final int BYTES_MIN = 1200;

    private Gzip() {}

    private static boolean isReadBy(String encodings) {
        return Arrays.stream(encodings.toLowerCase(Locale.ROOT).split(",", -1))
                .map(encoding -> encoding.replace(" ", ""))
                .anyMatch(encoding -> encoding.equals("gzip")
                        || (encoding.startsWith("gzip;") && !encoding.matches("gzip;q=0(\\.0*)?")));
    }

    /// Returns the answer in its compressed form, or as it is when that gains nothing.
    ///
    /// @param encodings what the client says in the header `Accept-Encoding`
    static Answer.Bytes compressed(Answer.Bytes answer, String encodings) {
        if (answer.body().length < BYTES_MIN
                || !isReadBy(encodings)
                || answer.headers().keySet().stream().anyMatch("Content-Encoding"::equalsIgnoreCase)
                || !TEXT.matcher(answer.type()).matches()) {
            return answer;
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(answer.body().length / 2);
        try (GZIPOutputStream compressing = new GZIPOutputStream(compressed)) {
            compressing.write(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Memory does not fail.
        }
        Map<String, String> headers = new HashMap<>(answer.headers());
        headers.put("Content-Encoding", "gzip");
        return new Answer.Bytes(answer.status(), answer.type(), compressed.toByteArray(), headers);
    }
}
