package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A transaction that looks many keys up together finds the previous version of each: in flight,
/// in a memtable, or in any run of tables.
final class BatchLookUpTest {
    @Test
    void batchesOfPutsDeletesAndGets_seeWhatTheModelHas(@TempDir Path directory) {
        Random random = new Random(1);
        Map<Integer, String> model = new HashMap<>();
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, 600).boxed().toList());
        List<CompletableFuture<Commit>> commits = new ArrayList<>();
        List<List<Optional<String>>> expected = new ArrayList<>();
        try (Store store = Store.open(
                directory, StoreOptions.tiny().toBuilder().memtableRowsMax(200).build())) {
            for (int round = 0; round < 60; round++) {
                Collections.shuffle(numbers, random);
                List<Operation> operations = new ArrayList<>();
                expected.add(new ArrayList<>());
                for (int number : numbers.subList(0, 1 + random.nextInt(100))) {
                    Key key = Key.of("key/" + number);
                    expected.getLast().add(Optional.ofNullable(model.get(number)));
                    switch (random.nextInt(4)) {
                        case 0 -> operations.add(new Operation.Get(key));
                        case 1 -> {
                            operations.add(new Operation.Delete(KeyRange.only(key)));
                            model.remove(number);
                        }
                        default -> {
                            operations.add(new Operation.Put(
                                    key, NewValue.of((number + "@" + round).getBytes(StandardCharsets.UTF_8))));
                            model.put(number, number + "@" + round);
                        }
                    }
                }
                commits.add(store.commitAsync(new Transaction(List.of(), operations, List.of())));
                if (round % 3 == 0) {
                    commits.getLast().join();
                }
            }

            assertThat(commits.stream()
                            .map(commit -> commit.join().results().stream()
                                    .map(result -> previous(result)
                                            .map(pair -> pair.value().text()))
                                    .toList()))
                    .containsExactlyElementsOf(expected);
            assertThat(store.statistics().tables()).isPositive();
        }
    }

    private static Optional<KeyValue> previous(OperationResult result) {
        List<KeyValue> found = new ArrayList<>();
        var _ = result.map(pair -> {
            found.add(pair);
            return pair;
        });
        return found.stream().findFirst();
    }
}
