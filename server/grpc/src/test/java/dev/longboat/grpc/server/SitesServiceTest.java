package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AuditRequest;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteInviteRequest;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SiteStatusRequest;
import dev.longboat.proto.v1.SitesGrpc;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.SimDisk;
import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the service `Sites` does what `sites.proto` says, for those who have the rights (G9).
/// Method: generated stubs against a real store, into which the test merges another site's puts.
final class SitesServiceTest {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String PASSWORD = "correct horse";
    private static final String DENIED = "PERMISSION_DENIED";
    private static final String REFUSED = "FAILED_PRECONDITION SITE_REFUSED";
    private static final SiteStatusRequest STATUS = SiteStatusRequest.getDefaultInstance();
    private static final SiteInviteRequest INVITE = SiteInviteRequest.getDefaultInstance();
    private static final ConflictsRequest ALL = ConflictsRequest.getDefaultInstance();
    private static final SiteChange ADD =
            SiteChange.newBuilder().setAdd("oslo:KEY").build();

    private final OpenService service;
    private final SitesGrpc.SitesBlockingStub anybody;

    SitesServiceTest(@TempDir Path directory) {
        service = OpenService.ofSite(directory, new ToldSites());
        anybody = SitesGrpc.newBlockingStub(service.channel);
        var _ = SiteStore.begin(service.store, "bergen");
        contest(service, "shop/a", OpenService.pattern(5000, 1));
        contest(service, "vault/a", OpenService.pattern(10, 2));
    }

    @AfterEach
    void close() {
        service.close();
    }

    /// Writes a key, and merges a version of the site oslo that loses against it.
    private static void contest(OpenService service, String key, byte[] loser) {
        service.store.put(key, "won");
        Update update = new Update(Key.of(key), Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "eva (oslo)");
        service.store.commit(Transaction.of(new Operation.Merge(update, NewValue.of(loser), 0))
                .by(SiteStore.authorOf(update, "oslo")));
    }

    /// Makes a user who has one right, and logs him in.
    private SitesGrpc.SitesBlockingStub user(Right right, KeyRange keys) {
        service.access.putRole(Principal.EVERYBODY, new Role("some", List.of(new Grant(right, keys))));
        service.access.putUser(Principal.EVERYBODY, "root", Optional.of(PASSWORD), Optional.of(List.of("root")));
        var _ = as("root", AccessGrpc.newBlockingStub(service.channel))
                .putUser(PutUserRequest.newBuilder()
                        .setName("ada")
                        .setPassword(PASSWORD)
                        .setSetRoles(true)
                        .addRoles("some")
                        .build());
        return as("ada", anybody);
    }

    private <S extends AbstractStub<S>> S as(String user, S stub) {
        LoginRequest login =
                LoginRequest.newBuilder().setUser(user).setPassword(PASSWORD).build();
        Metadata headers = new Metadata();
        headers.put(
                AUTHORIZATION,
                "Bearer "
                        + AccessGrpc.newBlockingStub(service.channel)
                                .login(login)
                                .getToken());
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static BringBackRequest back(String key, long ordinal) {
        return BringBackRequest.newBuilder()
                .setKey(OpenService.bytes(key))
                .setSite("oslo")
                .setOrdinal(ordinal)
                .build();
    }

    private static List<String> keys(ConflictsResponse answer) {
        return answer.getConflictsList().stream()
                .map(conflict -> conflict.getKey().toStringUtf8())
                .toList();
    }

    @Test
    void conflicts_beginWithTheWinner_andCutLongValues() {
        ConflictsResponse first = anybody.conflicts(ALL.toBuilder().setLimit(1).build());

        assertThat(first.getMore()).isTrue();
        assertThat(first.getConflicts(0).getRivalsList())
                .map(rival -> rival.getSite() + " " + rival.getValue().size() + " of " + rival.getValueBytes())
                .containsExactly("bergen 3 of 3", "oslo 1024 of 5000");
        assertThat(keys(anybody.conflicts(
                        ALL.toBuilder().setPrefix(OpenService.bytes("v")).build())))
                .containsExactly("vault/a");
        assertThat(keys(anybody.conflicts(
                        ALL.toBuilder().setKey(OpenService.bytes("v")).build())))
                .isEmpty();
    }

    @Test
    void conflictsOfOneKey_beginWithTheNewest() {
        for (long ordinal = 1; ordinal <= 2; ordinal++) {
            merge("loses", new Rank(ordinal, 1000 * ordinal, "oslo", 1));
            merge("wins", new Rank(ordinal, 1000 * ordinal + 1, "ship", 1));
        }

        ConflictsResponse first = anybody.conflicts(
                ALL.toBuilder().setKey(OpenService.bytes("k")).setLimit(1).build());

        assertThat(first.getConflicts(0).getOrdinal()).isEqualTo(2);
    }

    @Test
    void conflict_tellsWhetherItsWinnerHasBeenReplaced() {
        contest(service, "yard/a", new byte[0]);

        service.store.put("shop/a", "later");
        service.store.delete("vault/a");

        assertThat(anybody.conflicts(ALL).getConflictsList())
                .map(conflict -> conflict.getKey().toStringUtf8() + " " + conflict.getReplaced())
                .containsExactlyInAnyOrder("shop/a true", "vault/a true", "yard/a false");
    }

    @Test
    void bringBack_ofAMistypedSite_namesThoseThatWouldDo() {
        assertThatThrownBy(() -> anybody.bringBack(
                        back("shop/a", 0).toBuilder().setSite("olso").build()))
                .hasMessageContaining("its newest conflict has the ordinal 1, and versions of bergen and oslo");
        assertThatThrownBy(() -> anybody.bringBack(back("shop/b", 0))).hasMessageContaining("has no conflict");
    }

    /// A site that has been restored writes against its own lost versions.
    @Test
    void bringBack_ofASiteThatHasWonToo_takesItsLoser() {
        merge("first", new Rank(1, 1000, "oslo", 1));
        merge("second", new Rank(1, 2000, "oslo", 2));
        merge("third", new Rank(1, 3000, "oslo", 3));

        var _ = anybody.bringBack(back("k", 1));
        assertThat(service.store.get("k").orElseThrow().value().text()).isEqualTo("second");
        var _ = anybody.bringBack(back("k", 0));
        assertThat(service.store.get("k").orElseThrow().value().text()).isEqualTo("second");
    }

    private void merge(String value, Rank rank) {
        Update update = new Update(Key.of("k"), Update.Kind.PUT, rank, "");
        service.store.commit(
                Transaction.of(new Operation.Merge(update, NewValue.of(value.getBytes(StandardCharsets.UTF_8)), 0))
                        .by(SiteStore.authorOf(update, rank.site())));
    }

    @Test
    void conflictWithARottenValue_isListedWithoutIt() {
        SimDisk disk = new SimDisk();
        try (OpenService other = OpenService.withBudget(disk, 320 << 20)) {
            var _ = SiteStore.begin(other.store, "bergen");
            contest(other, "a", ("rotten" + "x".repeat(900_000)).getBytes(StandardCharsets.UTF_8));
            // These push it out of the cache.
            IntStream.range(0, 40).forEach(_ -> other.store.put("b", "x".repeat(900_000)));
            AtRest stored = disk.atRest();
            String file = "journal/00000001.seg";
            int at = new String(stored.bytes(file), StandardCharsets.ISO_8859_1).indexOf("rotten");
            stored.flipBit(file, (long) Byte.SIZE * at);

            ConflictsResponse answer = SitesGrpc.newBlockingStub(other.channel).conflicts(ALL);

            assertThat(answer.getConflicts(0).getRivalsList())
                    .map(rival -> rival.getValue().size() + " of " + rival.getValueBytes())
                    .containsExactly("3 of 3", "0 of 900006");
        }
    }

    @Test
    void bringBack_putsTheWholeValue_ofAVersionThatIsInAConflict() {
        assertThat(OpenService.refused(() -> anybody.bringBack(back("shop/a", 2))))
                .startsWith(REFUSED);
        assertThat(OpenService.refused(() -> anybody.bringBack(back("shop/b", 0))))
                .startsWith(REFUSED);

        assertThat(anybody.bringBack(back("shop/a", 0)).getOrdinal()).isEqualTo(2);

        assertThat(service.store.get(Key.of("shop/a")).orElseThrow().value().bytes())
                .isEqualTo(OpenService.pattern(5000, 1));
    }

    @Test
    @Tag("ci")
    void writerOfSomeKeys_learnsNothingOfOthers() {
        SitesGrpc.SitesBlockingStub ada = user(Right.WRITE, KeyRange.prefix("shop/"));

        ConflictsResponse seen = ada.conflicts(ALL.toBuilder().setLimit(1).build());
        assertThat(keys(seen)).containsExactly("shop/a");
        assertThat(seen.getMore()).isFalse();
        assertThat(ada.bringBack(back("shop/a", 1)).getOrdinal()).isEqualTo(2);
        assertThat(OpenService.refused(() -> ada.bringBack(back("vault/a", 1)))).startsWith(DENIED);
        assertThat(OpenService.refused(() -> ada.bringBack(back("vault/none", 1))))
                .startsWith(DENIED);
        assertThat(OpenService.refused(() -> ada.status(STATUS))).startsWith(DENIED);
        assertThat(OpenService.refused(() -> ada.invite(INVITE))).startsWith(DENIED);
        assertThat(OpenService.refused(() -> anybody.conflicts(ALL))).startsWith("UNAUTHENTICATED");
    }

    @Test
    @Tag("ci")
    void readerOfAllKeys_seesEverything_andChangesNothing() {
        SitesGrpc.SitesBlockingStub ada = user(Right.READ, KeyRange.all());

        assertThat(ada.status(STATUS)).isEqualTo(service.resources.sites().status());
        assertThat(ada.invite(INVITE).getIntroduction()).isEqualTo("bergen:KEY");
        assertThat(keys(ada.conflicts(ALL))).containsExactly("shop/a", "vault/a");
        assertThat(OpenService.refused(() -> ada.bringBack(back("shop/a", 1)))).startsWith(DENIED);
        assertThat(OpenService.refused(() -> ada.change(ADD))).startsWith(DENIED);
    }

    @Test
    @Tag("ci")
    void change_byAWriterOfAllKeys_isDenied() {
        SitesGrpc.SitesBlockingStub ada = user(Right.WRITE, KeyRange.all());

        assertThat(OpenService.refused(() -> ada.change(ADD))).startsWith(DENIED);
    }

    @Test
    @Tag("ci")
    void change_byAnAdministrator_isNoted() {
        assertThat(user(Right.ADMIN, KeyRange.all()).change(ADD).getMessage()).isEqualTo("It is done.");

        AccessGrpc.AccessBlockingStub root = as("root", AccessGrpc.newBlockingStub(service.channel));
        await().until(() -> root.audit(AuditRequest.getDefaultInstance()).getEventsList().stream()
                .anyMatch(event -> event.getWhat().equals("site")));
    }

    @Test
    void serverThatIsNoSite_saysSo_andRefusesTheRest(@TempDir Path directory) {
        try (OpenService other = OpenService.at(directory)) {
            SitesGrpc.SitesBlockingStub sites = SitesGrpc.newBlockingStub(other.channel);

            assertThat(sites.status(STATUS).getHealth()).isEqualTo(SiteStatus.Health.NO_SITE);
            assertThat(keys(sites.conflicts(ALL))).isEmpty();
            assertThat(OpenService.refused(() -> sites.invite(INVITE))).startsWith(REFUSED);
            assertThat(OpenService.refused(() -> sites.change(ADD))).isEqualTo(REFUSED + " {applied=no}");
            assertThat(OpenService.refused(() -> sites.bringBack(back("a", 0)))).isEqualTo(REFUSED + " {applied=no}");
        }
    }
}
