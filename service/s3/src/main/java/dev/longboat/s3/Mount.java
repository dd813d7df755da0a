package dev.longboat.s3;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One line of `/proc/self/mountinfo`, whose paths stay escaped. Immutable.
///
/// @param parent the id of the mount on which it lies
/// @param fileSystem its device, with the subvolume if it is of Btrfs
/// @param root the directory of the file system that it shows
record Mount(String parent, String fileSystem, String root, String point) {
    private static final Pattern LINE =
            Pattern.compile("(?m)^(\\d+) (\\d+) (\\S+) (\\S+) (\\S+)(?:.*(,subvolid=\\d+))?");

    /// Returns where volumes are mounted. A directory that is bound onto itself is none: systemd
    /// does that to each path of `ReadWritePaths=` that is no mount point.
    static List<String> volumePoints(String mountInfo) {
        Map<String, Mount> mounts = new HashMap<>();
        for (Matcher line = LINE.matcher(mountInfo); line.find(); ) {
            String fileSystem = line.group(3) + Objects.toString(line.group(6), "");
            mounts.put(line.group(1), new Mount(line.group(2), fileSystem, line.group(4), line.group(5)));
        }
        return mounts.values().stream()
                .filter(mount -> !mount.showsWhatItCovers(mounts))
                .map(Mount::point)
                .toList();
    }

    private boolean showsWhatItCovers(Map<String, Mount> mounts) {
        Mount below = mounts.get(parent);
        return below != null
                && fileSystem.equals(below.fileSystem)
                && folder(point).startsWith(folder(below.point))
                && folder(root)
                        .equals(folder(below.root)
                                + folder(point).substring(folder(below.point).length()));
    }

    private static String folder(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
