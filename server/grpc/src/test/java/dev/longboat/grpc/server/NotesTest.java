package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.Operation;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DiffRequest;
import dev.longboat.proto.v1.DiffResponse;
import dev.longboat.proto.v1.EraseMessageRequest;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LogResponse;
import dev.longboat.proto.v1.Note;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.SweepResponse;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.UndoRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: every write can say why it is made, and Log and Diff show it. Method: generated stubs
/// against a real store.
final class NotesTest {
    private static final SetRequest SET =
            SetRequest.newBuilder().setKey(bytes("f/a")).build();

    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    private static Note.Builder note(String message) {
        return Note.newBuilder().setMessage(message).setOnBehalfOf("Ada");
    }

    private List<LogResponse.Entry> log() {
        return service.stub()
                .log(LogRequest.newBuilder().setPrefix(bytes("f/")).build())
                .getEntriesList();
    }

    @Test
    void everyWrite_carriesItsNote_untilThatIsErased() {
        long set = service.stub()
                .set(SET.toBuilder().setNote(note("set")).build())
                .getWritten()
                .getRevision();
        service.stub()
                .delete(DeleteRequest.newBuilder()
                        .setKey(SET.getKey())
                        .setNote(note("delete"))
                        .build());
        Transaction.Builder transaction = Transaction.newBuilder().setNote(note("transact"));
        transaction.addThenBuilder().setSet(SET);
        long last = service.stub().transact(transaction.build()).getRevision();
        service.stub()
                .undo(UndoRequest.newBuilder()
                        .setRevision(last)
                        .setNote(note("undo"))
                        .build());
        service.stub()
                .revert(RevertRequest.newBuilder()
                        .setKey(SET.getKey())
                        .setRevision(set)
                        .setNote(note("revert"))
                        .build());

        assertThat(service.stub()
                        .eraseMessage(
                                EraseMessageRequest.newBuilder().setChange(set).build())
                        .getErased())
                .isTrue();

        assertThat(log())
                .extracting(it -> it.getMessage() + "/" + it.getOnBehalfOf())
                .containsExactly("revert/Ada", "undo/Ada", "transact/Ada", "delete/Ada", "/");
        assertThat(log().get(1).getUndoes(0).getFirst()).isEqualTo(last);
    }

    @Test
    void noteThatIsTooLong_orAtAStep_isRefused() {
        Transaction.Builder transaction = Transaction.newBuilder();
        transaction.addThenBuilder().setSet(SET.toBuilder().setNote(note("step")));

        assertThatThrownBy(() -> service.stub().transact(transaction.build())).hasMessageContaining("outermost");
        assertThatThrownBy(() -> service.stub()
                        .set(SET.toBuilder().setNote(note("x".repeat(1025))).build()))
                .hasMessageContaining("at most 1024 bytes");
        assertThat(log()).isEmpty();
    }

    @Test
    void batchesOfADelete_areOneChange_whoseDiffComesInPagesThatFit() {
        service.store.putAll(IntStream.range(0, 700)
                .mapToObj(i -> Operation.put("f/" + i, "v".repeat(8000)))
                .toList());
        SweepRequest.Builder sweep =
                SweepRequest.newBuilder().setPrefix(bytes("f/")).setDelete(true).setLimit(400);
        SweepResponse first = service.stub().sweep(sweep.setNote(note("tidy")).build());
        service.stub()
                .sweep(sweep.setFrom(first.getNext())
                        .setNote(note("tidy").setChange(first.getRevision()))
                        .build());

        DiffRequest.Builder diff = DiffRequest.newBuilder().setChange(first.getRevision());
        DiffResponse page = service.stub().diff(diff.build());
        DiffResponse rest = service.stub().diff(diff.setFrom(page.getNext()).build());

        assertThat(log())
                .extracting(LogResponse.Entry::getMessage, LogResponse.Entry::getDeleted)
                .containsExactly(tuple("tidy", 700L), tuple("", 0L));
        assertThat(page.getItemsCount() + rest.getItemsCount()).isEqualTo(700);
        assertThat(List.of(page.getNext().isEmpty(), rest.getNext().isEmpty())).containsExactly(false, true);
        assertThat(service.stub()
                        .undo(UndoRequest.newBuilder()
                                .setRevision(first.getRevision())
                                .build())
                        .getKeys())
                .isEqualTo(700);
    }
}
