package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The lease by which a destination has one owner, as one process sees it. Guarded by its monitor,
/// which is held over requests to the destination, because each depends on the one before.
///
/// The object of the folder `owner` with the highest number is the lease. Whoever takes, renews or
/// releases it creates the next number, which only one can do.
///
/// ```
/// Longboat backup owner
/// format 1
/// owner server-038e9e46f4ad86dc     or `none` after a release
/// since 12                          the newest backup when it took the lease
/// at db1:/var/lib/longboat          for people
/// crc32c 89abcdef
/// ```
///
/// No clocks are compared. An owner counts as dead when a claimant has watched its lease stand
/// still for [#LIFE] without a break, since an outage of the bucket silences the owner too.
final class OwnerLease {
    static final Duration LIFE = Duration.ofSeconds(30);
    static final Duration RENEWAL = Duration.ofSeconds(10);

    /// The pause between two looks at the lease of another owner, or after a failure.
    static final Duration POLL = Duration.ofSeconds(2);

    private static final String NOBODY = "none";
    private static final String HEAD = "Longboat backup owner\nformat 1\n";
    private static final Pattern BODY = Pattern.compile(HEAD + "owner ([!-~]+)\nsince (\\d{1,10})\nat ([ -~]*)\n");
    private static final int ATTEMPTS_MAX = 10;

    private final BackupConnection place;
    private final Clock clock;

    private Optional<Claimant> claimant = Optional.empty();
    private Optional<State> seen = Optional.empty();

    // These three are times of the monotonic clock.
    private long lookedNanos;
    private long stillSinceNanos;
    private long dueNanos;

    /// Whether another owner has shown signs of life while this claimant waited.
    private boolean hasMetOwner;

    private boolean hasEnded;

    /// Who wants the destination. Immutable.
    ///
    /// @param owner the same for all nodes of a cluster
    /// @param founder its name in the lease before it had a store; may be empty
    /// @param address tells people where it runs
    /// @param hasStore false for a successor that has yet to restore
    record Claimant(String owner, String founder, String address, boolean hasStore) {}

    record State(long number, String owner, long since, String address) {
        boolean isFree() {
            return owner.equals(NOBODY);
        }

        boolean isOf(Claimant claimant) {
            return owner.equals(claimant.owner()) || owner.equals(claimant.founder());
        }
    }

    OwnerLease(BackupConnection.Opener opener, Clock clock) {
        this.place = new BackupConnection(opener, clock);
        this.clock = clock;
    }

    /// Takes or keeps the lease if it can. From now on [#renew] does so too.
    ///
    /// @return a clause that names the other owner; empty if the claimant is the owner
    synchronized Optional<String> claim(Claimant wanting) throws IOException {
        if (hasEnded) {
            throw new IOException("the schedule has ended");
        }
        claimant = Optional.of(wanting);
        if (!isHeld() || isDue()) {
            look(wanting);
        }
        return seen.filter(state -> !state.isOf(wanting))
                .map(state -> place + " belongs to " + state.owner() + " at " + state.address());
    }

    /// Repeats the claim if that is due. The next [#claim] reports a failure.
    synchronized void renew() {
        try {
            if (claimant.isPresent() && isDue()) {
                look(claimant.get());
            }
        } catch (IOException | RuntimeException e) {
            BackupLog.LOGGER.log(System.Logger.Level.DEBUG, "the lease of the destination is not renewed", e);
        }
    }

    /// Returns the number up to which a new line of the owner may replace others. A later backup
    /// shows that the former owner has run again.
    synchronized long since() {
        return seen.map(State::since).orElse(0L);
    }

    private boolean isHeld() {
        return seen.flatMap(state -> claimant.filter(state::isOf)).isPresent();
    }

    private boolean isDue() {
        return clock.monotonicNanos() - dueNanos >= 0;
    }

    private void look(Claimant wanting) throws IOException {
        try {
            for (int attempt = 1; !settle(wanting); attempt++) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException("the lease in " + place + " changes faster than it can be read");
                }
            }
        } catch (IOException | RuntimeException e) {
            seen = Optional.empty();
            place.close();
            throw e;
        } finally {
            dueNanos = clock.monotonicNanos() + (isHeld() ? RENEWAL : POLL).toNanos();
        }
    }

    /// @return false if somebody else has changed the lease meanwhile
    private boolean settle(Claimant wanting) throws IOException {
        var _ = place.renew();
        Optional<State> before = seen;
        Optional<State> found = read();
        if (found.isEmpty()) {
            return false;
        }
        State state = found.get();
        long now = clock.monotonicNanos();
        boolean hasChanged = !before.equals(found);
        boolean isUnbroken =
                before.isPresent() && now - lookedNanos < RENEWAL.plus(POLL).toNanos();
        if (hasChanged || !isUnbroken) {
            stillSinceNanos = now;
        }
        lookedNanos = now;
        seen = found;
        hasMetOwner |= hasChanged
                && before.filter(it -> !it.isFree() && !it.isOf(wanting))
                        .filter(it -> state.isFree() || state.owner().equals(it.owner()))
                        .isPresent();
        if (state.isOf(wanting)) {
            boolean isRenewedByPeer = hasChanged && isUnbroken && state.owner().equals(wanting.owner());
            return isRenewedByPeer || write(state, wanting.owner(), state.since(), wanting.address());
        }
        if (!state.isFree() && now - stillSinceNanos < LIFE.toNanos()) {
            return true;
        }
        // A store that has run beside the owner is a copy, and no successor.
        List<Long> replaceable = hasMetOwner && wanting.hasStore() ? List.of() : BackupListing.numbersAfter(place, 0);
        return write(state, wanting.owner(), replaceable.isEmpty() ? 0 : replaceable.getLast(), wanting.address());
    }

    /// Returns empty if the lease is replaced while it is read.
    private Optional<State> read() throws IOException {
        List<Long> numbers = numbers(place);
        if (numbers.isEmpty()) {
            new BackupRepository(place).requireInitialised();
        }
        long number = numbers.isEmpty() ? 0 : numbers.getLast();
        if (number == 0) {
            return Optional.of(new State(0, NOBODY, 0, ""));
        } else if (seen.filter(state -> state.number() == number).isPresent()) {
            return seen;
        }
        return read(place, number);
    }

    /// Returns empty if that lease has been replaced.
    static Optional<State> read(ObjectStore place, long number) throws IOException {
        String body;
        try {
            body = SealedText.bodyOf(place.read(nameOf(number))).orElse("");
        } catch (DamagedFileException _) {
            body = "";
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        Matcher fields = BODY.matcher(body);
        return Optional.of(
                fields.matches()
                        ? new State(number, fields.group(1), Long.parseLong(fields.group(2)), fields.group(3))
                        : new State(number, "an unknown store", 0, "an address that cannot be read"));
    }

    static List<Long> numbers(ObjectStore place) throws IOException {
        return place.list(BackupRepository.OWNER).keySet().stream()
                .filter(BackupIndex.NAME.asMatchPredicate())
                .map(Long::valueOf)
                .toList();
    }

    private static String nameOf(long number) {
        return BackupRepository.OWNER + "/" + BackupIndex.digits(number);
    }

    /// The name may be free only because it was deleted, so the folder is listed again.
    private boolean write(State last, String owner, long since, String address) throws IOException {
        State next = new State(last.number() + 1, owner, since, address.replaceAll("[^ -~]", "?"));
        String body = HEAD + "owner " + owner + "\nsince " + since + "\nat " + next.address() + "\n";
        if (!place.create(nameOf(next.number()), SealedText.of(body))) {
            return false;
        }
        List<Long> numbers = numbers(place);
        if (numbers.isEmpty() || numbers.getLast() != next.number()) {
            return false;
        }
        seen = Optional.of(next);
        try {
            for (long older : numbers.subList(0, numbers.size() - 1)) {
                place.delete(nameOf(older));
            }
        } catch (IOException _) {
            // The upkeep reports keys that may not delete.
        }
        return true;
    }

    /// Gives the lease to the store that its holder has made, and stops claiming it. If that fails,
    /// the lease expires.
    synchronized void passTo(String owner) {
        Claimant former = claimant.orElse(null);
        claimant = Optional.empty();
        try {
            for (int attempt = 0; former != null && attempt < ATTEMPTS_MAX; attempt++) {
                var _ = place.renew();
                State state = read().orElse(null);
                if (state != null && (!state.isOf(former) || write(state, owner, state.since(), former.address()))) {
                    break;
                }
            }
        } catch (IOException | RuntimeException e) {
            BackupLog.LOGGER.log(System.Logger.Level.DEBUG, "the lease of the destination is left to expire", e);
        }
        seen = Optional.empty();
        place.close();
    }

    /// Lets a successor begin at once, if the claimant is the owner.
    synchronized void release() {
        passTo(NOBODY);
    }

    /// Releases the lease, and refuses further claims.
    synchronized void end() {
        hasEnded = true;
        release();
    }

    /// Closes the connection. The next request opens it again.
    synchronized void disconnect() {
        place.close();
    }

    /// Any thread may call this, and none waits.
    BackupConnection connection() {
        return place;
    }
}
