/** The schema-based JSON converter, shared with the wirecord command. Not API: any release may change it. */
package dev.wirecord.json.internal;
