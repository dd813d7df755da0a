package dev.longboat.classic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.AnswerSender;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.GetRequest;
import dev.longboat.proto.keyvalue.GetResponse;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetResponse;
import dev.longboat.proto.keyvalue.StatResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// The basic interface, the service `keyvalue.KeyValue`: keys are text, values are bytes, and every
/// call has one answer. Safe for concurrent use.
public final class BasicService implements BindableService {
    /// The longest message that the clients of this interface accept.
    public static final int ANSWER_BYTES_MAX = 256 << 20;

    /// The length above which only one answer of each connection is sent at a time.
    public static final int COMMON_ANSWER_BYTES_MAX = AnswerSender.COMMON_BYTES_MAX;

    private static final DateTimeFormatter START_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final CallResources resources;
    private final CallStatistics statistics;
    private final ZoneId zone;
    private final AnswerSender sender;

    /// @param answerBytesMax the longest answer, at most [#ANSWER_BYTES_MAX]
    /// @param zone the time zone of the start time that Stat reports
    public BasicService(CallResources resources, int answerBytesMax, ZoneId zone) {
        this.resources = resources;
        this.statistics = resources.statistics();
        this.zone = zone;
        this.sender = new AnswerSender(resources, Math.min(answerBytesMax, ANSWER_BYTES_MAX));
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(KeyValueGrpc.getServiceDescriptor(), Limits.INBOUND_BYTES_MAX)
                .method(
                        KeyValueGrpc.getSetMethod(),
                        new ReceivedMarshaller<>(BasicSet::decode, Limits.INBOUND_BYTES_MAX),
                        unary(this::set))
                .method(KeyValueGrpc.getGetMethod(), unary(this::get))
                .method(KeyValueGrpc.getGetPrefixMethod(), unary(this::getPrefix))
                .method(KeyValueGrpc.getStatMethod(), unary((_, responder) -> stat(responder)))
                .build();
    }

    private void set(BasicSet request, Responder responder) {
        Writing.commit(responder, () -> put(request), _ -> {
            statistics.sets().increment();
            responder.done(Reply.of(SetResponse.newBuilder().setSuccess(true)));
        });
    }

    private static Transaction put(BasicSet request) {
        return Transaction.of(new Operation.Put(key(request.key()), NewValue.of(request.value())));
    }

    private void get(GetRequest request, Responder responder) {
        statistics.gets().increment();
        Key key = key(request.getKey());
        answer(responder.store().tryGet(key, View.NEWEST), key, responder);
    }

    private void answer(Lookup lookup, Key key, Responder responder) {
        switch (lookup) {
            case Lookup.Found found -> responder.answer(found(found.pair()));
            case Lookup.Absent _ -> responder.answer(Reply.of(GetResponse.getDefaultInstance()));
            case Lookup.OnDisk _ -> resources.readers().readConfirmed(responder, () -> getFromDisk(key, responder));
            case Lookup.Unconfirmed(var later) -> Reading.when(later, responder, now -> answer(now, key, responder));
        }
    }

    private void getFromDisk(Key key, Responder responder) {
        Optional<KeyValue> found = responder.store().get(key);
        if (found.isEmpty()) {
            responder.answer(Reply.of(GetResponse.getDefaultInstance()));
        } else if (found.get().value().size() <= COMMON_ANSWER_BYTES_MAX) {
            responder.answer(found(found.get()));
        } else {
            Value value = found.get().value();
            Reply.Part read = new Reply.Read(GetResponse.VALUE_FIELD_NUMBER, value);
            sender.send(responder, value.size(), () -> Reply.of(isFound(), read), () -> {}, () -> false);
        }
    }

    private static Reply found(KeyValue found) {
        return Reply.of(
                isFound(),
                new Reply.Bytes(GetResponse.VALUE_FIELD_NUMBER, found.value().bytes()));
    }

    private static Reply.Part isFound() {
        return new Reply.Fields(GetResponse.newBuilder().setFound(true));
    }

    private void getPrefix(GetPrefixRequest request, Responder responder) {
        statistics.prefixes().increment();
        resources.readers().read(responder, () -> {
            byte[] prefix = request.getPrefix().getBytes(StandardCharsets.UTF_8);
            PrefixAnswer answer =
                    PrefixAnswer.read(responder.store(), prefix, request.getMaxResults(), sender.bytesMax());
            sender.send(responder, answer.bytes(), answer::reply, answer::close, answer.moment()::isInTheWay);
        });
    }

    private void stat(Responder responder) {
        resources.readers().read(responder, () -> {
            long sets = statistics.sets().sum();
            long gets = statistics.gets().sum();
            long prefixes = statistics.prefixes().sum();
            responder.answer(Reply.of(StatResponse.newBuilder()
                    .setKeyCount(responder.store().statistics().keys())
                    .setServerStartTime(START_TIME.format(
                            Instant.ofEpochMilli(statistics.startMillis()).atZone(zone)))
                    .setTotalRequests(sets + gets + prefixes)
                    .setSetCount(sets)
                    .setGetCount(gets)
                    .setGetprefixCount(prefixes)));
        });
    }

    private static Key key(String text) {
        return Keys.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private <Q> UnaryMethod<Q> unary(UnaryMethod.Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler);
    }
}
