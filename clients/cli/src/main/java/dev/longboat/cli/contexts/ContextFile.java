package dev.longboat.cli.contexts;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.UsageException;
import dev.longboat.client.AccessCalls.Login;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.yaml.YAMLFactory;

/// What is in the file of [Contexts], which shows an example. Unknown fields are ignored.
/// Immutable.
///
/// @param current  the name of the context in use; empty for none
/// @param contexts all contexts
record ContextFile(String current, List<LoginContext> contexts) {
    private static final String CURRENT = "current";
    private static final String CONTEXTS = "contexts";
    private static final String URL = "url";
    private static final String AUTHORITY = "authority";
    private static final String TOKEN = "token";
    private static final String TOKEN_ID = "token-id";
    private static final String EXPIRES = "expires";

    ContextFile {
        contexts = List.copyOf(contexts);
    }

    /// Reads the text of a file.
    ///
    /// @param file is named in the message if the text is not what it should be
    static ContextFile parse(String text, Path file) {
        String current = "";
        List<LoginContext> contexts = new ArrayList<>();
        try (JsonParser yaml = new YAMLFactory().createParser(ObjectReadContext.empty(), text)) {
            if (yaml.nextToken() != JsonToken.START_OBJECT) {
                throw broken(file, 1);
            }
            while (yaml.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = yaml.currentName();
                JsonToken value = yaml.nextToken();
                if (name.equals(CONTEXTS) && value == JsonToken.START_OBJECT) {
                    while (yaml.nextToken() == JsonToken.PROPERTY_NAME) {
                        contexts.add(context(yaml, file));
                    }
                } else if (name.equals(CURRENT) && value.isScalarValue()) {
                    current = yaml.getString();
                } else {
                    yaml.skipChildren();
                }
            }
        } catch (JacksonException e) {
            throw broken(file, e.getLocation() == null ? 1 : e.getLocation().getLineNr());
        }
        return new ContextFile(current, contexts);
    }

    private static LoginContext context(JsonParser yaml, Path file) {
        String name = yaml.currentName();
        int line = yaml.currentTokenLocation().getLineNr();
        Map<String, String> fields = new HashMap<>();
        if (yaml.nextToken() != JsonToken.START_OBJECT) {
            throw broken(file, line);
        }
        while (yaml.nextToken() == JsonToken.PROPERTY_NAME) {
            String field = yaml.currentName();
            if (yaml.nextToken().isScalarValue()) {
                fields.put(field, yaml.getString());
            } else {
                yaml.skipChildren();
            }
        }
        try {
            ServerUrl url = ServerUrl.parse(URL, fields.getOrDefault(URL, ""));
            return new LoginContext(
                    name,
                    url.servers(),
                    fields.getOrDefault(AUTHORITY, ""),
                    url.user(),
                    new Login(
                            fields.getOrDefault(TOKEN, ""),
                            fields.getOrDefault(TOKEN_ID, ""),
                            Long.parseLong(fields.getOrDefault(EXPIRES, "0"))));
        } catch (UsageException | IllegalArgumentException _) {
            throw broken(file, line);
        }
    }

    private static ContextException broken(Path file, int line) {
        return new ContextException(
                Phrase.of("%s is damaged at line %d; repair it, or delete it and log in again", file, line));
    }

    /// Returns the text of the file.
    String text() {
        StringWriter text = new StringWriter();
        try (JsonGenerator yaml = new YAMLFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            yaml.writeStartObject();
            yaml.writeStringProperty(CURRENT, current);
            yaml.writeObjectPropertyStart(CONTEXTS);
            for (LoginContext context : contexts) {
                yaml.writeObjectPropertyStart(context.name());
                yaml.writeStringProperty(URL, new ServerUrl(context.user(), context.servers()).toString());
                yaml.writeStringProperty(AUTHORITY, context.authority());
                yaml.writeStringProperty(TOKEN, context.token());
                yaml.writeStringProperty(TOKEN_ID, context.login().id());
                yaml.writeNumberProperty(EXPIRES, context.login().expiresMillis());
                yaml.writeEndObject();
            }
            yaml.writeEndObject();
            yaml.writeEndObject();
        }
        return text.toString();
    }
}
