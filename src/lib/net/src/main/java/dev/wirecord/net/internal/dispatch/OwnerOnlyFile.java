package dev.wirecord.net.internal.dispatch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Opens files that only their owner can access, where the file system has POSIX permissions or ACLs. */
final class OwnerOnlyFile {

    private static final Set<PosixFilePermission> OWNER_ONLY =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private OwnerOnlyFile() {}

    /**
     * Opens a new or empty file. Pipes and devices keep their permissions.
     *
     * @throws IOException if the file has content, which may be the only copy of an earlier recording, or if other users
     *     would keep access to it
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
            try {
                restrict(file);
            } catch (IOException e) {
                out.close();
                throw new IOException(
                        "other users could read it, because its permissions cannot be restricted to its owner; name a new"
                                + " file on a file system with permissions, such as one in your home directory",
                        e);
            }
        }
        return out;
    }

    private static void restrict(Path file) throws IOException {
        AclFileAttributeView acl = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (isPosix(file)) {
            restrict(Files.getFileAttributeView(file, PosixFileAttributeView.class));
        } else if (acl != null) {
            acl.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(acl.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .build()));
        }
    }

    /** Checks the permissions before and after the change, which FAT and some network mounts reject or silently ignore. */
    static void restrict(PosixFileAttributeView file) throws IOException {
        if (isShared(file)) {
            file.setPermissions(OWNER_ONLY);
            if (isShared(file)) {
                throw new IOException("the file system has ignored the change");
            }
        }
    }

    private static boolean isShared(PosixFileAttributeView file) throws IOException {
        return !PosixFilePermissions.toString(file.readAttributes().permissions())
                .endsWith("------");
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
