package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.properties.Checkout.Build;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.Processor;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;

/**
 * A model of IntelliJ IDEA's builder (JPS), based on its sources of 2025.
 *
 * <ol>
 *   <li>It wraps processors, their environment and the filer in dynamic proxies.
 *   <li>It has no source path, and throws {@link FileNotFoundException} for a missing resource.
 *   <li>It first deletes the classes of changed and deleted sources, but not those generated from them.
 *   <li>After a deletion, it compiles only hand-written users.
 *   <li>It keeps the files of a failed build, and compiles those sources again.
 *   <li>It compiles the whole module if a generated class that was not just written uses a changed signature, and the users of a
 *       changed constant.
 *   <li>On JDK 17, its output files report the time 0, and a generated file is owned by those of its origins that were compiled
 *       with it. An edit of one owner compiles all of them, and a deletion of one deletes the file.
 * </ol>
 */
final class IntelliJBuilder extends IncrementalBuilder {

    private final boolean isJdk17;
    private final Map<Path, Set<String>> owners = new HashMap<>();
    private final Map<String, ClassMembers> members = new HashMap<>();
    private final Set<String> generated = new HashSet<>();
    private final Set<String> justGenerated = new HashSet<>();

    IntelliJBuilder(Checkout checkout, boolean isJdk17) {
        super(checkout);
        this.isJdk17 = isJdk17;
    }

    @Override
    void delete(String source) throws IOException {
        super.delete(source);
        members.remove(source);
        deleteOwnedFiles(Set.of(source));
    }

    private void deleteOwnedFiles(Set<String> sources) throws IOException {
        for (Path file : List.copyOf(owners.keySet())) {
            if (!Collections.disjoint(owners.get(file), sources)) {
                Files.deleteIfExists(file);
                owners.remove(file);
            }
        }
    }

    @Override
    Build compileStale() throws IOException {
        for (Set<String> together : owners.values()) {
            if (!Collections.disjoint(together, stale)) {
                stale.addAll(together);
            }
        }
        deleteOwnedFiles(stale);
        for (String source : stale) {
            checkout.deleteClasses(source);
        }
        justGenerated.clear();
        Build build;
        try (StandardJavaFileManager files = JAVAC.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            files.setLocation(StandardLocation.SOURCE_PATH, List.of());
            build = checkout.compile(JAVAC, files, stale, new FileManager(files), each -> proxy(Processor.class, each));
        }
        return build.isSuccessful() && stale.addAll(affectedSources()) ? compileStale() : build;
    }

    /** Returns the sources that must follow the changed signatures and constants of this compilation. */
    private Set<String> affectedSources() throws IOException {
        Set<String> affected = new HashSet<>();
        Set<String> lost = new HashSet<>();
        for (String source : stale) {
            ClassMembers now = ClassMembers.of(checkout.classesOf(source));
            ClassMembers before = members.getOrDefault(source, now);
            members.put(source, now);
            before.declared().stream()
                    .filter(member -> !now.declared().contains(member))
                    .forEach(lost::add);
            if (!now.constants().containsAll(before.constants())) {
                affected.addAll(usersOf(source));
            }
        }
        for (String source : lost.isEmpty() ? Set.<String>of() : generated) {
            if (!justGenerated.contains(source)
                    && !Collections.disjoint(
                            lost, ClassMembers.of(checkout.classesOf(source)).used())) {
                affected.addAll(project().paths(Project.APP));
            }
        }
        return affected;
    }

    private <T> T proxy(Class<T> type, T delegate) {
        return type.cast(
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, new Wrapper(delegate)));
    }

    private final class Wrapper implements InvocationHandler {

        private final Object delegate;

        Wrapper(Object delegate) {
            this.delegate = delegate;
        }

        @Override
        public @Nullable Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("init")) {
                arguments[0] = proxy(ProcessingEnvironment.class, (ProcessingEnvironment) arguments[0]);
            }
            Object result;
            try {
                result = method.invoke(delegate, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (method.getName().equals("createSourceFile")) {
                String source =
                        Checkout.GENERATED + "/" + arguments[0].toString().replace('.', '/') + ".java";
                generated.add(source);
                justGenerated.add(source);
            }
            if (isJdk17
                    && result instanceof FileObject file
                    && arguments[arguments.length - 1] instanceof Element[] origins) {
                Set<String> sources = owners.computeIfAbsent(Path.of(file.toUri()), any -> new HashSet<>());
                Stream.of(origins)
                        .map(IntelliJBuilder::sourceOf)
                        .filter(stale::contains)
                        .forEach(sources::add);
            }
            return result instanceof Filer filer ? proxy(Filer.class, filer) : result;
        }
    }

    private static String sourceOf(Element origin) {
        String path = Project.APP + origin.toString().replace('.', '/');
        if (origin instanceof PackageElement) {
            return path + "/package-info.java";
        }
        Element parent = origin.getEnclosingElement();
        return parent instanceof PackageElement ? path + ".java" : sourceOf(parent);
    }

    private final class FileManager extends ForwardingJavaFileManager<JavaFileManager> {

        FileManager(JavaFileManager files) {
            super(files);
        }

        @Override
        public FileObject getFileForInput(Location location, String packageName, String name) throws IOException {
            FileObject file = super.getFileForInput(location, packageName, name);
            if (file == null) {
                throw new FileNotFoundException(name);
            }
            return file;
        }

        @Override
        public FileObject getFileForOutput(Location location, String packageName, String name, FileObject sibling)
                throws IOException {
            FileObject file = super.getFileForOutput(location, packageName, name, sibling);
            return isJdk17 ? new FileWithoutTime(file) : file;
        }

        @Override
        public boolean isSameFile(FileObject one, FileObject other) {
            return one.toUri().equals(other.toUri());
        }
    }

    private static final class FileWithoutTime extends SimpleJavaFileObject {

        private final FileObject file;

        FileWithoutTime(FileObject file) {
            super(file.toUri(), JavaFileObject.Kind.OTHER);
            this.file = file;
        }

        @Override
        public InputStream openInputStream() throws IOException {
            return new FileInputStream(Path.of(uri).toFile());
        }

        @Override
        public OutputStream openOutputStream() throws IOException {
            return file.openOutputStream();
        }
    }
}
