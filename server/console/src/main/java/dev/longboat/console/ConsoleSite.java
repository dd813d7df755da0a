package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Measurement;
import dev.longboat.web.Answer;
import dev.longboat.web.Refusal;
import dev.longboat.web.Request;
import dev.longboat.web.Site;
import dev.longboat.web.Turns;
import dev.longboat.web.Visitor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/// The JSON API of the console, which `openapi.yaml` describes. What a call throws becomes an
/// answer in the module `web`, which also refuses writes that the page of somebody else could have
/// sent. Safe for concurrent use.
final class ConsoleSite implements Site {
    private static final Map<String, String> REVALIDATED = Map.of("Cache-Control", "no-cache");

    /// The longest body of a request that writes a value.
    private static final int VALUE_BODY_BYTES_MAX = 16 << 20;

    /// The calls whose bodies have values.
    private static final Set<String> WITH_VALUES =
            Set.of("PUT /value", "PUT /value/raw", "POST /transaction", "POST /import", "POST /import/preview");

    /// The reads that always look at every key of a folder or a file.
    private static final Set<String> LONG_READS = Set.of(
            "GET /revert",
            "GET /undo",
            "GET /log",
            "GET /log/last",
            "GET /diff",
            "GET /etcd/revert",
            "GET /kube/restore",
            "GET /kube/changes",
            "GET /kube/undo",
            "GET /export/preview",
            "POST /import/preview");

    /// The calls that may change every key of a folder, or copy a value of any length.
    private static final Set<String> REVERTS = Set.of(
            "POST /revert",
            "POST /undo",
            "DELETE /folder",
            "POST /etcd/revert",
            "POST /kube/restore",
            "POST /kube/undo",
            "POST /conflicts/bring-back",
            "POST /import");

    /// The calls with which the page shows how the nodes are, even if this one cannot serve.
    private static final Set<String> ABOUT_NODES =
            Set.of("GET /session", "GET /cluster", "GET /health", "GET /openapi.yaml");

    /// The calls that write one key. They only begin a commit, and never block.
    private static final Map<String, Function<Question, CompletableFuture<?>>> WRITES_OF_A_KEY = Map.of(
            "PUT /value", ValueCalls::put,
            "PUT /value/raw", ValueCalls::putRaw,
            "DELETE /value", ValueCalls::delete,
            "DELETE /value/raw", ValueCalls::deleteRaw);

    private static final Set<String> READS_OF_A_KEY = Set.of("GET /value", "GET /value/raw");

    /// The calls that have succeeded before. The first one loads classes, for which no event loop
    /// should wait.
    private final Set<String> warm = ConcurrentHashMap.newKeySet();

    private final Map<String, Call> calls;
    private final SessionCalls sessions;
    private final long start;
    private final CallCounts counts;
    private final GuardedStore whole;

    /// @param whole the store, with the right to read everything
    /// @param threads runs one measurement of the store's files at a time
    ConsoleSite(
            CallResources resources,
            GuardedStore whole,
            Supplier<ServerSettings> settings,
            Executor threads,
            Optional<FollowedEtcd> etcd) {
        CommitTimes times = new CommitTimes(resources.statistics());
        Measurement measurement = new Measurement(whole::files, times::nowMillis, threads);
        MomentCalls moments = new MomentCalls(
                times, whole, new LiveCopies(whole, resources.access().writeFilter(), etcd));
        RevertCalls reverts = new RevertCalls(times);
        EtcdRevertCalls inEtcd = new EtcdRevertCalls(etcd);
        KubeCalls kube = new KubeCalls(times, etcd);
        this.sessions = new SessionCalls(resources.access());
        ServerCalls server = new ServerCalls(resources, whole, settings, measurement, times);
        ClusterCalls cluster = new ClusterCalls(resources, whole);
        StorageCalls storage = new StorageCalls(measurement, whole);
        AccessCalls access = new AccessCalls(resources.access());
        AccessChanges people = new AccessChanges(resources.access());
        PulseCalls pulse = new PulseCalls(resources);
        WatchCall watch = new WatchCall(resources);
        PageFile description = PageFile.read("openapi.yaml", "application/yaml").orElseThrow();
        this.start = resources.statistics().startMillis();
        this.whole = whole;
        this.counts = new CallCounts(resources.statistics());
        this.calls = Map.ofEntries(
                route("GET /moment", Call.stored(start, moments::moment)),
                route("GET /moment/parse", Call.live(MomentCalls::parse)),
                route("GET /timeline", Call.stored(start, moments::timeline)),
                route("GET /large-changes", Call.stored(start, moments::largeChanges)),
                route("GET /tree", Call.stored(start, FolderCalls::tree)),
                route("GET /entries", Call.stored(start, FolderCalls::entries)),
                route("GET /value", Call.stored(start, ValueCalls::value)),
                route("GET /value/raw", ValueCalls::raw),
                route("PUT /value/raw", this::awaitWrite),
                route("DELETE /value/raw", this::awaitWrite),
                route("PUT /value", this::awaitWrite),
                route("DELETE /value", this::awaitWrite),
                route("DELETE /folder", sessions.changing(FolderCalls::delete)),
                route("POST /transaction", sessions.changing(TransactionCall::commit)),
                route("POST /lease", sessions.changing(LeaseCalls::grant)),
                route("POST /lease/renew", sessions.changing(LeaseCalls::renew)),
                route("DELETE /lease", sessions.changing(LeaseCalls::revoke)),
                route("POST /import/preview", sessions.changing(ImportCalls::preview)),
                route("POST /import", sessions.changing(ImportCalls::store)),
                route("GET /export/preview", Call.live(Export::preview)),
                route("GET /export", Export::download),
                route("GET /history", Call.stored(start, ValueCalls::history)),
                route("GET /log", Call.stored(start, LogCalls::log)),
                route("GET /log/last", Call.stored(start, LogCalls::last)),
                route("DELETE /log/message", sessions.changing(LogCalls::eraseMessage)),
                route("GET /diff", Call.stored(start, LogCalls::diff)),
                route("GET /revert", Call.stored(start, reverts::plan)),
                route("POST /revert", sessions.changing(RevertCalls::revert)),
                route("POST /undo", sessions.changing(RevertCalls::undo)),
                route("GET /undo", Call.stored(start, RevertCalls::undoPlan)),
                route("GET /etcd/revert", Call.live(inEtcd::plan)),
                route("POST /etcd/revert", sessions.changing(inEtcd::write)),
                route("GET /kube/object", Call.live(KubeCalls::object)),
                route("GET /kube/restore", Call.live(kube::restorePlan)),
                route("POST /kube/restore", sessions.changing(kube::restore)),
                route("GET /kube/changes", Call.live(new KubeChangesCall(kube)::list)),
                route("GET /kube/undo", Call.live(kube::undoPlan)),
                route("POST /kube/undo", sessions.changing(kube::undo)),
                route("GET /session", sessions::get),
                route("POST /session", sessions::login),
                route("DELETE /session", sessions::logout),
                route("GET /status", Call.live(server::status)),
                route("GET /pulse", pulse::pulse),
                route("GET /health", Call.live(server::health)),
                route("GET /cluster", Call.live(cluster::cluster)),
                route("POST /cluster/leader", sessions.changing(cluster::handOver)),
                route("GET /conflicts", Call.stored(start, SiteCalls::conflicts)),
                route("POST /conflicts/bring-back", sessions.changing(SiteCalls::bringBack)),
                route("GET /storage", Call.live(storage::storage)),
                route("GET /slow", Call.live(server::slow)),
                route("GET /settings", Call.live(server::settings)),
                route("GET /access", Call.live(access::people)),
                route("POST /access/user", sessions.changing(people::addUser)),
                route("PUT /access/user", sessions.changing(people::changeUser)),
                route("DELETE /access/user", sessions.changing(people::removeUser)),
                route("POST /access/role", sessions.changing(people::addRole)),
                route("PUT /access/role", sessions.changing(people::changeRole)),
                route("DELETE /access/role", sessions.changing(people::removeRole)),
                route("GET /access/token", Call.live(access::tokens)),
                route("POST /access/token", sessions.changing(people::addToken)),
                route("DELETE /access/token", sessions.changing(people::revokeToken)),
                route("GET /audit", Call.live(access::audit)),
                route("GET /watch", watch::watch),
                route("GET /openapi.yaml", question -> description.answer(question.request(), REVALIDATED)));
    }

    private static Map.Entry<String, Call> route(String methodAndPath, Call call) {
        return Map.entry(methodAndPath, call);
    }

    /// Returns every method with its path.
    Set<String> routes() {
        return calls.keySet();
    }

    @Override
    public boolean needsStore(String method, String path) {
        return !ABOUT_NODES.contains(method + " " + path);
    }

    @Override
    public int bodyBytesMax(String method, String path, GuardedStore store) {
        boolean mayWrite = store.principal().rights().allowSomewhere(Right.WRITE);
        return mayWrite && WITH_VALUES.contains(method + " " + path) ? VALUE_BODY_BYTES_MAX : BODY_BYTES_MAX;
    }

    @Override
    public Answer answer(Request request) throws InterruptedException {
        String route = request.route();
        Call call = calls.get(route);
        if (call == null) {
            List<String> methods = methodsOf(request.path());
            return methods.isEmpty()
                    ? Refusal.notFound("there is no " + route + "; openapi.yaml lists what there is")
                    : Refusal.wrongMethod(methods);
        }
        Question question = Question.of(request);
        Answer answer = counts.counted(route, question, () -> answer(route, call, question));
        if (answer instanceof Answer.Bytes bytes && bytes.status() == Answers.OK) {
            warm.add(route);
        }
        return answer;
    }

    @Override
    public Optional<CompletableFuture<Answer.Bytes>> tryAnswer(Request request) {
        String route = request.route();
        boolean isWrite = WRITES_OF_A_KEY.containsKey(route);
        if (!(isWrite || READS_OF_A_KEY.contains(route)) || !warm.contains(route)) {
            return Optional.empty();
        }
        Question question = Question.of(request);
        return isWrite
                ? Optional.of(counts.countedAsync(route, question, () -> write(route, question)))
                : ValueCalls.fromMemory(question, start)
                        .map(found -> counts.countedAsync(
                                route, question, () -> CompletableFuture.completedFuture(found.get())));
    }

    private CompletableFuture<Answer.Bytes> write(String route, Question question) {
        sessions.requireValidLogin(question);
        return Objects.requireNonNull(WRITES_OF_A_KEY.get(route))
                .apply(question)
                .thenApply(Answers::document)
                .exceptionally(ConsoleSite::refusal);
    }

    private Answer awaitWrite(Question question) {
        return write(question.request().route(), question).join();
    }

    /// Returns the refusal for an exception of this module, and passes any other one on.
    private static Answer.Bytes refusal(Throwable thrown) {
        return switch (thrown instanceof CompletionException ? thrown.getCause() : thrown) {
            case NotFoundException e -> Refusal.notFound(String.valueOf(e.getMessage()));
            case Preconditions.FailedException e -> Refusal.preconditionFailed(String.valueOf(e.getMessage()));
            case null, default -> throw thrown instanceof RuntimeException e ? e : new CompletionException(thrown);
        };
    }

    private List<String> methodsOf(String path) {
        return routes().stream()
                .map(route -> route.split(" ", 2))
                .filter(methodAndPath -> methodAndPath[1].equals(path))
                .map(methodAndPath -> methodAndPath[0])
                .toList();
    }

    /// Answers a question. Reads take turns, and so does what may take long, such as a revert.
    /// Writes of one key, logins and questions about the nodes take none, because they mostly wait.
    ///
    /// At a node of a cluster, a read passes one barrier before its turn. So whatever it looks at
    /// is current, and it keeps no shared thread waiting for the leader.
    private Answer answer(String route, Call call, Question question) throws InterruptedException {
        Visitor visitor = question.visitor();
        if (REVERTS.contains(route)) {
            return visitor.reverts().take(() -> answer(call, question.renewed()));
        }
        boolean isRead = question.request().method().equals("GET") || route.equals("POST /import/preview");
        if (!isRead || ABOUT_NODES.contains(route)) {
            return answer(call, question);
        }
        question.store().barrier().join();
        Turns turns = LONG_READS.contains(route) || question.takesLong() ? visitor.longWork() : visitor.reading();
        return turns.take(() -> question.store().locally(() -> read(call, question.renewed())));
    }

    private Answer read(Call call, Question question) {
        Answer answer = answer(call, question);
        Answer timed =
                GapHeader.ofCoarseTime(question).map(it -> it.addTo(answer)).orElse(answer);
        return GapHeader.of(question, whole).map(gap -> gap.addTo(timed)).orElse(timed);
    }

    private static Answer answer(Call call, Question question) {
        try {
            return call.answer(question);
        } catch (NotFoundException | Preconditions.FailedException e) {
            return refusal(e);
        }
    }
}
