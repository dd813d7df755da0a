package dev.longboat.console;

import dev.longboat.access.Authorization;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.web.Answer;
import dev.longboat.web.LoginCookie;
import dev.longboat.web.Request;
import dev.longboat.web.Turns;
import dev.longboat.web.Visitor;
import dev.longboat.web.WebThreads;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/// Somebody who uses the API of a console. Who he is, is found out as the module `web` does it.
/// What he asks for is done on the thread of the test. Immutable.
///
/// @param connectionBudget that of their connection
/// @param headers what he sends with every request
/// @param threads on which he has his turns
record Caller(OpenConsole console, ConnectionBudget connectionBudget, Map<String, String> headers, WebThreads threads) {
    static final Origin ORIGIN = new Origin("10.0.7.22", "0a000716");

    Caller(OpenConsole console, ConnectionBudget connectionBudget, Map<String, String> headers) {
        this(console, connectionBudget, headers, all(Runnable::run));
    }

    private static WebThreads all(Executor thread) {
        return new WebThreads(thread, thread, thread, thread);
    }

    /// Returns the same caller, for whom something happens while he waits for a turn.
    ///
    /// @param turn which of his turns that is, from 1
    Caller waitingFor(int turn, Runnable meanwhile) {
        AtomicInteger turns = new AtomicInteger();
        return new Caller(console, connectionBudget, headers, all(work -> {
            if (turns.incrementAndGet() == turn) {
                meanwhile.run();
            }
            work.run();
        }));
    }

    Caller with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new Caller(console, connectionBudget, Map.copyOf(more), threads);
    }

    private GuardedStore store() {
        return Optional.ofNullable(headers.get("cookie"))
                .map(cookie -> Authorization.of("Bearer " + cookie.substring(cookie.indexOf('=') + 1)))
                .flatMap(this::storeOfLogin)
                .orElseGet(console.access::withoutCredentials);
    }

    private Optional<GuardedStore> storeOfLogin(Authorization login) {
        try {
            return Optional.of(console.access.by(login));
        } catch (UnauthenticatedException _) {
            return Optional.empty();
        }
    }

    Principal principal() {
        return store().principal();
    }

    Request request(String method, String path) {
        return request(method, path, Map.of(), new byte[0]);
    }

    Request request(String method, String path, Map<String, String> query, byte[] body) {
        Visitor visitor = new Visitor(
                store(),
                this::store,
                ORIGIN,
                LoginCookie.of(headers.getOrDefault("host", ""), true),
                connectionBudget,
                new Turns(threads.reading(), connectionBudget),
                new Turns(threads.longWork(), connectionBudget),
                new Turns(threads.reverts(), connectionBudget));
        return new Request(method, path, query, headers, body, visitor);
    }

    Answer ask(String method, String path, Map<String, String> query, byte[] body) {
        try {
            Request request = request(method, path, query, body);
            Optional<CompletableFuture<Answer.Bytes>> begun = console.site.tryAnswer(request);
            return begun.isPresent() ? begun.get().join() : console.site.answer(request);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e; // As the module web reads it.
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts a test", e);
        }
    }

    /// Asks with the parameters of an address, which are given as names and values in turn.
    Told get(String path, Object... namesAndValues) {
        return Told.of(ask("GET", path, fields(namesAndValues), new byte[0]));
    }

    /// Asks with a JSON body, whose fields are given as names and values in turn.
    Told send(String method, String path, Object... namesAndValues) {
        return send(method, path, Json.bytes(fields(namesAndValues)));
    }

    Told send(String method, String path, byte[] body) {
        return Told.of(ask(method, path, Map.of(), body));
    }

    /// Sends a value or a file, with the parameters of an address.
    Told upload(String method, String path, String body, Object... namesAndValues) {
        return Told.of(ask(method, path, fields(namesAndValues), body.getBytes(StandardCharsets.UTF_8)));
    }

    /// Commits a transaction, in whose JSON apostrophes stand for quotes.
    Told transact(String json) {
        return upload("POST", "/transaction", json.replace('\'', '"'));
    }

    /// Follows a stream until it has told so many events, or is quiet.
    List<Event> follow(String path, int count, Object... namesAndValues) throws Exception {
        return follow(new EventSink(count, () -> {}), path, namesAndValues);
    }

    List<Event> follow(EventSink sink, String path, Object... namesAndValues) throws Exception {
        Answer.Events stream = (Answer.Events) ask("GET", path, fields(namesAndValues), new byte[0]);
        stream.source().tell(sink);
        return sink.events();
    }

    private static Map<String, String> fields(Object... namesAndValues) {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return fields;
    }
}
