package dev.longboat.releases.life;

/// Why something is refused, reported or impossible, in the words of the manual. A test checks that
/// each page has them. Immutable.
enum Reason {
    AFTER_THE_BACKUP("backup.md", "the writes since the last backup are missing"),
    SKIPPED_REVISION("backup.md", "since a skipped revision, gets the error `REVISION_LOST`"),
    BELOW_THE_HORIZON("cli.md", "A moment below the horizon is refused"),
    COMPACTED_BY_THE_SWITCH("migration.md", "can no longer read or watch at a revision from before `--finish`"),
    COMPACTED_BY_THE_COPY("migration.md", "keeps the changes of the last day, and forgets older changes"),
    NAMED_LOSS("damage.md", "has a line for each loss"),
    DAMAGED_VALUE("damage.md", "damage gives an error and never a wrong value"),
    NO_IMPORT_AT_A_SITE("migration.md", "refuses to copy keys from etcd"),
    TIME_IN_AN_OUTAGE("etcd-undo.md", "a revert to a time within an outage is refused"),
    GAP("etcd-undo.md", "The history then lacks the versions in between"),
    NO_SCHEDULE_IN_AN_EMBEDDED_CLUSTER("backup.md", "A node of an embedded cluster cannot have a schedule"),
    NO_IMPORT_WITHOUT_A_SERVER("java.md", "An embedded store cannot follow an etcd or import from it");

    private final String page;
    private final String words;

    Reason(String page, String words) {
        this.page = page;
        this.words = words;
    }

    String page() {
        return page;
    }

    String words() {
        return words;
    }
}
