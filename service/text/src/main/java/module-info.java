/// Reads what people write: text files, sizes, durations and paths.
module dev.longboat.text {
    requires static org.jspecify;

    exports dev.longboat.text;
}
