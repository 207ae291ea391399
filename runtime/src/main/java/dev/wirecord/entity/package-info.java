/**
 * Lists, renames and drops the topics, groups and transactional ids in any request or response, without decoding it.
 * Start with {@link dev.wirecord.entity.Entities}.
 */
@NullMarked
package dev.wirecord.entity;

import org.jspecify.annotations.NullMarked;
