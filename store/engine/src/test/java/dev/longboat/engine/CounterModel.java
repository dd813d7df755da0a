package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import java.math.BigInteger;
import java.util.Optional;

/// Says what an increment does, for a [StoreModel]. Immutable; holds no state.
final class CounterModel {
    private CounterModel() {}

    static String add(StoreModel model, Operation.Increment increment) {
        Key key = increment.key();
        model.checkUnclaimed(key);
        Optional<ModelEvent.Put> old = model.live(key);
        String text = old.map(put -> new String(put.value(), UTF_8).strip()).orElse("0");
        if (!text.matches("[-+]?\\p{Nd}+") || new BigInteger(text).bitLength() >= Long.SIZE) {
            throw new InvalidRequestException(InvalidRequestException.Reason.VALUE_NOT_NUMBER, "no number");
        }
        BigInteger sum = new BigInteger(text).add(BigInteger.valueOf(increment.delta()));
        if (sum.bitLength() >= Long.SIZE) {
            throw new InvalidRequestException(InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE, "overflow");
        }
        long lease = model.leases().stream()
                .filter(each -> model.heldKeys(each, model.revision()).contains(key))
                .mapToLong(each -> each.id())
                .findAny()
                .orElse(0);
        var _ = model.put(new Operation.Put(key, NewValue.of(sum.toString().getBytes(UTF_8)), lease));
        return Told.added(model.live(key).orElseThrow().version(), sum.longValue());
    }
}
