/** Entry points for reading bytes in any text form, packets and log lines, and for identifying the messages in them. */
package dev.wirecord.explorer.input;
