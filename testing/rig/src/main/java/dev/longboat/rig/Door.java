package dev.longboat.rig;

import dev.longboat.client.ClientOptions;
import dev.longboat.rig.Change.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// A door of `lbserver`. Immutable.
public enum Door {
    /// The interface `longboat.v1`, by the Java client with its defaults.
    NATIVE,
    /// The interface `longboat.v1`, with one gRPC call for each operation.
    UNARY,
    /// The interface `longboat.v1`, with one stream for each client.
    SESSION,
    /// The interface `keyvalue.KeyValue`, with one call for each operation.
    BASIC,
    /// The interface `project.KeyValueStore`, whose versions are times.
    TIMESTAMP,
    /// The interface `kvs.KVS`, whose versions are counted.
    COUNTER,
    /// The text protocol, on a port of its own.
    TEXT;

    /// Returns the door with this name, or the usual one for an empty name.
    ///
    /// @throws IllegalArgumentException when there is none; the message lists all doors
    public static Door named(String name) {
        return Arrays.stream(values())
                .filter(door -> name.isEmpty() || door.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no API is named '" + name + "'; there are " + Arrays.toString(values())));
    }

    /// Returns the kinds of change that this door offers.
    public List<Kind> changes() {
        return switch (this) {
            case NATIVE, UNARY, SESSION -> List.of(Kind.values());
            case BASIC -> List.of(Kind.SET);
            case TIMESTAMP, COUNTER -> List.of(Kind.SET, Kind.DELETE);
            case TEXT -> List.of(Kind.CREATE, Kind.UPDATE, Kind.DELETE);
        };
    }

    /// Connects a new client.
    ///
    /// @param endpoint `host:port` of the server's gRPC port; for [#TEXT], of its text port
    /// @param window   how many operations a session may have under way
    public Connection open(String endpoint, int window) throws IOException {
        return switch (this) {
            case NATIVE -> LongboatConnection.calls(endpoint, ClientOptions.DEFAULTS);
            case UNARY -> LongboatConnection.unary(endpoint, ClientOptions.DEFAULTS);
            case SESSION -> LongboatConnection.session(endpoint, ClientOptions.DEFAULTS, window);
            case BASIC -> new BasicConnection(endpoint);
            case TIMESTAMP -> new TimestampConnection(endpoint);
            case COUNTER -> new CounterConnection(endpoint);
            case TEXT -> new TextConnection(endpoint);
        };
    }

    /// Returns the name of the door, such as `native`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
