package org.example.gradle;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.gradle.api.Project;
import org.gradle.api.internal.file.FileCollectionFactory;
import org.gradle.api.internal.project.ProjectInternal;
import org.gradle.api.internal.tasks.properties.DefaultTaskProperties;
import org.gradle.api.internal.tasks.properties.InputFilePropertySpec;
import org.gradle.api.internal.tasks.properties.PropertyWalker;
import org.gradle.api.internal.tasks.properties.TaskProperties;
import org.gradle.api.publish.PublishingExtension;
import org.gradle.api.publish.maven.MavenArtifact;
import org.gradle.api.publish.maven.MavenPublication;
import org.gradle.api.tasks.bundling.Jar;
import org.gradle.api.tasks.compile.JavaCompile;
import org.gradle.execution.ProjectExecutionServices;
import org.gradle.internal.fingerprint.FileCollectionFingerprinterRegistry;
import org.gradle.internal.hash.HashCode;
import org.gradle.internal.snapshot.FileSystemMirror;
import org.gradle.internal.snapshot.impl.DefaultFileSystemMirror;
import org.gradle.testfixtures.ProjectBuilder;

/**
 * A project whose build file Gradle has read. Tasks do not run outside of Gradle, so javac compiles here, with the paths
 * and arguments that Gradle's own tasks have for it.
 */
final class GradleProject {

    private final Project project;

    /** Reads {@code build.gradle} in that folder. */
    GradleProject(Path folder, Path home) {
        this(folder, home, Map.of());
    }

    /** Reads {@code build.gradle} with project properties, which {@code -P} sets on the command line. */
    GradleProject(Path folder, Path home, Map<String, String> properties) {
        project = ProjectBuilder.builder()
                .withProjectDir(folder.toFile())
                .withGradleUserHomeDir(home.toFile())
                .build();
        properties.forEach(project.getExtensions().getExtraProperties()::set);
        project.getGradle().getStartParameter().setOffline(true);
        ((ProjectInternal) project).evaluate();
    }

    JavaCompile task(String name) {
        return (JavaCompile) project.getTasks().getByName(name);
    }

    /** Returns the artifacts of a Maven publication. */
    Set<MavenArtifact> artifacts(String publication) {
        PublishingExtension publishing = project.getExtensions().getByType(PublishingExtension.class);
        return ((MavenPublication) publishing.getPublications().getByName(publication)).getArtifacts();
    }

    /** Returns the paths that a task would write into its jar. */
    List<String> jarEntries(String task) {
        List<String> entries = new ArrayList<>();
        ((Jar) project.getTasks().getByName(task))
                .getRootSpec()
                .walk(spec -> spec.getSource()
                        .forEach(file -> entries.add(
                                spec.getDestPath().append(true, file.getName()).getPathString())));
        return entries;
    }

    /** Returns Gradle's hash of each file input of a task. Gradle skips the task if none of them has changed. */
    Map<String, String> inputHashes(String task) {
        ProjectExecutionServices services = new ProjectExecutionServices((ProjectInternal) project);
        // Gradle caches file contents until the end of a build.
        ((DefaultFileSystemMirror) services.get(FileSystemMirror.class)).beforeOutputChange();
        FileCollectionFingerprinterRegistry fingerprinters = services.get(FileCollectionFingerprinterRegistry.class);
        TaskProperties properties = DefaultTaskProperties.resolve(
                services.get(PropertyWalker.class), services.get(FileCollectionFactory.class), task(task));
        Map<String, String> hashes = new TreeMap<>();
        for (InputFilePropertySpec input : properties.getInputFileProperties()) {
            HashCode hash = fingerprinters
                    .getFingerprinter(input.getNormalizer())
                    .fingerprint(input.getPropertyFiles())
                    .getHash();
            hashes.put(input.getPropertyName(), hash.toString());
        }
        return hashes;
    }

    /** Compiles what the task would compile, to where it would. */
    void compile(String task) throws IOException {
        JavaCompile compile = task(task);
        File classes = compile.getDestinationDir();
        Files.createDirectories(classes.toPath());
        List<String> options = new ArrayList<>(List.of(
                "-d",
                classes.getPath(),
                "-classpath",
                compile.getClasspath().getAsPath(),
                "-processorpath",
                compile.getOptions().getAnnotationProcessorPath().getAsPath()));
        options.addAll(compile.getOptions().getAllCompilerArgs());
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            boolean isCompiled = javac.getTask(
                            errors,
                            files,
                            null,
                            options,
                            null,
                            files.getJavaFileObjectsFromFiles(
                                    compile.getSource().getFiles()))
                    .call();
            if (!isCompiled) {
                throw new AssertionError(errors);
            }
        }
    }

    /** Runs a program with the classes and jars that a source set has at run time, and returns what it prints. */
    String run(String sourceSet, String program) throws IOException {
        String name = sourceSet.equals("main") ? "runtimeClasspath" : sourceSet + "RuntimeClasspath";
        String jars = project.getConfigurations().getByName(name).getAsPath();
        String classes = task("compileJava").getDestinationDir()
                + File.pathSeparator
                + task("compileTestJava").getDestinationDir();
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-classpath",
                        classes + File.pathSeparator + jars,
                        program)
                .redirectErrorStream(true)
                .start();
        return new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
