package dev.longboat.cli.verbs.options;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Note;
import dev.longboat.cli.process.UsageException;
import picocli.CommandLine.Option;

/// The options that say why a verb writes, and for whom. Confined to the main thread.
public final class NoteOptions {
    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Why you make this change, in up to 1 KiB. The history shows it.")
    private String message = "";

    @Option(
            names = "--for",
            paramLabel = "PERSON",
            description = "For whom you make this change. The history shows it beside your own name.")
    private String person = "";

    public Note note() {
        try {
            return Note.of(message).forPerson(person);
        } catch (InvalidRequestException | IllegalArgumentException e) {
            throw new UsageException("%s: %s", "--message, --for", String.valueOf(e.getMessage()));
        }
    }

    /// Refuses the options for a form of a verb that stores no change with them.
    public void refuse(String form) {
        if (!message.isEmpty() || !person.isEmpty()) {
            throw new UsageException("%s takes no %s", form, message.isEmpty() ? "--for" : "--message");
        }
    }
}
