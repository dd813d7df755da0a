package dev.longboat.disk.internal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The calls of Windows that the JDK does not offer. It can neither flush a directory, nor tell a
/// file's number and links, nor say which error a message stands for, nor protect a file from
/// inherited access rights. The calls for those rights are in `advapi32`. Immutable.
@SuppressWarnings("restricted") // A refusal is reported by linked().
final class Kernel32 {
    /// The least right that a flush needs. For a directory it means adding a subdirectory, which an
    /// ordinary user may do even in `C:\`.
    private static final int FILE_APPEND_DATA = 0x4;

    private static final int FILE_READ_ATTRIBUTES = 0x80;
    private static final int FILE_SHARE_ALL = 0x7;
    private static final int CREATE_NEW = 1;
    private static final int OPEN_EXISTING = 3;
    private static final int FILE_ATTRIBUTE_NORMAL = 0x80;
    private static final int FILE_FLAG_OPEN_REPARSE_POINT = 0x0020_0000;

    /// Allows a directory to be opened.
    private static final int FILE_FLAG_BACKUP_SEMANTICS = 0x0200_0000;

    private static final long INVALID_HANDLE_VALUE = -1;
    private static final int FORMAT_MESSAGE_FROM_SYSTEM_WITHOUT_INSERTS = 0x1200;
    private static final int MESSAGE_CHARS_MAX = 1024;

    private static final int ERROR_FILE_NOT_FOUND = 2;
    private static final int ERROR_PATH_NOT_FOUND = 3;
    private static final int ERROR_ACCESS_DENIED = 5;
    private static final int ERROR_FILE_EXISTS = 80;
    private static final int ERROR_ALREADY_EXISTS = 183;

    /// How file servers say that they do not flush directories: `ERROR_INVALID_FUNCTION`,
    /// `ERROR_ACCESS_DENIED`, `ERROR_NOT_SUPPORTED` and `ERROR_INVALID_PARAMETER`.
    private static final Set<Integer> NOT_OFFERED = Set.of(1, 5, 50, 87);

    // The size of BY_HANDLE_FILE_INFORMATION, and the offsets of its fields.
    private static final int INFORMATION_BYTES = 52;
    private static final int VOLUME_SERIAL_NUMBER = 28;
    private static final int NUMBER_OF_LINKS = 40;
    private static final int FILE_INDEX_HIGH = 44;
    private static final int FILE_INDEX_LOW = 48;

    // The size of SECURITY_ATTRIBUTES, which is its first field, and the offset of its descriptor.
    private static final int ATTRIBUTES_BYTES = 24;
    private static final int ATTRIBUTES_DESCRIPTOR = 8;

    private static final long CURRENT_PROCESS = -1;
    private static final int TOKEN_QUERY = 0x8;
    private static final int TOKEN_USER = 1;
    private static final int SDDL_REVISION_1 = 1;
    private static final int DACL_SECURITY_INFORMATION = 0x4;

    /// The structure `TOKEN_USER` has 16 bytes, and the SID behind it at most 68.
    private static final int TOKEN_USER_BYTES_MAX = 128;

    /// A descriptor has a head of 20 bytes, and an access control list at most 64 KiB.
    private static final int DESCRIPTOR_BYTES_MAX = 65 << 10;

    /// A full path is longer than an absolute one only if it names a device, as in `\\.\NUL`.
    private static final int DEVICE_CHARS_MAX = 16;

    private static volatile @Nullable Kernel32 instance;

    private final SymbolLookup library = SymbolLookup.libraryLookup("kernel32", Arena.global())
            .or(SymbolLookup.libraryLookup("advapi32", Arena.global()));
    private final MethodHandle createFile =
            link("CreateFileW", JAVA_LONG, ADDRESS, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_LONG);
    private final MethodHandle closeHandle = link("CloseHandle", JAVA_INT, JAVA_LONG);
    private final MethodHandle flushFileBuffers = link("FlushFileBuffers", JAVA_INT, JAVA_LONG);
    private final MethodHandle getFileInformation = link("GetFileInformationByHandle", JAVA_INT, JAVA_LONG, ADDRESS);
    private final MethodHandle formatMessage =
            link("FormatMessageW", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG);

    private final MethodHandle getFullPathName =
            link("GetFullPathNameW", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG);
    private final MethodHandle createDirectory = link("CreateDirectoryW", JAVA_INT, ADDRESS, ADDRESS);
    private final MethodHandle localFree = link("LocalFree", JAVA_LONG, JAVA_LONG);
    private final MethodHandle openProcessToken = link("OpenProcessToken", JAVA_INT, JAVA_LONG, JAVA_INT, ADDRESS);
    private final MethodHandle getTokenInformation =
            link("GetTokenInformation", JAVA_INT, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS);
    private final MethodHandle sidToText = link("ConvertSidToStringSidW", JAVA_INT, JAVA_LONG, ADDRESS);
    private final MethodHandle textToDescriptor = link(
            "ConvertStringSecurityDescriptorToSecurityDescriptorW", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG);
    private final MethodHandle getFileSecurity =
            link("GetFileSecurityW", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS);
    private final MethodHandle setFileSecurity = link("SetFileSecurityW", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS);

    private Kernel32() {}

    /// Returns the calls, which are linked when they are first needed.
    static Kernel32 linked() throws IOException {
        Kernel32 known = instance;
        if (known == null) {
            try {
                known = new Kernel32();
            } catch (IllegalCallerException e) {
                Module module = Kernel32.class.getModule();
                throw new IOException(
                        "Longboat needs native access to make writes durable on Windows: start Java with"
                                + " --enable-native-access=" + (module.isNamed() ? module.getName() : "ALL-UNNAMED"),
                        e);
            }
            instance = known;
        }
        return known;
    }

    private MethodHandle link(String function, MemoryLayout result, MemoryLayout... arguments) {
        return Linker.nativeLinker()
                .downcallHandle(
                        library.findOrThrow(function),
                        FunctionDescriptor.of(result, arguments),
                        Linker.Option.captureCallState("GetLastError"));
    }

    /// Writes a file or directory to the medium, and flushes the drive's cache.
    void flush(Path path) throws IOException {
        try (Calls calls = new Calls()) {
            if (calls.make(flushFileBuffers, calls.open(path, FILE_APPEND_DATA, 0)) == 0
                    && !(NOT_OFFERED.contains(calls.lastError()) && Files.isDirectory(path))) {
                throw new IOException(reason(calls.lastError()));
            }
        }
    }

    Platform.FileNumbers numbersOf(Path path, boolean followLinks) throws IOException {
        try (Calls calls = new Calls()) {
            long handle = calls.open(path, FILE_READ_ATTRIBUTES, followLinks ? 0 : FILE_FLAG_OPEN_REPARSE_POINT);
            MemorySegment fields = calls.arena.allocate(INFORMATION_BYTES, Integer.BYTES);
            calls.require(path, getFileInformation, handle, fields);
            return new Platform.FileNumbers(
                    unsigned(fields, VOLUME_SERIAL_NUMBER),
                    (unsigned(fields, FILE_INDEX_HIGH) << Integer.SIZE) | unsigned(fields, FILE_INDEX_LOW),
                    fields.get(JAVA_INT, NUMBER_OF_LINKS));
        }
    }

    /// Creates a file or directory that only the user of this process may use. Its list of rights
    /// is protected (`P`), so that it inherits nothing from its parent, neither now nor later.
    ///
    /// The list names the user and not the file's owner, which in an administrator's prompt is the
    /// group of administrators. The same user would otherwise be refused in an ordinary prompt.
    Path createPrivate(Path path, boolean isDirectory) throws IOException {
        String rights = "D:P(A;" + (isDirectory ? "OICI" : "") + ";FA;;;" + userSid(path) + ")";
        try (Calls calls = new Calls()) {
            MemorySegment name = calls.name(path);
            MemorySegment attributes = calls.arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
            attributes.set(JAVA_INT, 0, ATTRIBUTES_BYTES);
            MemorySegment descriptor = attributes.asSlice(ATTRIBUTES_DESCRIPTOR, Long.BYTES);
            calls.require(path, textToDescriptor, calls.text(rights), SDDL_REVISION_1, descriptor, 0L);
            calls.allocated = descriptor.get(JAVA_LONG, 0);
            if (isDirectory) {
                calls.require(path, createDirectory, name, attributes);
            } else {
                int flags = FILE_ATTRIBUTE_NORMAL | FILE_FLAG_OPEN_REPARSE_POINT;
                calls.open(path, FILE_APPEND_DATA, attributes.address(), CREATE_NEW, flags);
            }
            return path;
        } catch (AccessDeniedException e) { // That is also the answer for a drive, or a directory in a file's place.
            throw Files.isDirectory(path) ? new FileAlreadyExistsException(path.toString()) : e;
        }
    }

    /// Returns the user's SID from the token of the process. A look-up by name would need the
    /// domain's controller.
    ///
    /// @param path the file that a failure names
    private String userSid(Path path) throws IOException {
        try (Calls calls = new Calls()) {
            MemorySegment result = calls.arena.allocate(JAVA_LONG);
            MemorySegment user = calls.arena.allocate(TOKEN_USER_BYTES_MAX, Long.BYTES);
            calls.require(path, openProcessToken, CURRENT_PROCESS, TOKEN_QUERY, result);
            calls.handle = result.get(JAVA_LONG, 0);
            calls.require(path, getTokenInformation, calls.handle, TOKEN_USER, user, TOKEN_USER_BYTES_MAX, result);
            calls.require(path, sidToText, user.get(JAVA_LONG, 0), result);
            calls.allocated = result.get(JAVA_LONG, 0);
            return MemorySegment.ofAddress(calls.allocated)
                    .reinterpret(Integer.MAX_VALUE)
                    .getString(0, StandardCharsets.UTF_16LE);
        }
    }

    /// Gives a file the list of rights of another, and with it the protection from inheritance.
    void copyRights(Path from, Path to) throws IOException {
        try (Calls calls = new Calls()) {
            MemorySegment rights = calls.arena.allocate(DESCRIPTOR_BYTES_MAX, Long.BYTES);
            MemorySegment needed = calls.arena.allocate(JAVA_INT);
            calls.require(
                    from,
                    getFileSecurity,
                    calls.name(from),
                    DACL_SECURITY_INFORMATION,
                    rights,
                    DESCRIPTOR_BYTES_MAX,
                    needed);
            calls.require(to, setFileSecurity, calls.name(to), DACL_SECURITY_INFORMATION, rights);
        }
    }

    private static long unsigned(MemorySegment fields, int offset) {
        return Integer.toUnsignedLong(fields.get(JAVA_INT, offset));
    }

    /// Returns the system's words for an error, without the full stop, which the JDK leaves out.
    String reason(int error) {
        try (Calls calls = new Calls()) {
            MemorySegment text = calls.arena.allocate((long) MESSAGE_CHARS_MAX * Character.BYTES, Character.BYTES);
            int flags = FORMAT_MESSAGE_FROM_SYSTEM_WITHOUT_INSERTS;
            return calls.make(formatMessage, flags, 0L, error, 0, text, MESSAGE_CHARS_MAX, 0L) == 0
                    ? "error " + error + " of Windows"
                    : text.getString(0, StandardCharsets.UTF_16LE).strip().replaceFirst("[.\u3002]$", "");
        }
    }

    private FileSystemException failure(Path path, int error) {
        return switch (error) {
            case ERROR_FILE_NOT_FOUND, ERROR_PATH_NOT_FOUND -> new NoSuchFileException(path.toString());
            case ERROR_ACCESS_DENIED -> new AccessDeniedException(path.toString());
            case ERROR_FILE_EXISTS, ERROR_ALREADY_EXISTS -> new FileAlreadyExistsException(path.toString());
            default -> new FileSystemException(path.toString(), null, reason(error));
        };
    }

    /// A few calls in a row. Confined to one thread. Lifetime: owns their memory, the one handle
    /// that they may open, and the one block that Windows may allocate for them.
    private final class Calls implements AutoCloseable {
        private final Arena arena = Arena.ofConfined();
        private final MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
        private long handle = INVALID_HANDLE_VALUE;
        private long allocated;

        MemorySegment text(String text) {
            return arena.allocateFrom(text, StandardCharsets.UTF_16LE);
        }

        /// Returns a path in the form that may have more than 260 characters. That form keeps a dot
        /// at the end of a name, which Windows drops for the JDK, so Windows normalizes it first.
        MemorySegment name(Path path) throws FileSystemException {
            String absolute = path.toAbsolutePath().toString();
            int charsMax = absolute.length() + DEVICE_CHARS_MAX;
            MemorySegment buffer = arena.allocate((long) charsMax * Character.BYTES, Character.BYTES);
            require(path, getFullPathName, text(absolute), charsMax, buffer, 0L);
            String full = buffer.getString(0, StandardCharsets.UTF_16LE);
            return text(full.startsWith("\\\\") ? "\\\\?\\UNC" + full.substring(1) : "\\\\?\\" + full);
        }

        long open(Path path, int access, int flags) throws FileSystemException {
            open(path, access, 0, OPEN_EXISTING, flags | FILE_FLAG_BACKUP_SEMANTICS);
            return handle;
        }

        void open(Path path, int access, long attributes, int disposition, int flags) throws FileSystemException {
            handle = make(createFile, name(path), access, FILE_SHARE_ALL, attributes, disposition, flags, 0L);
            if (handle == INVALID_HANDLE_VALUE) {
                throw failure(path, lastError());
            }
        }

        /// Makes a call that returns 0 if it fails.
        void require(Path path, MethodHandle function, Object... arguments) throws FileSystemException {
            if (make(function, arguments) == 0) {
                throw failure(path, lastError());
            }
        }

        long make(MethodHandle function, Object... arguments) {
            List<Object> all = new ArrayList<>(List.of(arguments));
            all.addFirst(state);
            try {
                return ((Number) function.invokeWithArguments(all)).longValue();
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new LinkageError("Windows could not be called", e);
            }
        }

        int lastError() {
            MemoryLayout.PathElement field = MemoryLayout.PathElement.groupElement("GetLastError");
            return state.get(JAVA_INT, Linker.Option.captureStateLayout().byteOffset(field));
        }

        @Override
        public void close() {
            try (arena) {
                if (allocated != 0) {
                    var _ = make(localFree, allocated);
                }
                if (handle != INVALID_HANDLE_VALUE) {
                    var _ = make(closeHandle, handle);
                }
            }
        }
    }
}
