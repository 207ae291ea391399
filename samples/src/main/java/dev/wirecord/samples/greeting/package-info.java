/** The example of messages.md: one message, encoded and decoded. */
package dev.wirecord.samples.greeting;
