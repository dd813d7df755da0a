package dev.longboat.cli.output;

import dev.longboat.cli.language.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/// The result of an administrative verb: named facts, in order. Confined to the main thread.
public final class Facts {
    static final DateTimeFormatter LOCAL_SECONDS = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final List<Field> fields = new ArrayList<>();
    private boolean listsDamage;

    /// A named value.
    ///
    /// @param name  in snake case
    /// @param value what programs read: a Long, a Boolean or a String
    /// @param shown what people read
    record Field(String name, Object value, Phrase shown) {}

    /// Returns facts of a verb that looks for damage. Programs get a list of it, even an empty one.
    public static Facts listingDamage() {
        Facts facts = new Facts();
        facts.listsDamage = true;
        return facts;
    }

    boolean listsDamage() {
        return listsDamage;
    }

    Facts add(Field field) {
        fields.add(field);
        return this;
    }

    public Facts text(String name, String value) {
        return add(new Field(name, value, Phrase.exactly(ShownText.of(value))));
    }

    /// Adds a text that the program translates. Programs that read the output get it in English.
    public Facts said(String name, Phrase phrase) {
        return add(new Field(name, phrase.toString(), phrase));
    }

    /// Adds a truth value. Tables show it as yes or no, and programs read `true` or `false`.
    public Facts flag(String name, boolean value) {
        return add(new Field(name, value, value ? Phrase.of("yes") : Phrase.of("no")));
    }

    /// Adds a duration. Programs read it as a number of milliseconds.
    ///
    /// @param name must end in `_ms`
    public Facts milliseconds(String name, Duration time) {
        return add(new Field(name, time.toMillis(), Phrase.exactly(StatFields.shown(time))));
    }

    /// Adds a moment. People read it in their time zone, and programs as ISO 8601 in UTC.
    public Facts instant(String name, Instant time, ZoneId zone) {
        return add(new Field(name, time.toString(), Phrase.exactly(LOCAL_SECONDS.format(time.atZone(zone)))));
    }

    /// Adds the revision of a change. If it is 0, nothing changed, and nothing is added: a script
    /// must not take back the change of somebody else.
    public Facts change(long revision) {
        return revision > 0 ? number("revision", revision) : this;
    }

    public Facts number(String name, long value) {
        return add(new Field(name, value, Phrase.exactly(value)));
    }

    /// Adds a number of bytes. A negative number means that it is unknown.
    public Facts bytes(String name, long value) {
        String shown = value < 1024 ? value + " B" : value + " B (" + ByteCount.of(value) + ")";
        return add(new Field(name, value, value < 0 ? Phrase.of("unknown") : Phrase.exactly(shown)));
    }

    List<Field> fields() {
        return List.copyOf(fields);
    }
}
