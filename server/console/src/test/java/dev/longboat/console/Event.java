package dev.longboat.console;

import tools.jackson.databind.JsonNode;

/// An event of a stream, as its client gets it. Immutable.
record Event(String id, JsonNode document) {
    /// Returns a field as text.
    String text(String name) {
        return document.path(name).asString("");
    }

    /// The id without its checksum.
    String place() {
        long whole = Long.parseLong(id.substring(0, id.indexOf('@')));
        return id.indexOf('.') < 0 ? "" + whole : (whole + 1) + id.substring(id.indexOf('.'), id.lastIndexOf('.'));
    }
}
