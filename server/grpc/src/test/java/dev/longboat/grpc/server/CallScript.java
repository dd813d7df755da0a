package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.MessageText.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.engine.StoreOptions;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.TrimToRequest;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.testkit.ScriptCommand;
import dev.longboat.testkit.ScriptInterpreter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/// Runs calls at a [StillService]. The output says `reader:` if a call needs one, and `done` if its
/// answer cannot be refused. Confined to the test's thread.
///
/// A call is the name of a method and a request as [MessageText] reads it. The other commands:
///
///     put KEY [VALUE] [bytes=] [count=]   eva writes a key, or `count` keys with this prefix
///     delete PREFIX                       eva deletes keys
///     pass MILLISECONDS                   moves the clock, which begins at 1000
///     whole                               versions are shown with all fields from now on
///     churn                               others write much while a call waits for a reader
///     crowd                               another connection takes the whole budget
///     user PREFIX                         the caller may only write these keys from now on
///     counts                              shows the statistics
final class CallScript implements ScriptInterpreter, AutoCloseable {
    private final StillService service;
    private final CallResources resources;
    private final CallStatistics statistics;

    private GuardedStore caller;
    private boolean whole;
    private boolean churns;

    CallScript(StoreOptions options) {
        service = new StillService(options);
        resources = service.resources;
        statistics = resources.statistics();
        caller = service.access.withoutCredentials();
    }

    @Override
    public String run(ScriptCommand command) throws IOException {
        switch (command.name()) {
            case "put" -> put(command);
            case "delete" -> commit(new Operation.Delete(KeyRange.prefix(command.word(0))));
            case "pass" -> service.clock.advance(Duration.ofMillis(Long.parseLong(command.word(0))));
            case "whole" -> whole = true;
            case "churn" -> churns = true;
            case "crowd" -> resources.budget().open().take(resources.budget().bytesMax() + ConnectionBudget.OWN_BYTES);
            case "user" -> becomeUser(KeyRange.prefix(command.word(0)));
            case "counts" -> {
                return "sets=%s gets=%s deletes=%s transactions=%s ranges=%s"
                        .formatted(
                                statistics.sets(),
                                statistics.gets(),
                                statistics.deletes(),
                                statistics.transactions(),
                                statistics.ranges());
            }
            default -> {
                return call(
                        command.name(), command.line().substring(command.name().length()));
            }
        }
        return "";
    }

    private void put(ScriptCommand command) {
        String key = MessageText.expand(command.word(0));
        byte[] value = command.words().size() > 1
                ? command.word(1).getBytes(StandardCharsets.UTF_8)
                : new byte[(int) command.number("bytes", 0)];
        long count = command.number("count", 1);
        commit(LongStream.range(0, count)
                .mapToObj(i -> new Operation.Put(Key.of(count == 1 ? key : key + i), NewValue.of(value)))
                .toArray(Operation[]::new));
    }

    private void commit(Operation... operations) {
        service.store.commit(Transaction.of(operations).by("eva"));
    }

    private void becomeUser(KeyRange keys) {
        service.access.putUser(
                caller.principal(), "root", Optional.of("correct horse"), Optional.of(List.of(Role.ROOT)));
        var root = service.access
                .by(new CertifiedUser("root", service.clock.wallMillis()))
                .principal();
        service.access.putRole(root, new Role("some", List.of(new Grant(Right.WRITE, keys))));
        service.access.putUser(root, "tom", Optional.empty(), Optional.of(List.of("some")));
        caller = service.access.by(new CertifiedUser("tom", service.clock.wallMillis()));
    }

    private String call(String method, String text) throws IOException {
        try {
            return switch (method) {
                case "Range" ->
                    stream(
                            method,
                            new RangeSource(
                                    caller,
                                    RangeQuery.of(parse(text, RangeRequest.class)),
                                    () -> {},
                                    statistics.ranges()::increment));
                case "GetStream" -> stream(method, new ValueSource(caller, statistics, parse(text, GetRequest.class)));
                case "Watch" ->
                    stream(
                            method,
                            new WatchSource(
                                    resources,
                                    caller,
                                    service.connectionBudget,
                                    parse("progress_ms:3600000" + text, WatchRequest.class),
                                    () -> {}));
                default -> unary(method, text);
            };
        } catch (RefusedException refused) {
            return OpenService.reason(refused.failure().details());
        }
    }

    private void begin(String method, String text, Responder responder) throws IOException {
        PointOperations points = new PointOperations(resources, WriteMode.COMMIT);
        HistoryOperations history = new HistoryOperations(resources);
        LeaseOperations leases = new LeaseOperations(resources);
        RevertOperations reverts = new RevertOperations(resources, resources.readers());
        switch (method) {
            case "Set" ->
                points.set(
                        SetCommand.decode(
                                parse(text, SetRequest.class).toByteString().newCodedInput()),
                        responder);
            case "Transact" ->
                new TransactOperation(resources, WriteMode.COMMIT)
                        .transact(parse(text, dev.longboat.proto.v1.Transaction.class), responder);
            case "Get" -> points.get(parse(text, GetRequest.class), responder);
            case "Delete" -> points.delete(parse(text, DeleteRequest.class), responder);
            case "History" -> history.history(parse(text, HistoryRequest.class), responder);
            case "FindRevision" -> history.findRevision(parse(text, FindRevisionRequest.class), responder);
            case "Erase" -> history.erase(parse(text, EraseRequest.class), responder);
            case "TrimTo" -> history.trimTo(parse(text, TrimToRequest.class), responder);
            case "Sweep" -> new SweepOperation(resources).sweep(parse(text, SweepRequest.class), responder);
            case "Revert" -> reverts.revert(parse(text, RevertRequest.class), responder);
            case "Undo" -> reverts.undo(parse(text, UndoRequest.class), responder);
            case "Timeline" ->
                UnaryMethod.Handler.reading(resources.readers(), SurveyOperations::timeline)
                        .handle(parse(text, TimelineRequest.class), responder);
            case "LargeChanges" ->
                SurveyOperations.largeChanges(parse(text, LargeChangesRequest.class), responder, resources.readers());
            case "Folders" ->
                UnaryMethod.Handler.reading(resources.readers(), SurveyOperations::folders)
                        .handle(parse(text, FoldersRequest.class), responder);
            case "GrantLease" -> leases.grant(parse(text, GrantLeaseRequest.class), responder);
            case "RenewLease" -> leases.renew(parse(text, RenewLeaseRequest.class), responder);
            case "RevokeLease" -> leases.revoke(parse(text, RevokeLeaseRequest.class), responder);
            case "GetLease" -> leases.get(parse(text, GetLeaseRequest.class), responder);
            case "ListLeases" -> leases.list(parse(text, ListLeasesRequest.class), responder);
            default -> throw new IllegalArgumentException("unknown command: " + method);
        }
    }

    private String unary(String method, String text) throws IOException {
        List<ForwardingResponder.Outcome> outcomes = new ArrayList<>();
        begin(method, text, new ForwardingResponder(caller, service.connectionBudget, outcomes::add));
        for (int i = 0; churns && i < 40; i++) {
            service.store.put(Key.of("churn"), new byte[4000]);
        }
        String place = service.reads.isEmpty() ? "" : "reader: ";
        while (!service.reads.isEmpty()) {
            service.reads.remove().run();
        }
        assertThat(outcomes).as(method + text).hasSize(1);
        return switch (outcomes.getFirst()) {
            case ForwardingResponder.Answered(Reply reply, boolean isDone) ->
                place + (isDone ? "done " : "") + show(method, reply);
            case ForwardingResponder.Failed(Failure failure) -> place + OpenService.reason(failure.details());
        };
    }

    /// Shows the messages that a stream has now, and what it holds after each.
    private String stream(String method, ReplySource source) throws IOException {
        try (source) {
            assertThat(source.heldBytes()).as("held at the beginning").isZero();
            StringJoiner lines = new StringJoiner("\n").add("reserves " + source.reservedBytes());
            for (Optional<Reply> next = source.next(); next.isPresent(); next = source.next()) {
                long bytes = source.heldBytes() + source.keptBytes();
                lines.add(show(method, next.get()) + (bytes == 0 ? "" : " holds " + bytes));
                source.release();
                assertThat(source.heldBytes()).as("held after a release").isZero();
                assertThat(lines.length())
                        .as("the output of a stream that ends")
                        .isLessThan(10_000);
            }
            return lines + (source.isWaiting() ? "\nwaits" : "");
        }
    }

    private String show(String method, Reply reply) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(reply.bytes());
        reply.writeTo(bytes);
        Object answer = LongboatGrpc.getServiceDescriptor().getMethods().stream()
                .filter(each -> method.equals(each.getBareMethodName()))
                .findFirst()
                .orElseThrow()
                .parseResponse(new ByteArrayInputStream(bytes.toByteArray()));
        return MessageText.show(answer, whole);
    }

    @Override
    public void close() {
        service.close();
    }
}
