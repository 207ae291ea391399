/**
 * What differs between javac, Eclipse's compiler and Gradle. Only this package names their own types, and it loads javac's only
 * when they are needed, because ecj can run without them.
 */
package dev.wirecord.processor.compiler;
