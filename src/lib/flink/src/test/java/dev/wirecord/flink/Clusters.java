package dev.wirecord.flink;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.TemporaryClassLoaderContext;

/** Runs Flink on the loopback interface, with its files in a test's directory. */
final class Clusters {

    static final int TIMEOUT_SECONDS = 90;

    private Clusters() {}

    /** Returns a cluster that has not been started, with one slot in each TaskManager. */
    static MiniCluster create(Path directory, int taskManagers) {
        Configuration config = Configuration.fromMap(Map.of(
                "jobmanager.bind-host", "127.0.0.1",
                "taskmanager.bind-host", "127.0.0.1",
                "rest.bind-address", "127.0.0.1",
                "io.tmp.dirs", directory.toString()));
        return new MiniCluster(new MiniClusterConfiguration.Builder()
                .setConfiguration(config)
                .withRandomPorts()
                .setNumTaskManagers(taskManagers)
                .setNumSlotsPerTaskManager(1)
                .build());
    }

    /** Submits the job that {@code com.example.Job.define(env, argument)} of a generation defines. */
    static JobID submit(
            MiniCluster cluster,
            Generation generation,
            Configuration config,
            String argument,
            SavepointRestoreSettings savepoint)
            throws Exception {
        // Flink registers a configured factory once for each class, so every job gets a class loader, as on a cluster.
        try (var loader = new URLClassLoader(generation.loader().getURLs())) {
            JobGraph graph;
            TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
            try (context) {
                StreamExecutionEnvironment env = new StreamExecutionEnvironment(config, loader);
                loader.loadClass("com.example.Job")
                        .getMethod("define", StreamExecutionEnvironment.class, String.class)
                        .invoke(null, env, argument);
                graph = env.getStreamGraph().getJobGraph(loader, null);
            }
            // The tasks load the records from here, with Flink's own user code class loader.
            graph.setClasspaths(List.of(loader.getURLs()));
            graph.setSavepointRestoreSettings(savepoint);
            return cluster.submitJob(graph).get(TIMEOUT_SECONDS, SECONDS).getJobID();
        }
    }

    /** Waits for a job to fail, and returns the stack trace. */
    static String failure(MiniCluster cluster, JobID job) throws Exception {
        return cluster.requestJobResult(job)
                .get(TIMEOUT_SECONDS, SECONDS)
                .getSerializedThrowable()
                .orElseThrow()
                .getFullStringifiedStackTrace();
    }

    /** Stops a job with a savepoint, and returns the savepoint's path. */
    static String stop(MiniCluster cluster, JobID job, Path directory) throws Exception {
        String target = directory.resolve("savepoints").toUri().toString();
        return cluster.stopWithSavepoint(job, target, false, SavepointFormatType.CANONICAL)
                .get(TIMEOUT_SECONDS, SECONDS);
    }
}
