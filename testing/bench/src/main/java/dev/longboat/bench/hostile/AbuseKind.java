package dev.longboat.bench.hostile;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.actor.InitialData;
import dev.longboat.bench.hostile.actor.Opening;
import dev.longboat.bench.hostile.actor.Requests;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.bench.hostile.honest.Neighbour;
import dev.longboat.bench.hostile.honest.Probe;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.WatchRequest;
import io.grpc.MethodDescriptor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A kind of bad client: bad by accident, such as a process that hangs, or on purpose. Immutable.
///
/// @param name its name in options and findings
/// @param words what such clients do, such as `ask for ranges and read no answer`
/// @param scale how much each of them may do
/// @param setup the situation in which they do the most harm
/// @param opener creates such a client
record AbuseKind(String name, String words, Intensity.Scale scale, AbuseSetup setup, Opener opener) {
    private static final String STOCK = InitialData.PREFIX;

    /// All kinds of hostile clients.
    static final List<AbuseKind> ALL = List.of(
            new AbuseKind(
                    "unread-ranges",
                    "ask for ranges of 8 MiB and read no answer",
                    Intensity.Scale.count(16, 40),
                    AbuseSetup.of(InitialData.LARGE_VALUES).with(Neighbour.SWAPPER),
                    holding(_ -> Opening.range(STOCK + "large/"))),
            new AbuseKind(
                    "unread-values",
                    "stream values of 1 MiB and stop reading",
                    Intensity.Scale.count(16, 100),
                    AbuseSetup.of(InitialData.LARGE_VALUES),
                    holding(i -> Opening.value(STOCK + "large/" + i % 8).taking(1))),
            new AbuseKind(
                    "unread-watches",
                    "watch large values from the past on and read nothing",
                    Intensity.Scale.count(16, 100),
                    AbuseSetup.of(InitialData.LARGE_VALUES),
                    holding(_ -> Opening.watch(STOCK, 2))),
            new AbuseKind(
                    "unread-sessions",
                    "ask for 60,000 bytes forty times in each session and read no answer",
                    Intensity.Scale.count(40, 200),
                    AbuseSetup.of(InitialData.LARGE_VALUES),
                    holding(_ -> unreadSession())),
            new AbuseKind(
                    "unread-lists",
                    "ask the basic interface for long lists and read no answer",
                    Intensity.Scale.count(1, 4),
                    AbuseSetup.of(InitialData.NOTHING).with(Neighbour.LISTER),
                    holding(_ -> Opening.unread(
                            KeyValueGrpc.getGetPrefixMethod(),
                            GetPrefixRequest.newBuilder()
                                    .setPrefix(Probe.LIST_PREFIX)
                                    .build()))),
            new AbuseKind(
                    "silent-uploads",
                    "begin uploads and lists of keys, and send nothing more",
                    Intensity.Scale.count(8, 40),
                    AbuseSetup.of(InitialData.NOTHING),
                    AbuseKind::silentUploads),
            new AbuseKind(
                    "hanging-uploads",
                    "hang in the middle of an upload, or overwrite 1 MiB",
                    Intensity.Scale.count(60, 80),
                    AbuseSetup.of(InitialData.NOTHING)
                            .settings("--retention=newest-1")
                            .giving(Footprint.Part.DISK),
                    // With more uploads, the server might refuse the writes.
                    (server, client, intensity) -> client % 8 == 0
                            ? new HeldCalls(server, 1, _ -> upload(2))
                            : Actors.writes(server, intensity.count(), _ -> overwriting(client, 1 << 20))),
            new AbuseKind(
                    "broken-uploads",
                    "upload by the official client from sources that throw",
                    Intensity.Scale.count(1, 1).bytes(0, 300_000),
                    AbuseSetup.of(InitialData.NOTHING).with(Neighbour.PUBLISHER),
                    (server, _, intensity) -> Actors.brokenUploads(server, intensity.bytes())),
            new AbuseKind(
                    "gatherings",
                    "name keys for the timestamp interface's GetAll and never say that these were all",
                    Intensity.Scale.count(4, 16).bytes(20_000, 60_000),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, _, intensity) ->
                            new HeldCalls(server, intensity.count(), _ -> gathering(40, intensity.bytes()))),
            new AbuseKind(
                    "counting-transactions",
                    "count every key in transactions",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.KEYS),
                    repeating(LongboatGrpc.getTransactMethod(), _ -> Requests.counting())),
            new AbuseKind(
                    "many-transactions",
                    "have hundreds of transactions in flight, each of which counts 1,000 keys",
                    Intensity.Scale.count(200, 800),
                    AbuseSetup.of(InitialData.KEYS),
                    repeating(LongboatGrpc.getTransactMethod(), Requests::countingThousand)),
            new AbuseKind(
                    "deleting-transactions",
                    "delete every key in a transaction",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.KEYS),
                    repeating(LongboatGrpc.getTransactMethod(), _ -> Requests.deletingAll())),
            new AbuseKind(
                    "comparing-transactions",
                    "compare a value of 320 MiB in transactions",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.FILM),
                    repeating(LongboatGrpc.getTransactMethod(), _ -> Requests.comparing(STOCK + "film"))),
            new AbuseKind(
                    "counting-ranges",
                    "count every key, several times at once",
                    Intensity.Scale.count(2, 8),
                    AbuseSetup.of(InitialData.KEYS),
                    repeating(LongboatGrpc.getRangeMethod(), _ -> Requests.count())),
            new AbuseKind(
                    "empty-queues",
                    "ask several times at once for the first of a queue whose many jobs are done",
                    Intensity.Scale.count(2, 8),
                    AbuseSetup.of(InitialData.GRAVES).settings("--retention=newest-1"),
                    repeating(LongboatGrpc.getTransactMethod(), _ -> Requests.first())),
            new AbuseKind(
                    "erases",
                    "erase single versions of a key that has thousands, many at once",
                    Intensity.Scale.count(10, 40),
                    AbuseSetup.of(InitialData.VERSIONS).settings("--retention=all"),
                    (server, client, intensity) -> new HeavyCalls<>(
                            server, intensity.count(), LongboatGrpc.getEraseMethod(), i -> erase(client, i))),
            new AbuseKind(
                    "histories",
                    "read the oldest page of a key that has thousands of versions",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.VERSIONS).settings("--retention=all"),
                    repeating(LongboatGrpc.getHistoryMethod(), _ -> history())),
            new AbuseKind(
                    "long-keys",
                    "write keys of 60,000 bytes",
                    Intensity.Scale.count(30, 40).bytes(59_000, 65_000),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, client, intensity) ->
                            Actors.writes(server, intensity.count(), i -> longKeys(client, i, intensity.bytes()))),
            new AbuseKind(
                    "other-watches",
                    "watch thousands of prefixes, and write 128 other keys now and then",
                    Intensity.Scale.count(2_000, 2_500),
                    AbuseSetup.of(InitialData.NOTHING).settings("--streams-max=3000"),
                    AbuseKind::watching),
            new AbuseKind(
                    "dropped-watches",
                    "watch keys of 60,000 bytes for a day, and go at once",
                    Intensity.Scale.count(1, 1).bytes(59_000, 65_000),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, _, intensity) -> Actors.droppedCalls(server, _ -> longWatch(intensity.bytes()))),
            new AbuseKind(
                    "standing-ranges",
                    "stop reading a range, overwrite 5 MB of keys of 1,000 bytes, and begin another",
                    Intensity.Scale.count(200, 300),
                    AbuseSetup.of(InitialData.LARGE_VALUES)
                            .settings("--retention=newest-1")
                            .giving(Footprint.Part.HEAP),
                    AbuseKind::standing),
            new AbuseKind(
                    "trims",
                    "trim the past beside a policy that does so too",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.NOTHING)
                            .settings("--retention=2s")
                            .with(Neighbour.ARCHIVIST),
                    (server, _, _) -> Actors.trims(server, Duration.ofMillis(1_998))),
            new AbuseKind(
                    "cancelled-calls",
                    "cancel what they have just asked for",
                    Intensity.Scale.count(1, 1),
                    AbuseSetup.of(InitialData.LARGE_VALUES).with(Neighbour.QUITTER),
                    (server, _, _) -> Actors.droppedCalls(
                            server, i -> Opening.range(STOCK).taking(i % 2))),
            new AbuseKind(
                    "reset-requests",
                    "begin hundreds of sets, send a long request for each, and reset it",
                    Intensity.Scale.count(200, 400).bytes(300_000, 500_000),
                    AbuseSetup.of(InitialData.NOTHING).giving(Footprint.Part.HEAP),
                    (server, _, intensity) -> resetting(server, intensity)),
            new AbuseKind(
                    "passed-deadlines",
                    "ask for values of 1 MiB, never read the socket, and let the deadlines pass",
                    Intensity.Scale.count(400, 800),
                    AbuseSetup.of(InitialData.LARGE_VALUES).with(Neighbour.SWAPPER),
                    (server, _, intensity) -> hasty(server, intensity)),
            new AbuseKind(
                    "abandoned-heads",
                    "send a long head to the HTTP port, and leave before its body",
                    Intensity.Scale.count(1, 1).bytes(200_000, 250_000),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, _, intensity) ->
                            new SlowSender(server.httpPort(), () -> Stream.of(longHead(intensity.bytes())))),
            new AbuseKind(
                    "half-http-requests",
                    "send half a request to the port of metrics and health",
                    Intensity.Scale.count(1, 10),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, _, intensity) -> new RawBytes(
                            server.httpPort(), intensity.count(), ascii("GET /metrics HTTP/1.1\r\nHost: x\r\n"))),
            new AbuseKind(
                    "half-lines",
                    "send half a line to the text protocol",
                    Intensity.Scale.count(1, 10).bytes(1_000, 1_000_000),
                    AbuseSetup.of(InitialData.NOTHING).with(Neighbour.TEXT),
                    (server, _, intensity) -> new RawBytes(
                            server.textPort(),
                            intensity.count(),
                            ascii("PUT hostile " + "x".repeat(intensity.bytes())))),
            new AbuseKind(
                    "lying-frames",
                    "announce messages that never come whole",
                    Intensity.Scale.count(10, 50).bytes(1, 16_000),
                    AbuseSetup.of(InitialData.NOTHING),
                    (server, _, intensity) -> new RawBytes(
                            server.process().port(), intensity.count(), Http2.lyingCall(intensity.bytes()))),
            new AbuseKind(
                    "idle-connections",
                    "open connections and say hello, where a process may have 1,024 files",
                    Intensity.Scale.count(80, 100),
                    AbuseSetup.of(InitialData.NOTHING).files(1_024).with(Neighbour.NEWCOMER),
                    (server, _, intensity) -> new RawBytes(server.process().port(), intensity.count(), Http2.hello())));

    /// Creates hostile clients.
    interface Opener {
        /// Creates one client.
        ///
        /// @param client its number among the hostile clients, from 0
        Actor open(TargetServer server, int client, Intensity intensity);
    }

    @Override
    public String toString() {
        return name;
    }

    /// Returns clients that each hold as many calls as their intensity says.
    private static Opener holding(IntFunction<Opening<?, ?>> openings) {
        return (server, _, intensity) -> new HeldCalls(server, intensity.count(), openings);
    }

    /// Returns clients that each keep as many costly calls under way as their intensity says.
    private static <Q, A> Opener repeating(MethodDescriptor<Q, A> method, IntFunction<Q> requests) {
        return (server, _, intensity) -> new HeavyCalls<>(server, intensity.count(), method, requests);
    }

    private static Actor silentUploads(TargetServer server, int client, Intensity intensity) {
        Opening<?, ?> head = upload(0);
        // Smaller and smaller calls take what the others leave of the budget.
        Actor smaller = new HeldCalls(server, 24, i -> gathering(50, 60_000 >> i % 12));
        return Actors.inTurn(new HeldCalls(server, intensity.count(), _ -> head), smaller, 1);
    }

    private static Opening<?, ?> unreadSession() {
        List<SessionRequest> gets = IntStream.rangeClosed(1, 40)
                .mapToObj(id -> Requests.sessionGet(id, STOCK + "60kB"))
                .toList();
        return Opening.endless(LongboatGrpc.getSessionMethod(), gets);
    }

    /// Returns an upload that stops after some chunks of 1 MiB. With two of them, the store has
    /// begun to write it to disk.
    private static Opening<?, ?> upload(int chunks) {
        List<SetStreamRequest> parts = new ArrayList<>(Collections.nCopies(chunks, Requests.chunk(1 << 20)));
        parts.addFirst(Requests.head(HostileKeys.PREFIX + "upload"));
        return Opening.endless(LongboatGrpc.getSetStreamMethod(), parts);
    }

    private static Opening<?, ?> gathering(int keys, int bytes) {
        KeyRequest key = KeyRequest.newBuilder().setKey("x".repeat(bytes)).build();
        return Opening.endless(KeyValueStoreGrpc.getGetAllMethod(), Collections.nCopies(keys, key));
    }

    private static Opening<?, ?> longWatch(int bytes) {
        WatchRequest request = WatchRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[bytes]))
                .setProgressMs(Duration.ofDays(1).toMillis())
                .build();
        return Opening.unread(LongboatGrpc.getWatchMethod(), request).taking(1);
    }

    private static EraseRequest erase(int client, int turn) {
        // The versions are the first things that were written to the store.
        return EraseRequest.newBuilder()
                .setKey(Requests.bytes(STOCK + "versions"))
                .setRevision(2 + 250L * client + turn)
                .build();
    }

    private static HistoryRequest history() {
        return HistoryRequest.newBuilder()
                .setKey(Requests.bytes(STOCK + "versions"))
                .setBeforeRevision(1_000)
                .build();
    }

    private static Transaction overwriting(int client, int bytes) {
        return Transaction.of(
                Operation.put(Key.of(HostileKeys.PREFIX + "overwritten/" + client), Value.wrap(new byte[bytes])));
    }

    private static Transaction longKeys(int client, int turn, int bytes) {
        return Transaction.of(IntStream.range(0, 16)
                .mapToObj(i -> Operation.put(
                        HostileKeys.PREFIX + "long/" + client + "/" + turn + "/" + i + "/" + "x".repeat(bytes), "v"))
                .toArray(Operation[]::new));
    }

    /// Watches keys that no client writes, and writes others, so that the server has to find out
    /// that none of the watches is concerned.
    private static Actor watching(TargetServer server, int client, Intensity intensity) {
        Actor watches =
                new HeldCalls(server, intensity.count(), i -> Opening.watch("tenant/" + client + "/" + i + "/", 0));
        return Actors.inTurn(Actors.writes(server, Integer.MAX_VALUE, i -> manyRows(client, i, 10)), watches, 100);
    }

    /// Begins ranges between many writes, and stops reading them. Each range sees other keys in
    /// memory, and keeps them there if the server lets it.
    private static Actor standing(TargetServer server, int client, Intensity intensity) {
        Actor ranges =
                new HeldCalls(server, 4, _ -> Opening.range(STOCK + "large/").taking(1));
        Actor writes = Actors.writes(server, intensity.count(), i -> manyRows(client, i, 1_000));
        return Actors.inTurn(ranges, writes, 40);
    }

    private static Transaction manyRows(int client, int turn, int keyBytes) {
        return Transaction.of(IntStream.range(0, 128)
                .mapToObj(i -> Operation.put(
                        HostileKeys.PREFIX + "rows/" + client + "/" + turn % 10 + "/" + i + "/" + "x".repeat(keyBytes),
                        "v" + turn))
                .toArray(Operation[]::new));
    }

    private static Actor resetting(TargetServer server, Intensity intensity) {
        byte[] set =
                Requests.set(HostileKeys.PREFIX + "reset", intensity.bytes()).toByteArray();
        return new SlowSender(server.process().port(), () -> Http2.resetSets(intensity.count(), set));
    }

    private static Actor hasty(TargetServer server, Intensity intensity) {
        byte[] get = Requests.get(STOCK + "large/0").toByteArray();
        return new SlowSender(server.process().port(), () -> Http2.hastyGets(intensity.count(), get));
    }

    private static byte[] longHead(int bytes) {
        return ascii("PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nBallast: " + "x".repeat(bytes) + "\r\n\r\n");
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
