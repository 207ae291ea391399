/** An event that is stored in a topic, declared with one annotation. */
package dev.wirecord.samples.events;
