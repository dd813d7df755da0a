package dev.longboat.bench.demo;

import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Tupla;
import dev.longboat.proto.kvs.Versao;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// Makes calls of the counter interface that are written in a line, such as `consulta-v a@1 b`.
/// There `a=x` is a key with a value, `a@1` a key with a version, and `a=x@1` a tuple. A blank
/// tuple is `-`. Holds no state.
final class CounterCall {
    private static final int SECONDS_MAX = 20;

    private CounterCall() {}

    /// Makes a call, and returns its replies, or the status with which it failed.
    static String make(Channel server, String line) {
        List<String> words = List.of(line.split(" ", -1));
        Stream<String> items = words.stream().skip(1);
        return switch (words.getFirst()) {
            case "insere" -> call(server, KVSGrpc.getInsereMethod(), items.map(CounterCall::pair), CounterCall::number);
            case "insere-v" ->
                call(server, KVSGrpc.getInsereVariasMethod(), items.map(CounterCall::pair), CounterCall::number);
            case "consulta" ->
                call(server, KVSGrpc.getConsultaMethod(), items.map(CounterCall::key), CounterCall::tuple);
            case "consulta-v" ->
                call(server, KVSGrpc.getConsultaVariasMethod(), items.map(CounterCall::key), CounterCall::tuple);
            case "remove" -> call(server, KVSGrpc.getRemoveMethod(), items.map(CounterCall::key), CounterCall::number);
            case "remove-v" ->
                call(server, KVSGrpc.getRemoveVariasMethod(), items.map(CounterCall::key), CounterCall::number);
            case "snapshot" ->
                call(server, KVSGrpc.getSnapshotMethod(), items.map(CounterCall::version), CounterCall::tuple);
            default -> throw new IllegalArgumentException("no such call: " + line);
        };
    }

    private static ChaveValor pair(String item) {
        String[] parts = item.split("=", -1);
        return ChaveValor.newBuilder().setChave(parts[0]).setValor(parts[1]).build();
    }

    private static ChaveVersao key(String item) {
        String[] parts = item.split("@", -1);
        ChaveVersao.Builder key = ChaveVersao.newBuilder().setChave(parts[0]);
        return (parts.length == 1 ? key : key.setVersao(Integer.parseInt(parts[1]))).build();
    }

    private static Versao version(String item) {
        return Versao.newBuilder().setVersao(Integer.parseInt(item)).build();
    }

    private static String number(Versao reply) {
        return Integer.toString(reply.getVersao());
    }

    private static String tuple(Tupla reply) {
        return reply.equals(Tupla.getDefaultInstance())
                ? "-"
                : reply.getChave() + "=" + reply.getValor() + "@" + reply.getVersao();
    }

    /// On the wire, every call is a stream of requests and a stream of replies.
    private static <Q, R> String call(
            Channel server, MethodDescriptor<Q, R> method, Stream<Q> requests, Function<R, String> text) {
        StringJoiner replies = new StringJoiner(" ");
        CompletableFuture<String> end = new CompletableFuture<>();
        StreamObserver<Q> sender = ClientCalls.asyncBidiStreamingCall(
                server.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS)),
                new StreamObserver<R>() {
                    @Override
                    public void onNext(R reply) {
                        replies.add(text.apply(reply));
                    }

                    @Override
                    public void onError(Throwable failure) {
                        end.complete(String.valueOf(failure.getMessage()));
                    }

                    @Override
                    public void onCompleted() {
                        end.complete(replies.toString());
                    }
                });
        requests.forEach(sender::onNext);
        sender.onCompleted();
        return end.join();
    }
}
