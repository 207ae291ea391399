/** The codec for messages that have a schema but no record. */
package dev.wirecord.explorer.schemas.codec;
