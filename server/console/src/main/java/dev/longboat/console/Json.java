package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/// Turns documents, which are records, into JSON, and reads the parameters that callers send as
/// JSON. Names are in `snake_case`, and what is empty is left out. Safe for concurrent use.
final class Json {
    /// The most fields that an object of parameters may have. No call has half as many.
    private static final int FIELDS_MAX = 20;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private Json() {}

    static byte[] bytes(Object document) {
        return MAPPER.writeValueAsBytes(document);
    }

    /// Returns a document as one line.
    static String line(Object document) {
        return MAPPER.writeValueAsString(document);
    }

    /// Reads an object whose fields are texts, numbers and truth values, each as text. A field that
    /// is `null` is left out. Reading ends at the first thing that does not belong there, so nobody
    /// can make this build a large document.
    ///
    /// @param json empty for no fields
    /// @throws RefusedException when it is anything else
    static Map<String, String> fields(byte[] json) {
        return json.length == 0 ? Map.of() : object(json, parser -> fields(parser, true));
    }

    /// Reads a body that is one object.
    ///
    /// @param content reads from behind the opening brace to the closing one
    static <T> T object(byte[] json, Function<JsonParser, T> content) {
        try (JsonParser parser = MAPPER.createParser(json)) {
            refuseIf(parser.nextToken() != JsonToken.START_OBJECT, "the body must be a JSON object");
            T read = content.apply(parser);
            refuseIf(parser.nextToken() != null, "there is something after the JSON object");
            return read;
        } catch (JacksonException e) {
            throw malformed("the body is not JSON: " + e.getOriginalMessage());
        }
    }

    /// Reads a body into a record, and refuses the fields that the record lacks.
    static <T> T read(byte[] json, Class<T> type) {
        return object(json, parser -> {
            try {
                return MAPPER.readerFor(type)
                        .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .<T>readValue(parser);
            } catch (DatabindException e) {
                String field = e.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining("."));
                throw malformed("the field " + field + " is unknown or has the wrong type; see openapi.yaml");
            }
        });
    }

    /// Like the other `fields`, from behind the opening brace of an object to its closing one.
    ///
    /// @param mayRepeat whether the last of two fields with one name counts, or both are refused
    static Map<String, String> fields(JsonParser parser, boolean mayRepeat) {
        Map<String, String> fields = new HashMap<>();
        for (int count = 1; parser.nextToken() == JsonToken.PROPERTY_NAME; count++) {
            if (count > FIELDS_MAX) {
                throw malformed("the body has more than " + FIELDS_MAX + " fields");
            }
            String name = parser.currentName();
            JsonToken value = parser.nextToken();
            if (!value.isScalarValue()) {
                throw malformed("the field " + name + " must be a text, a number or a truth value");
            }
            if (value != JsonToken.VALUE_NULL && fields.put(name, parser.getString()) != null && !mayRepeat) {
                throw malformed("the field " + name + " comes twice in one object");
            }
        }
        return Map.copyOf(fields);
    }

    /// Returns a field that a document has only if it is true.
    static Optional<Boolean> ifTrue(boolean flag) {
        return flag ? Optional.of(true) : Optional.empty();
    }

    /// Returns a field that a document has only if there is text in it.
    static Optional<String> ifText(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /// Returns a field that a document has only if it is not 0.
    static Optional<Long> ifNotZero(long number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }

    /// Returns a field that a document has only if it is known. A negative number is not.
    static Optional<Long> ifKnown(long number) {
        return number < 0 ? Optional.empty() : Optional.of(number);
    }

    /// Returns a list that a document has only if there is something in it.
    static <T> Optional<List<T>> ifAny(Stream<T> items) {
        return Optional.of(items.toList()).filter(all -> !all.isEmpty());
    }

    /// Returns a constant as documents write it.
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /// Returns the refusal of a change that would replace something.
    static RefusedException conflict(String message) {
        return new RefusedException(ErrorReason.CONFLICT, message);
    }

    /// Returns the refusal of a question that cannot be read.
    static RefusedException malformed(String message) {
        return new RefusedException(ErrorReason.MESSAGE_MALFORMED, message);
    }

    /// Refuses a question as [#malformed] if something is wrong with it.
    static void refuseIf(boolean isWrong, String message) {
        if (isWrong) {
            throw malformed(message);
        }
    }
}
