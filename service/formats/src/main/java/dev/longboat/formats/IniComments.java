package dev.longboat.formats;

/// Finds the comment in a line of an INI file: a `#` or `;` after a space, outside of quotes. One
/// instance reads the lines of one value, because a quote may span them. Confined to one thread.
final class IniComments {
    /// The quote that is open; 0 for none.
    private char quote;

    /// Returns a line without its comment, and without spaces at its ends.
    String strip(String line) {
        int lastApostrophe = line.endsWith("\\") ? line.length() : line.lastIndexOf('\'');
        char previous = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                boolean isEscaped = c == quote && previous == '\\' && line.indexOf(quote, i + 1) >= 0;
                quote = c == quote && !isEscaped ? 0 : quote;
            } else if (c == '"' || (c == '\'' && i < lastApostrophe && !Character.isLetterOrDigit(previous))) {
                quote = c; // The apostrophe of O'Brien opens nothing.
            } else if ((c == '#' || c == ';') && Character.isWhitespace(previous)) {
                return line.substring(0, i).strip();
            }
            previous = c;
        }
        return line.strip();
    }
}
