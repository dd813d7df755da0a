package dev.longboat.grpc.method;

import dev.longboat.access.Authenticator;
import dev.longboat.access.Authorization;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.api.Freshness;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The credentials of a streaming call, and the store as its caller may use it. `StallTimeout`
/// checks them again every second, because rights can be taken away, tokens expire, and a node can
/// lose touch with its cluster. Safe for concurrent use.
public final class Admission {
    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final Authenticator access;

    /// Null if the caller has shown no token.
    private final @Nullable Authorization shown;

    /// Null if the caller's certificate names no user.
    private final @Nullable CertifiedUser certified;

    private final Freshness freshness;
    private volatile GuardedStore store;

    private Admission(Authenticator access, ServerCall<?, ?> call, Metadata headers) {
        this.access = access;
        this.shown = shown(access, call, headers);
        this.certified = certified(call);
        this.store = store(access, shown, certified);
        store.requireAnyRight();
        this.freshness = FreshnessHeader.of(headers, store);
    }

    /// Returns the store as the caller of a short call may use it now.
    ///
    /// @param shown what [#shown] returned when the call began
    /// @throws UnauthenticatedException when the credentials are wrong
    static GuardedStore store(Authenticator access, ServerCall<?, ?> call, @Nullable Authorization shown) {
        return access.isOn() ? store(access, shown, certified(call)) : access.withoutCredentials();
    }

    /// A token takes precedence over a certificate, because it belongs to the call and not to the
    /// connection.
    private static GuardedStore store(
            Authenticator access, @Nullable Authorization shown, @Nullable CertifiedUser certified) {
        if (shown != null) {
            return access.by(shown);
        }
        return certified == null ? access.withoutCredentials() : access.by(certified);
    }

    private static @Nullable CertifiedUser certified(ServerCall<?, ?> call) {
        return call.getAttributes().get(GrpcSetup.CERTIFIED_USER);
    }

    /// Returns the token that a beginning call shows, or null if it shows none. An open call keeps
    /// this and not its headers, which can be long. While there are no users there are no tokens,
    /// so this looks at nothing and makes nothing.
    static @Nullable Authorization shown(Authenticator access, ServerCall<?, ?> call, Metadata headers) {
        String header = access.isOn() ? headers.get(AUTHORIZATION) : null;
        return header == null ? null : CallMeter.authorization(call, header);
    }

    /// Begins a streaming call, or refuses it if its caller may do nothing at all.
    ///
    /// @param begun begins the call, and may refuse it too by an exception
    /// @param <Q> the request
    public static <Q> ServerCall.Listener<Q> begin(
            CallResources resources,
            ServerCall<Q, ?> call,
            Metadata headers,
            Function<Admission, ServerCall.Listener<Q>> begun) {
        return begin(resources, resources.access(), call, headers, begun);
    }

    /// Begins a streaming call whose caller is received by `access`.
    public static <Q> ServerCall.Listener<Q> begin(
            CallResources resources,
            Authenticator access,
            ServerCall<Q, ?> call,
            Metadata headers,
            Function<Admission, ServerCall.Listener<Q>> begun) {
        try {
            return begun.apply(new Admission(access, call, headers));
        } catch (RuntimeException e) {
            return refuse(resources, call, e);
        }
    }

    /// Ends a call before it has begun. None of its messages is read.
    static <Q> ServerCall.Listener<Q> refuse(CallResources resources, ServerCall<Q, ?> call, RuntimeException why) {
        Failure failure = Failures.ofWrite(why);
        resources.statistics().errors().increment();
        call.close(failure.status(), failure.trailers());
        return new ServerCall.Listener<>() {};
    }

    /// The store as the caller may use it now.
    public GuardedStore store() {
        return store;
    }

    /// How fresh the caller wants the keys that it reads.
    public Freshness freshness() {
        return freshness;
    }

    /// How fresh one request wants its keys.
    ///
    /// @param asked replaces the metadata of the call, unless it is empty
    public Freshness freshness(String asked) {
        return asked.isEmpty() || !store.isReplica() ? freshness : FreshnessHeader.parse(asked);
    }

    /// Returns the store as a new call with these credentials could use it, or throws its refusal.
    public GuardedStore authorize() {
        GuardedStore now = store(access, shown, certified);
        now.requireAnyRight();
        return now;
    }

    /// Looks at the rights that the caller has now. They apply to all further requests.
    ///
    /// @return why the caller may not go on, if they have no rights any more
    public Optional<Failure> renew() {
        try {
            store = authorize();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(Failures.ofRead(e));
        }
    }

    /// Like [#renew], for an answer that began under the rights of that time and would go on with
    /// them.
    ///
    /// @return why the caller may not go on, if they have lost any right
    Optional<Failure> renewWhole() {
        return renewWhole(store);
    }

    /// Like [#renewWhole()], for an answer that began with this store.
    Optional<Failure> renewWhole(GuardedStore before) {
        Optional<Failure> refusal = renew();
        GuardedStore now = store;
        if (refusal.isPresent()
                || now == before
                || now.principal().rights().include(before.principal().rights())) {
            return refusal;
        }
        return Optional.of(Failure.of(
                ErrorReason.PERMISSION_DENIED,
                "rights of the caller were taken away during the call; repeat it with those that remain"));
    }
}
