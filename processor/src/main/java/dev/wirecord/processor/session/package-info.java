/** Connects the wire lock and the schema export to a compilation: whether they apply, and when their files are written. */
package dev.wirecord.processor.session;
