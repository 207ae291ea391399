import org.gradle.api.Project
import org.gradle.api.Task
import org.gradle.api.artifacts.Dependency
import org.gradle.api.artifacts.dsl.DependencyHandler
import org.gradle.api.artifacts.dsl.RepositoryHandler
import org.gradle.api.tasks.TaskContainer
import org.gradle.api.tasks.TaskProvider
import org.gradle.api.tasks.compile.JavaCompile
import org.gradle.plugin.use.PluginDependenciesSpec

// What Gradle declares for build files in Kotlin, besides its classes. The classes that have it are in no public repository.

external fun Project.plugins(block: PluginDependenciesSpec.() -> Unit)

external fun Project.repositories(block: RepositoryHandler.() -> Unit)

external fun Project.dependencies(block: DependencyHandler.() -> Unit)

external fun DependencyHandler.implementation(notation: Any): Dependency?

external fun DependencyHandler.annotationProcessor(notation: Any): Dependency?

external fun DependencyHandler.testAnnotationProcessor(notation: Any): Dependency?

val TaskContainer.compileJava: TaskProvider<JavaCompile>
    external get

val TaskContainer.compileTestJava: TaskProvider<JavaCompile>
    external get

external operator fun <T : Task> TaskProvider<T>.invoke(block: T.() -> Unit)
