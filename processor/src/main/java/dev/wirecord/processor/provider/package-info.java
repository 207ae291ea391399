/** Writes the provider that lists a compilation's codecs, and checks that a registry can load it. */
package dev.wirecord.processor.provider;
