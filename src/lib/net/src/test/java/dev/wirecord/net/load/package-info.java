/** Measures what a proxy costs, and the mock beside a broker: {@code mvn -q -DskipTests -Pload verify -pl src/lib/net -am}. */
@NullMarked
package dev.wirecord.net.load;

import org.jspecify.annotations.NullMarked;
