    @KafkaSchemas
 // ^ [SchemaClassesStale] The records of package dev.wirecord.processor.problem.stale cannot be imported again, because javac has already loaded their old class files, and would mix the two. Clean the build, as with `mvn clean`; in IntelliJ IDEA, choose Build > Rebuild Project after each edit of a schema file. If a jar on the class path has these classes, remove it or rename the package.
package dev.wirecord.processor.problem.stale;

import dev.wirecord.annotation.KafkaSchemas;
