package dev.wirecord.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The types that a module offers to programs: the public ones in the packages that it exports. */
final class PublicTypes {

    private PublicTypes() {}

    /** Those of the module that {@code member} comes from, a jar or a folder of classes. */
    static List<Class<?>> besides(Class<?> member) {
        try {
            Path place = Path.of(
                    member.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(place)) {
                return in(place);
            }
            try (FileSystem jar = FileSystems.newFileSystem(URI.create("jar:" + place.toUri()), java.util.Map.of())) {
                return in(jar.getPath("/"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Finds a public type by its name in a description, such as {@code explorer.site.MessageView.Cell}. */
    static Optional<Class<?>> named(String name) {
        String binaryName =
                ("dev.wirecord." + name).replaceAll("<.*", "").replaceAll("(?<=\\.[A-Z]\\w{0,99})\\.", "\\$");
        try {
            return Optional.<Class<?>>of(Class.forName(binaryName, false, PublicTypes.class.getClassLoader()))
                    .filter(PublicTypes::isPublic);
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    private static List<Class<?>> in(Path root) throws IOException {
        Predicate<String> exported = exportedPackages(root);
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                    .map(file ->
                            file.substring(0, file.length() - ".class".length()).replaceAll("[/\\\\]", "."))
                    .filter(name -> exported.test(name.substring(0, name.lastIndexOf('.'))))
                    .<Class<?>>map(PublicTypes::load)
                    .filter(PublicTypes::isPublic)
                    .toList();
        }
    }

    /** A jar without a module descriptor offers all of its packages. */
    private static Predicate<String> exportedPackages(Path root) throws IOException {
        Path file = root.resolve("module-info.class");
        if (!Files.exists(file)) {
            return name -> true;
        }
        try (InputStream descriptor = Files.newInputStream(file)) {
            return ModuleDescriptor.read(descriptor).exports().stream()
                    .filter(each -> !each.isQualified())
                    .map(Exports::source)
                    .toList()::contains;
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PublicTypes.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isPublic(Class<?> type) {
        boolean isSeen = Modifier.isPublic(type.getModifiers()) || Modifier.isProtected(type.getModifiers());
        return isSeen
                && !type.isAnonymousClass()
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }
}
