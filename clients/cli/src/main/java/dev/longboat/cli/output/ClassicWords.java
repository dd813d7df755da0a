package dev.longboat.cli.output;

/// The sentences that the original client of the basic interface printed, and the same in English.
/// Immutable.
public record ClassicWords(
        String written,
        String value,
        String missing,
        String pairs,
        String noPairs,
        String statistics,
        String keys,
        String requests,
        String started) {
    /// The original sentences, in Spanish.
    public static final ClassicWords SPANISH = new ClassicWords(
            "Set exitoso: True",
            "Valor: ",
            "Clave no encontrada.",
            "Se encontraron %d pares:",
            "No se encontraron claves con ese prefijo.",
            "Estadísticas del servidor:",
            "Número de claves: ",
            "Total de peticiones: ",
            "Servidor iniciado el: ");

    /// The same sentences in English.
    public static final ClassicWords ENGLISH = new ClassicWords(
            "Set successful: True",
            "Value: ",
            "Key not found.",
            "Found %d pairs:",
            "No keys with that prefix.",
            "Server statistics:",
            "Number of keys: ",
            "Total requests: ",
            "Server started at: ");
}
