package dev.wirecord.net.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imitates the mounts on which every file has the same permissions, and that reject or ignore {@code chmod}. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class OwnerOnlyFileTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failsIfOtherUsersKeepAccess(boolean rejectsChmod) throws IOException {
        PosixFileAttributeView file = withFixedPermissions("rw-r-----", rejectsChmod);

        assertThrows(IOException.class, () -> OwnerOnlyFile.restrict(file));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptsAMountThatIsPrivateAnyway(boolean rejectsChmod) throws IOException {
        PosixFileAttributeView file = withFixedPermissions("rwx------", rejectsChmod);

        assertDoesNotThrow(() -> OwnerOnlyFile.restrict(file));
    }

    private PosixFileAttributeView withFixedPermissions(String permissions, boolean rejectsChmod) throws IOException {
        Path file = Files.createFile(folder.resolve("recording"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
        return (PosixFileAttributeView) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PosixFileAttributeView.class}, (_, method, _) -> {
                    if (rejectsChmod && method.getName().equals("setPermissions")) {
                        throw new IOException("Operation not permitted");
                    }
                    return attributes;
                });
    }
}
