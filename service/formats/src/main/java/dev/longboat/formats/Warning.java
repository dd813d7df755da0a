package dev.longboat.formats;

import java.util.List;

/// Something about a file that was read, which its user should know. Immutable.
///
/// @param arguments the values for the placeholders of the sentence
public record Warning(Kind kind, List<Object> arguments) {
    /// Each has an English sentence, like a [Problem]. Immutable.
    public enum Kind {
        LATIN_1("the file is not UTF-8, and was read as ISO 8859-1 as Java does; --encoding NAME chooses another"),
        BARE_NAMES("names without = were skipped: %d, the first in line %d"),
        RIVAL("read as %s, but as %s the key '%s' would differ; name the format with --format"),
        COMMENTS("values that were cut at a comment: %d, the first in line %d; quotes keep a # or ; in a value"),
        JOINED(
                "lines that were joined to the value above, after a backslash or by their indentation: %d, the first is line %d"),
        NOT_JOINED(
                "lines that follow a backslash but were read as new names: %d, the first is line %d; indent one to join it"),
        INCLUDES("!include and !includedir were skipped: %d, the first in line %d; import those files too"),
        SLASH("the name '%s' has a /, so it cannot be told from nested names, and an export nests it"),
        RECORDS("this looks like a list of records; --columns %s,%s reads each as one key"),
        PREFIX_TWICE("the keys of the file begin with '%s' already, and get it twice"),
        FOLDERS("empty entries of folders were left out: %d, the first in line %d"),
        WINDOWS_PATH(
                "values that look like paths of Windows, but whose backslashes were read as escapes: %d, the first in line %d; double each backslash"),
        EXPIRED("keys that have expired were left out: %d; --without-ttl imports them as permanent keys"),
        PROFILE_UNUSED("no document is for the profile '%s'"),
        PLATFORM("the document for a cloud platform in line %d was skipped");

        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }

        public String sentence() {
            return sentence;
        }

        Warning with(Object... arguments) {
            return new Warning(this, List.of(arguments));
        }
    }
}
