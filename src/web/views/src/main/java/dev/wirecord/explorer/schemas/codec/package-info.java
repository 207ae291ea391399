/** The codec for messages that have a schema but no record. Internal: its types may change in any release. */
package dev.wirecord.explorer.schemas.codec;
