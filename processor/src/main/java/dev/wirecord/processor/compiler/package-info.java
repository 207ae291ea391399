/**
 * What differs between javac and Eclipse's compiler. Only this package names their own types, and it loads javac's only
 * when they are needed, because ecj can run without them.
 */
package dev.wirecord.processor.compiler;
