package dev.longboat.server.node;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.engine.Store;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.RetentionOptions;
import dev.longboat.proto.v1.SettingsGrpc;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.SettingValues;
import dev.longboat.server.config.TrimConfig;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Implements `longboat.v1.Settings`, by which an operator orders what the store forgets. It reads
/// the values as the options of a start are read. Safe for concurrent use.
record SettingsService(CallResources resources, Store store, ServerConfig config) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(SettingsGrpc.getServiceDescriptor())
                .method(
                        SettingsGrpc.getRetentionMethod(),
                        ReceivedMarshaller.received(RetentionOptions.parser()),
                        new UnaryMethod<>(resources, (request, responder) -> {
                            Runnable work = () -> responder.done(Reply.of(answer(request, responder.store())));
                            resources.readers().write(responder, work);
                        }))
                .build();
    }

    private RetentionOptions answer(RetentionOptions request, GuardedStore caller) {
        boolean changes = request.getValuesCount() > 0;
        caller.requireOnAll(changes ? Right.ADMIN : Right.READ, (changes ? "change" : "see") + " the retention");
        store.snapshot().close(); // What this node knows is now as new as the leader's.
        KeptSettings wanted = with(KeptSettings.of(store), request.getValuesMap());
        if (changes) {
            TrimSetup.apply(store, wanted).ifPresent(it -> resources.access().noteSettings(caller.principal(), it));
        }
        RetentionOptions.Builder answer = RetentionOptions.newBuilder();
        KeptSettings.OF_HISTORY.forEach(option -> answer.putValues(option.key(), wanted.text(option)));
        return answer.build();
    }

    private KeptSettings with(KeptSettings present, Map<String, String> values) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        values.forEach((name, text) -> {
            Setting option = Setting.ofKey(name)
                    .filter(KeptSettings.OF_HISTORY::contains)
                    .orElseThrow(() -> refusal("there is no such setting as \"" + name + "\""));
            given.put(option, new Given(text, name));
        });
        Retention retention = present.settings().retention();
        if (given.get(Setting.RETENTION) instanceof Given(String text, String _)) {
            retention = RetentionText.parse(text)
                    .orElseThrow(() -> refusal("the retention is \"" + text + "\", " + RetentionText.fault(text)));
        }
        if (retention instanceof Retention.Versions && new TrimSetup(config).holdsEtcdKeys()) {
            throw refusal("this server has the keys of etcd, whose watches would skip versions; give all or an age");
        }
        TrimConfig asked = TrimConfig.read(new SettingValues(given, (option, fault) -> {
            throw refusal(option.option() + " " + fault);
        }));
        List<RetentionRule> rules = asked.rules().orElse(present.rules());
        try {
            var _ = RetentionRule.checked(rules, retention);
        } catch (IllegalArgumentException e) {
            throw refusal(e.getMessage() + "; --retention-for replaces the rules, and none removes them");
        }
        return new KeptSettings(present.settings().withRetention(retention), asked.over(present.trim()), rules);
    }

    private static RefusedException refusal(String why) {
        return new RefusedException(ErrorReason.MESSAGE_MALFORMED, why);
    }
}
