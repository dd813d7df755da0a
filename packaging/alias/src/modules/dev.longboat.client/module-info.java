/// Stands in for the client while its alias is compiled, and is not packed. The client's artifact
/// depends on the alias, so that programs get it unasked, and is therefore built later.
module dev.longboat.client {}
