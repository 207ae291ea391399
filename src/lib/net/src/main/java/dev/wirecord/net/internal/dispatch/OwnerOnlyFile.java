package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.limits.SafeLogger;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Opens files that only their owner can access, where the file system has POSIX permissions or ACLs. */
final class OwnerOnlyFile {

    private static final Logger LOG = SafeLogger.of(OwnerOnlyFile.class);

    private static final Set<PosixFilePermission> OWNER_ONLY =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private OwnerOnlyFile() {}

    /**
     * Opens a new or empty file. Pipes and devices keep their permissions.
     *
     * @throws IOException if the file has content, which may be the only copy of an earlier recording
     */
    static OutputStream open(Path file) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > 0) {
            throw new IOException("the file is not empty; name another file, or delete it first");
        }
        if (isPosix(file) && Files.notExists(file)) {
            // Set at creation, or another user could open the file before its permissions change.
            Files.newByteChannel(
                            file,
                            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                            PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                    .close();
        }
        OutputStream out = Files.newOutputStream(file);
        if (Files.isRegularFile(file)) {
            restrict(file);
        }
        return out;
    }

    private static void restrict(Path file) {
        AclFileAttributeView acl = Files.getFileAttributeView(file, AclFileAttributeView.class);
        try {
            if (isPosix(file)) {
                Files.setPosixFilePermissions(file, OWNER_ONLY);
            } else if (acl != null) {
                acl.setAcl(List.of(AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(acl.getOwner())
                        .setPermissions(AclEntryPermission.values())
                        .build()));
            }
        } catch (IOException e) {
            // FAT and some network mounts reject the change, as does a file that another user owns.
            LOG.log(
                    Level.WARNING,
                    "Failed to restrict " + file + " to its owner; other users may be able to read it",
                    e);
        }
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
