package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.grpc.method.Admission;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.CreateTokenRequest;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.Grant;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.HistoryResponse;
import dev.longboat.proto.v1.ListRolesRequest;
import dev.longboat.proto.v1.ListRolesResponse;
import dev.longboat.proto.v1.ListTokensRequest;
import dev.longboat.proto.v1.ListTokensResponse;
import dev.longboat.proto.v1.ListUsersRequest;
import dev.longboat.proto.v1.ListUsersResponse;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.PutRoleRequest;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.Role;
import dev.longboat.proto.v1.Token;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.UndoResponse;
import dev.longboat.proto.v1.User;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads long answers with a client that takes 4 MiB a message, as gRPC's clients do by default.
final class PageBudgetTest {
    private static final int DEFAULT_BYTES_MAX = 4_194_304;

    private final OpenService service;
    private final LongboatGrpc.LongboatBlockingStub usual;

    PageBudgetTest(@TempDir Path directory) {
        service = OpenService.at(directory);
        usual = service.stub().withMaxInboundMessageSize(DEFAULT_BYTES_MAX);
    }

    @AfterEach
    void close() {
        service.close();
    }

    @ParameterizedTest
    @CsvSource({"100, 50000, false", "5, 1048576, false", "2, 4194200, false", "2, 4194304, true"})
    @Tag("ci")
    void history_comesWhole(int versions, int valueBytes, boolean omitted) {
        IntStream.range(0, versions).forEach(_ -> service.set("k", new byte[valueBytes]));

        List<HistoryEvent> events = new ArrayList<>();
        HistoryRequest.Builder request = HistoryRequest.newBuilder().setKey(bytes("k"));
        HistoryResponse page;
        do {
            page = usual.history(request.build());
            events.addAll(page.getEventsList());
            request.setBeforeRevision(events.getLast().getVersion().getRevision());
        } while (page.getMore());

        assertThat(events)
                .hasSize(versions)
                .allMatch(it -> it.getValueOmitted() == omitted && it.getValue().size() == (omitted ? 0 : valueBytes));
    }

    /// Puts keys of one length at one revision, and returns that.
    private long putAll(int count, int keyBytes, byte[] value) {
        List<Operation> puts = IntStream.range(1000, 1000 + count)
                .<Operation>mapToObj(i -> new Operation.Put(Key.of(i + "k".repeat(keyBytes - 4)), NewValue.of(value)))
                .toList();
        return service.store.commit(new Transaction(List.of(), puts, List.of())).revision();
    }

    @Test
    void dryRevert_listsWhatFits_andCountsAll() {
        long before = putAll(300, 10, OpenService.pattern(8192, 1));
        putAll(300, 10, OpenService.pattern(8192, 2));

        RevertResponse plan = usual.revert(RevertRequest.newBuilder()
                .setPrefix(ByteString.EMPTY)
                .setRevision(before)
                .setDryRun(true)
                .setItemsLimit(1000)
                .build());

        assertThat(plan.getChanged()).isEqualTo(300);
        assertThat(plan.getItemsCount()).isBetween(250, 255);
    }

    @Test
    void undo_namesTheKeysThatFit_andCountsAll() {
        long first = putAll(70, Key.BYTES_MAX, new byte[1]);
        putAll(70, Key.BYTES_MAX, new byte[2]);

        UndoResponse undone = usual.undo(UndoRequest.newBuilder()
                .setRevision(first)
                .setSkipConflicts(true)
                .build());

        assertThat(undone.getLeft()).isEqualTo(70);
        assertThat(undone.getLeftKeysCount()).isBetween(1, 63);
    }

    @Test
    void folderOfLongKeys_comesWhole() {
        putAll(70, Key.BYTES_MAX, new byte[1]);

        int entries = 0;
        FoldersResponse page = FoldersResponse.getDefaultInstance();
        do {
            page = usual.folders(
                    FoldersRequest.newBuilder().setFrom(page.getNext()).build());
            entries += page.getEntriesCount();
        } while (!page.getNext().isEmpty());

        assertThat(entries).isEqualTo(70);
    }

    @Test
    void rangeAndWatchOfLongValues_comeWhole() {
        List.of(1 << 20, 1 << 20, 1 << 20, 1 << 20, 5 << 20).forEach(length -> service.set("k", new byte[length]));

        List<ByteString> parts = new ArrayList<>();
        usual.range(RangeRequest.newBuilder().setPrefix(bytes("k")).build()).forEachRemaining(chunk -> {
            parts.add(chunk.getValueContinued());
            chunk.getPairsList().forEach(pair -> parts.add(pair.getValue()));
        });
        Iterator<WatchResponse> watch = usual.watch(WatchRequest.newBuilder()
                .setKey(bytes("k"))
                .setFromRevision(2)
                .setPrevious(true)
                .build());
        int events = 0;
        while (events < 5) {
            events += watch.next().getEventsCount();
        }

        assertThat(ByteString.copyFrom(parts).size()).isEqualTo(5 << 20);
        assertThat(events).isEqualTo(5);
    }

    private AccessGrpc.AccessBlockingStub root() {
        var stranger = AccessGrpc.newBlockingStub(service.channel);
        var _ = stranger.putUser(PutUserRequest.newBuilder()
                .setName("root")
                .setPassword("correct horse")
                .setSetRoles(true)
                .addRoles("root")
                .build());
        LoginRequest login = LoginRequest.newBuilder()
                .setUser("root")
                .setPassword("correct horse")
                .build();
        Metadata headers = new Metadata();
        headers.put(Admission.AUTHORIZATION, "Bearer " + stranger.login(login).getToken());
        return stranger.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Test
    void longList_endsItsPageEarly_orComesAtOnceWithoutALimit() {
        Grant grant = Grant.newBuilder().setPrefix(bytes("p".repeat(60_000))).build();
        List<Role> roles = IntStream.range(100, 180)
                .mapToObj(i ->
                        Role.newBuilder().setName("role" + i).addGrants(grant).build())
                .toList();

        ListPage<Role> first = ListPage.of(roles, Role::getName, "", 1000);
        ListPage<Role> last = ListPage.of(roles, Role::getName, first.next(), 1000);

        assertThat(ListRolesResponse.newBuilder()
                        .addAllRoles(first.items())
                        .setNext(first.next())
                        .build()
                        .getSerializedSize())
                .isLessThan(DEFAULT_BYTES_MAX);
        assertThat(first.items().size() + last.items().size()).isEqualTo(80);
        assertThat(last.next()).isEmpty();
        assertThat(ListPage.of(roles, Role::getName, "", 0).items().size()).isEqualTo(80);
    }

    @Test
    void usersRolesAndTokens_comeInPagesOfTheirLimit() {
        var root = root();
        var _ = root.putUser(PutUserRequest.newBuilder().setName("ada").build());
        IntStream.range(0, 4).forEach(_ -> {
            var _ = root.createToken(CreateTokenRequest.getDefaultInstance());
        });

        var _ = root.putRole(PutRoleRequest.newBuilder()
                .setRole(Role.newBuilder().setName("idle"))
                .build());

        assertThat(root.listRoles(ListRolesRequest.newBuilder().setLimit(1).build())
                        .getNext())
                .isEqualTo("root");
        ListUsersResponse first =
                root.listUsers(ListUsersRequest.newBuilder().setLimit(1).build());
        ListUsersResponse last = root.listUsers(ListUsersRequest.newBuilder()
                .setLimit(1)
                .setFrom(first.getNext())
                .build());
        List<Token> tokens = new ArrayList<>();
        ListTokensResponse page = ListTokensResponse.getDefaultInstance();
        do {
            page = root.listTokens(ListTokensRequest.newBuilder()
                    .setLimit(1)
                    .setFrom(page.getNext())
                    .build());
            assertThat(page.getTokensCount()).isOne();
            tokens.addAll(page.getTokensList());
        } while (!page.getNext().isEmpty());

        assertThat(first.getUsersList()).extracting(User::getName).containsExactly("ada");
        assertThat(last.getUsersList()).extracting(User::getName).containsExactly("root");
        assertThat(last.getNext()).isEmpty();
        assertThat(tokens)
                .isEqualTo(
                        root.listTokens(ListTokensRequest.getDefaultInstance()).getTokensList());
    }
}
