/// The verb `queue`: [QueueVerb] uses the calls of `JobQueue`, and so knows nothing of its keys.
@NullMarked
package dev.longboat.cli.verbs.queues;

import org.jspecify.annotations.NullMarked;
