package dev.longboat.browser;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.client.AccessCalls;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/// The store of a small web shop, with a past of three days. Yesterday at 14:07, eva deleted a
/// folder of 26 keys through `lbclient`. Then ada put five keys there: three with other values than
/// before, one with the same value, and a new one. Immutable.
///
/// @param revision the last one before the folder was deleted
/// @param token    lets eva in, who may do everything
record SampleStore(long revision, String token) {
    /// The folder that was deleted.
    static final String FOLDER = "config/checkout/";

    /// Some minutes before that. This is what somebody remembers.
    static final LocalTime REMEMBERED = LocalTime.of(14, 3);

    static final String USER = "eva";
    static final String PASSWORD = "a calm sea, 26";

    private static final LocalTime DELETED = LocalTime.of(14, 7, 12);
    private static final Duration PAST = Duration.ofDays(3);

    /// The keys of the folder, each with its value.
    private static final String CHECKOUT = """
            currency EUR
            discount/code HARBOUR10
            discount/percent 10
            feature/express {"on": true, "countries": ["DE", "DK", "NO"]}
            feature/guest {"on": true}
            fraud/level 3
            fraud/provider lighthouse
            limits/items 40
            limits/order-value 5000
            log/file checkout.log
            log/level info
            mail/sender orders@shop.example
            mail/template receipt-4
            payment/provider {"name": "sailpay", "methods": ["card", "invoice"], "retries": 3}
            payment/retries 3
            payment/timeout 4s
            stock/check before payment
            stock/reserve 15m
            tax/country DE
            tax/rate 19
            texts/de Zur Kasse
            texts/en Check out
            texts/es Finalizar compra
            ui/colour #0b6480
            ui/logo longboat.svg
            ui/steps 3
            """;

    /// What ada put there after the folder had gone.
    private static final String REPAIR = """
            currency EUR
            payment/provider {"name": "sailpay", "methods": ["card"], "retries": 5}
            payment/timeout 10s
            tax/rate 20
            emergency on
            """;

    /// Returns a time of yesterday.
    static Instant yesterday(LocalTime time) {
        return ZonedDateTime.now(ZoneId.systemDefault()).minusDays(1).with(time).toInstant();
    }

    /// Writes the store into a new directory.
    static SampleStore fill(Path data) throws IOException {
        Instant begin = Instant.now().minus(PAST);
        String token;
        try (PastServer server = new PastServer(data, begin)) {
            token = open(server.endpoint());
        }
        ShopTraffic.write(data, begin.plus(Duration.ofMinutes(5)), yesterday(DELETED));
        long revision;
        try (PastServer server = new PastServer(data, yesterday(DELETED))) {
            new Lbclient(server.endpoint(), token).run("del", "--prefix", FOLDER);
            revision = revisionBefore(server.endpoint(), token);
            repair(server.endpoint());
        }
        ShopTraffic.write(data, yesterday(DELETED).plus(Duration.ofMinutes(30)), Instant.now());
        return new SampleStore(revision, token);
    }

    /// Makes the users and the folder.
    ///
    /// @return eva's token
    private static String open(String endpoint) {
        String token;
        try (LongboatClient anybody = LongboatClient.connect(endpoint)) {
            anybody.access().putUser(USER, Optional.of(PASSWORD), Optional.of(List.of("root")));
            token = anybody.access().login(USER, PASSWORD, Duration.ZERO).token();
        }
        try (LongboatClient eva = connect(endpoint, token)) {
            AccessCalls access = eva.access();
            access.putRole(role("prices", Grant.Right.WRITE, "prices/", "catalogue/"));
            access.putRole(role("settings", Grant.Right.WRITE, "config/"));
            access.putRole(role("orders", Grant.Right.WRITE, "orders/", "baskets/"));
            access.putUser("ada", Optional.of(PASSWORD), Optional.of(List.of("prices", "settings")));
            access.putUser("ci", Optional.empty(), Optional.of(List.of("settings")));
            access.putUser("shop", Optional.empty(), Optional.of(List.of("orders")));
            access.createToken(Optional.of("ci"), "releases", Duration.ZERO);
            access.createToken(Optional.of("shop"), "the web shop", Duration.ofDays(90));
            eva.commit(Transaction.of(puts(CHECKOUT)));
        }
        return token;
    }

    private static Role role(String name, Grant.Right right, String... prefixes) {
        return new Role(
                name,
                List.of(prefixes).stream()
                        .map(prefix -> new Grant(right, KeyRange.prefix(prefix)))
                        .toList());
    }

    private static Operation[] puts(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", 2))
                .map(pair -> Operation.put(FOLDER + pair[0], pair[1]))
                .toArray(Operation[]::new);
    }

    private static long revisionBefore(String endpoint, String token) {
        try (LongboatClient eva = connect(endpoint, token)) {
            LargeChange deletion = eva.survey().largeChanges(1).getFirst();
            return deletion.revision() - 1;
        }
    }

    private static void repair(String endpoint) {
        try (LongboatClient anybody = LongboatClient.connect(endpoint);
                LongboatClient ada = connect(
                        endpoint,
                        anybody.access().login("ada", PASSWORD, Duration.ZERO).token())) {
            for (Operation put : puts(REPAIR)) {
                ada.commit(Transaction.of(put));
            }
        }
    }

    private static LongboatClient connect(String endpoint, String token) {
        return LongboatClient.connect(endpoint, ClientOptions.DEFAULTS.withToken(token));
    }
}
