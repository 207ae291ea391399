/** Schemas that are read as they are shown. */
package dev.wirecord.explorer.older;
