package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.PointInTime;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Utf8;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.Format;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.survey.Survey;
import dev.longboat.text.Durations;
import dev.longboat.web.Request;
import dev.longboat.web.Visitor;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// What a caller asks the API for. Immutable.
///
/// @param parameters by their names; from the address or a JSON body, as the tables below say
record Question(Request request, Map<String, String> parameters) {
    static final List<String> NOTE = List.of("message", "on_behalf_of");

    private static final String BASE64 = "_base64";
    private static final int MANY_FOLDERS = 20;

    /// The fields of each call that has a JSON body.
    static final Map<String, List<String>> FIELDS = table("""
            PUT /value: key key_base64 value value_base64 lease ttl if_revision message on_behalf_of
            DELETE /value: key key_base64 if_revision message on_behalf_of
            DELETE /folder: prefix prefix_base64 all message on_behalf_of
            DELETE /log/message: change
            POST /revert: key key_base64 prefix prefix_base64 all at keep_newer skip_forgotten unchanged_since message \
                on_behalf_of
            POST /undo: change revision revisions skip_conflicts skip_forgotten prefix prefix_base64 message \
                on_behalf_of
            POST /etcd/revert: plan revisions skip_conflicts at key key_base64 prefix prefix_base64 all keep_newer \
                skip_forgotten
            POST /kube/restore: key at replace exclude plan
            POST /kube/undo: burst namespace etcd_prefix replace exclude revert_secrets plan
            POST /transaction: if then else message on_behalf_of
            POST /lease: ttl
            POST /lease/renew: lease
            DELETE /lease: lease
            POST /cluster/leader: node
            POST /conflicts/bring-back: key key_base64 site ordinal stamp_ms message on_behalf_of
            POST /session: name password
            POST /access/user: name password roles
            PUT /access/user: name password roles if_roles
            DELETE /access/user: name
            POST /access/role: name ranges
            PUT /access/role: name ranges if_ranges
            DELETE /access/role: name
            POST /access/token: user note ttl
            DELETE /access/token: id
            """);

    /// The parameters in the address of each call that reads, or whose body is a value or a file.
    static final Map<String, List<String>> QUERIES = table("""
            GET /moment: at step key key_base64 prefix prefix_base64
            GET /timeline: from_ms to_ms parts key key_base64 prefix prefix_base64
            GET /moment/parse: text zone
            GET /large-changes: limit
            GET /tree: at open seen_from seen_to deleted exact
            GET /entries: prefix prefix_base64 at search ignore_case in_values deleted differs from exact
            GET /value: key key_base64 at
            GET /value/raw: key key_base64 at
            PUT /value/raw: key key_base64 lease ttl if_revision message on_behalf_of
            DELETE /value/raw: key key_base64 if_revision message on_behalf_of
            POST /import: prefix prefix_base64 name format columns encoding document profile last_wins lists \
                allow_partial without_ttl replace yes all unchanged_since message on_behalf_of
            POST /import/preview: prefix prefix_base64 name format columns encoding document profile last_wins lists \
                allow_partial without_ttl replace
            GET /export: prefix prefix_base64 at format strip_prefix as_text typed without_ttl skip_forgotten
            GET /export/preview: prefix prefix_base64 at format strip_prefix as_text typed without_ttl skip_forgotten
            GET /log: key key_base64 prefix prefix_base64 at before from limit
            GET /log/last: key key_base64 prefix prefix_base64 at
            GET /diff: key key_base64 prefix prefix_base64 change since at from limit
            GET /history: key key_base64 at before limit
            GET /revert: key key_base64 prefix prefix_base64 at keep_newer skip_forgotten
            GET /undo: revisions skip_forgotten prefix prefix_base64
            GET /etcd/revert: revisions skip_conflicts at key key_base64 prefix prefix_base64 keep_newer \
                skip_forgotten
            GET /kube/object: key revision against secrets
            GET /kube/restore: key at replace exclude
            GET /kube/changes: since namespace etcd_prefix limit
            GET /kube/undo: burst namespace etcd_prefix replace exclude revert_secrets
            GET /conflicts: key key_base64 prefix prefix_base64
            GET /status: at exact
            GET /slow: over_ms
            GET /audit: at before by action search
            GET /watch: key key_base64 prefix prefix_base64 from_revision recent skip_forgotten
            """);

    /// Reads a line for each route. The names keep their order, in which a refusal lists them.
    private static Map<String, List<String>> table(String text) {
        return text.lines()
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> List.of(row[1].split(" +"))));
    }

    static Question of(Request request) {
        String route = request.route();
        boolean isRead = request.method().equals("GET");
        Preconditions.refuseOthers(route, request);
        boolean isInAddress = isRead || QUERIES.containsKey(route);
        if (!isInAddress && !request.query().isEmpty()) {
            throw Json.malformed("the parameters of " + route + " belong in a JSON body, not in the address");
        }
        if (isInAddress && !isRead) {
            checkIsNoForm(request);
        }
        if (route.equals("POST /transaction") || AccessChanges.WITH_LISTS.contains(route)) {
            return new Question(request, Map.of()); // Its body is not flat.
        }
        Question question = new Question(request, isInAddress ? request.query() : Json.fields(request.body()));
        question.checkNothingIsIgnored(route, (isInAddress ? QUERIES : FIELDS).getOrDefault(route, List.of()));
        return question;
    }

    /// Refuses what `curl -F` sends, whose boundaries and headers would be stored with the file.
    private static void checkIsNoForm(Request request) {
        Json.refuseIf(
                request.header("content-type").orElse("").startsWith("multipart/form-data"),
                "the body must be the file itself, not a form; with curl, use --data-binary @FILE");
    }

    /// Refuses a parameter that would have no effect. It may be a misspelled condition or moment,
    /// without which the caller wants neither the change nor the answer.
    void checkNothingIsIgnored(String route, List<String> known) {
        for (String name : parameters.keySet()) {
            if (!known.contains(name)) {
                throw Json.malformed(route + " has no field " + name + "; its fields are " + known);
            }
            if (has(name + BASE64)) {
                throw Json.malformed("give " + name + " or " + name + BASE64 + ", not both");
            }
        }
        Json.refuseIf(isEmpty("at"), "at is empty; name a revision or a time, or leave it out");
        Json.refuseIf(bytes("prefix").isPresent() && bytes("key").isPresent(), "name a key or a prefix, not both");
    }

    /// Returns this question with the rights that its caller has now.
    Question renewed() {
        return new Question(request.renewed(), parameters);
    }

    Visitor visitor() {
        return request.visitor();
    }

    ConnectionBudget budget() {
        return request.visitor().connectionBudget();
    }

    /// The store as the caller may use it. What is written through it carries the [#note].
    GuardedStore store() {
        return request.visitor().store().noting(note());
    }

    /// Returns why a write is made, and for whom.
    Note note() {
        return Note.of(text("message").orElse(""))
                .forPerson(text("on_behalf_of").orElse(""));
    }

    /// Commits a transaction, and waits until it is durable. The visitor's connection is the caller
    /// of the store, so however much it writes, others have their turns.
    Commit commit(Transaction transaction) {
        return commitAsync(transaction).join();
    }

    /// Like [#commit], without the wait.
    CompletableFuture<Commit> commitAsync(Transaction transaction) {
        return store().commitAsync(transaction, budget().caller());
    }

    /// Whether very many rows may have to be read for the answer: for exact counts, for the way to
    /// the next change, or for a tree with many open folders.
    boolean takesLong() {
        int folders = text("open").orElse("").split(",", MANY_FOLDERS).length;
        return flag("exact") || has("step") || folders == MANY_FOLDERS;
    }

    /// Whether the caller may read all of these ranges now. Streams ask this again and again.
    boolean mayStillRead(List<KeyRange> ranges) {
        try {
            Rights rights = request.visitor().current().get().principal().rights();
            return ranges.stream().allMatch(range -> rights.allow(Right.READ, range));
        } catch (UnauthenticatedException _) {
            return false;
        }
    }

    boolean has(String name) {
        return parameters.containsKey(name);
    }

    /// Returns the id behind which a stream goes on; empty if it begins anew.
    Optional<String> lastEventId() {
        return request.header("last-event-id").filter(id -> !id.isEmpty());
    }

    /// Returns a text; empty if it is missing or has no characters.
    Optional<String> text(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(text -> !text.isEmpty());
    }

    /// Returns a text that must be there.
    String required(String name) {
        return text(name).orElseThrow(() -> Json.malformed("the " + name + " is missing"));
    }

    /// Whether a parameter is given without characters, although the caller has meant some.
    boolean isEmpty(String name) {
        return has(name) && text(name).isEmpty();
    }

    /// Returns a flag: `1` or `true` sets it, and without text it is not set.
    boolean flag(String name) {
        return switch (text(name).orElse("false")) {
            case "1", "true" -> true;
            case "0", "false" -> false;
            default -> throw Json.malformed(name + " must be true or false");
        };
    }

    /// Returns the revision on which a change depends. An empty text is refused, because the caller
    /// has meant to name one.
    OptionalLong condition(String name) {
        if (isEmpty(name)) {
            throw Json.malformed(name + " is empty; give a revision, or leave it out");
        }
        return has(name) ? OptionalLong.of(number(name, 0, 0, Long.MAX_VALUE)) : OptionalLong.empty();
    }

    /// Returns a whole number.
    ///
    /// @param otherwise what a missing one stands for
    long number(String name, long otherwise, long min, long max) {
        long number = text(name).map(text -> number(name, text)).orElse(otherwise);
        if (number < min || number > max) {
            throw new RefusedException(
                    ErrorReason.NUMBER_OUT_OF_RANGE,
                    name + " is " + number + ", it must be from " + min + " to " + max,
                    "field",
                    name,
                    "value",
                    number);
        }
        return number;
    }

    private static long number(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw Json.malformed(name + " must be a whole number");
        }
    }

    /// Returns a length of time. An empty text is refused, because the caller has meant one.
    Optional<Duration> duration(String name) {
        return Optional.ofNullable(parameters.get(name))
                .map(text -> Durations.parse(text)
                        .orElseThrow(
                                () -> Json.malformed(name + " must be a time with a unit, such as 30s, 5m or 7d")));
    }

    /// Returns the format of a file, if one is named.
    Optional<Format> format(List<Format> known) {
        return text("format")
                .map(name -> known.stream()
                        .filter(format -> format.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> Json.malformed("format must be one of " + known)));
    }

    /// Returns bytes, which are given as text or, under the same name with `_base64`, in Base64.
    Optional<byte[]> bytes(String name) {
        String encoded = parameters.get(name + BASE64);
        if (encoded != null) {
            return Optional.of(decoded(name + BASE64, encoded));
        }
        return Optional.ofNullable(parameters.get(name))
                .map(text -> Optional.of(text)
                        .filter(StandardCharsets.UTF_8.newEncoder()::canEncode)
                        .map(Utf8::encode)
                        .orElseThrow(() -> Json.malformed(name + " has half a character; use " + name + BASE64)));
    }

    /// Reads both alphabets of Base64.
    private static byte[] decoded(String name, String text) {
        try {
            return Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_'));
        } catch (IllegalArgumentException _) {
            throw Json.malformed(name + " is not Base64");
        }
    }

    /// Returns the key that is asked for.
    Key key() {
        return Key.of(bytes("key").orElseThrow(() -> Json.malformed("the key is missing")));
    }

    /// Returns the value that is to be written.
    byte[] value() {
        return bytes("value").orElseThrow(() -> Json.malformed("the value is missing"));
    }

    /// Returns the prefix that is asked for, which is empty for all keys.
    byte[] prefix() {
        return bytes("prefix").orElseGet(() -> new byte[0]);
    }

    /// Returns the key or the prefix that is asked for, or all keys.
    KeyRange keys() {
        return bytes("key")
                .map(key -> KeyRange.only(Key.of(key)))
                .orElseGet(() -> KeyRange.prefix(prefix()).confirmed());
    }

    /// Refuses to change every key unless `all` says so, because a prefix may be empty by mistake.
    void requireNamedKeys() {
        boolean isAll = keys().equals(KeyRange.all());
        if (isAll != flag("all")) {
            throw Json.malformed(
                    isAll
                            ? "name a key or a prefix that is not empty, or give all=true to mean every key"
                            : "all=true means every key; leave the key and the prefix out");
        }
    }

    /// Refuses an empty prefix where a missing one stands for all keys of some revisions.
    void requireNoEmptyPrefix() {
        Json.refuseIf(
                bytes("prefix").isPresent() && prefix().length == 0,
                "the prefix is empty; to mean every key of these revisions, leave it out");
    }

    /// Returns where a page begins; empty for the first page.
    Optional<Key> from() {
        return text("from").map(token -> Key.of(decoded("from", token)));
    }

    /// Returns what stands for a place in a list, to be given as `from` with the next question.
    static String token(Key next) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(next.bytes());
    }

    /// Returns the revision at which the store is to be read, which is 0 for the newest. May block
    /// on disk.
    long at() {
        return text("at").map(this::revision).orElse(0L);
    }

    /// Like [#at], but it refuses a time that may mean several revisions.
    long exactAt() {
        return point().map(PointInTime::exactRevision).orElseGet(this::at);
    }

    /// Returns what the store knows of the time in `at`; empty if that names none.
    Optional<PointInTime> point() {
        return isAtTime() ? Optional.of(store().findRevision(time())) : Optional.empty();
    }

    /// Whether `at` names a time, and no revision.
    boolean isAtTime() {
        return text("at").filter(at -> !at.startsWith("r")).isPresent();
    }

    /// Returns the time of a question that [#isAtTime].
    Instant time() {
        return time(text("at").orElseThrow());
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException _) {
            throw Json.malformed("at must be a revision such as r48210, or a time such as 2026-12-16T14:03:00Z");
        }
    }

    /// Looks at the store as it was at that revision, and counts exactly if that is asked for. May
    /// block on disk.
    Survey survey() {
        return Survey.of(store(), at(), flag("exact"));
    }

    /// Returns the revision of a moment that is written like `at`. May block on disk.
    long revision(String at) {
        if (at.startsWith("r")) {
            long revision = number("at", at.substring(1));
            Json.refuseIf(revision < 1, "at names a revision from r1 on");
            return revision;
        }
        return store().findRevision(time(at)).revision();
    }
}
