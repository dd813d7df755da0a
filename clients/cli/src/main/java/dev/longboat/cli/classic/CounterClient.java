package dev.longboat.cli.classic;

import static dev.longboat.cli.classic.ClassicArguments.expect;

import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Tupla;
import dev.longboat.proto.kvs.Versao;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The client of the counter interface. It prints each reply as Rust, the language of the original
/// client, shows a structure. Confined to the main thread.
record CounterClient(ProcessEnvironment here, StandardOutput stdout) {
    static final List<String> OPERATIONS =
            List.of("insere", "consulta", "remove", "insere-v", "consulta-v", "remove-v", "snapshot");

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("-a", "address"),
            Map.entry("--address", "address"),
            Map.entry("-p", "port"),
            Map.entry("--port", "port"),
            Map.entry("-o", "op"),
            Map.entry("--op", "op"),
            Map.entry("-k", "key"),
            Map.entry("--key", "key"),
            Map.entry("-v", "val"),
            Map.entry("--val", "val"),
            Map.entry("-e", "ver"),
            Map.entry("--ver", "ver"));

    /// The parsed command line. Immutable.
    private record Request(String op, List<String> keys, List<String> values, List<Long> versions) {
        ChaveValor pair(int at) {
            return ChaveValor.newBuilder()
                    .setChave(keys.get(at))
                    .setValor(values.get(at))
                    .build();
        }

        List<ChaveValor> pairs() {
            return IntStream.range(0, keys.size()).mapToObj(this::pair).toList();
        }

        /// Returns the first key. Its version stays unset if none was given.
        ChaveVersao key() {
            ChaveVersao.Builder key = ChaveVersao.newBuilder().setChave(keys.getFirst());
            versions.forEach(version -> key.setVersao(version.intValue()));
            return key.build();
        }

        /// Returns all keys with their versions. Without versions, each has version 0.
        List<ChaveVersao> versioned() {
            return IntStream.range(0, keys.size())
                    .mapToObj(at -> ChaveVersao.newBuilder()
                            .setChave(keys.get(at))
                            .setVersao(version(at))
                            .build())
                    .toList();
        }

        int version(int at) {
            return versions.isEmpty() ? 0 : versions.get(at).intValue();
        }
    }

    ExitCode run(List<String> arguments) throws IOException {
        ClassicArguments line = ClassicArguments.of(arguments, NAMES, List.of());
        List<String> faults = new ArrayList<>();
        if (!line.words().isEmpty()) {
            faults.add("argumento inesperado: " + line.words().getFirst());
        }
        Request request =
                new Request(line.one("op", ""), line.all("key"), line.all("val"), line.numbers("ver", faults));
        int port = 0;
        if (line.all("port").isEmpty()) {
            faults.add("falta a porta: -p ou --port");
        } else {
            port = ClassicArguments.port(line.one("port", ""), faults);
        }
        check(request, faults);
        if (!faults.isEmpty()) {
            faults.forEach(here.err()::println);
            return ExitCode.USAGE;
        }
        String address = line.one("address", "localhost");
        String host = address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
        return ClassicClient.connected(here, host + ":" + port, channel -> call(channel, request));
    }

    private static void check(Request request, List<String> faults) {
        String op = request.op();
        int keys = request.keys().size();
        int values = request.values().size();
        int versions = request.versions().size();
        switch (op) {
            case "insere", "consulta", "remove" ->
                expect(keys == 1, op + " precisa de exatamente uma chave, não de " + keys, faults);
            case "insere-v", "consulta-v", "remove-v" ->
                expect(keys > 0, op + " precisa de pelo menos uma chave", faults);
            case "snapshot" -> expect(keys == 0, "snapshot não aceita chaves", faults);
            default -> faults.add("operação desconhecida: " + op + "; uma de " + String.join(", ", OPERATIONS));
        }
        ClassicArguments.checkValues(op, "insere", "insere-v", keys, values, faults);
        switch (op) {
            case "consulta", "remove", "snapshot" ->
                expect(versions <= 1, op + " aceita no máximo uma versão, não " + versions, faults);
            case "consulta-v", "remove-v" ->
                expect(
                        versions == 0 || versions == keys,
                        op + " precisa de tantas versões como chaves, ou nenhuma: " + keys + ", não " + versions,
                        faults);
            default -> expect(versions == 0, op + " não aceita versões", faults);
        }
        request.versions().stream()
                .filter(version -> version != version.intValue())
                .forEach(version -> faults.add("a versão " + version + " não cabe em 32 bits"));
    }

    private ExitCode call(ManagedChannel channel, Request request) throws IOException {
        KVSGrpc.KVSBlockingStub stub = KVSGrpc.newBlockingStub(channel);
        KVSGrpc.KVSStub streams = KVSGrpc.newStub(channel);
        switch (request.op()) {
            case "insere" -> show(stub.insere(request.pair(0)));
            case "consulta" -> show(stub.consulta(request.key()));
            case "remove" -> show(stub.remove(request.key()));
            case "insere-v" -> showAll(ReplyCollector.all(streams::insereVarias, request.pairs()));
            case "consulta-v" -> showAll(ReplyCollector.all(streams::consultaVarias, request.versioned()));
            case "remove-v" -> showAll(ReplyCollector.all(streams::removeVarias, request.versioned()));
            default ->
                showAll(stub.snapshot(
                        Versao.newBuilder().setVersao(request.version(0)).build()));
        }
        return ExitCode.OK;
    }

    private void showAll(Iterator<?> replies) throws IOException {
        while (replies.hasNext()) {
            show(replies.next());
        }
    }

    private void show(Object reply) throws IOException {
        stdout.line("Reply = "
                + switch (reply) {
                    case Versao version -> "Versao { versao: " + version.getVersao() + " }";
                    case Tupla tuple ->
                        "Tupla { chave: " + quoted(tuple.getChave()) + ", valor: " + quoted(tuple.getValor())
                                + ", versao: " + tuple.getVersao() + " }";
                    default -> throw new IllegalStateException("not an answer of the counter interface: " + reply);
                });
        stdout.line("");
    }

    /// Returns a text in quotes and with escapes, as Rust shows it.
    static String quoted(String text) {
        return text.codePoints()
                .mapToObj(c -> switch (c) {
                    case '"' -> "\\\"";
                    case '\\' -> "\\\\";
                    case '\n' -> "\\n";
                    case '\r' -> "\\r";
                    case '\t' -> "\\t";
                    case 0 -> "\\0";
                    default ->
                        Character.isISOControl(c) ? "\\u{" + Integer.toHexString(c) + "}" : Character.toString(c);
                })
                .collect(Collectors.joining("", "\"", "\""));
    }
}
