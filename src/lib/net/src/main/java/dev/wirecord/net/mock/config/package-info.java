/** Topic, group and broker configs, and the APIs that describe and alter them. */
@NullMarked
package dev.wirecord.net.mock.config;

import org.jspecify.annotations.NullMarked;
