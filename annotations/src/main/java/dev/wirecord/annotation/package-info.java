/**
 * Annotations for records and packages, from which {@code javac} generates Kafka codecs.
 *
 * <p>{@link dev.wirecord.annotation.KafkaMessage} declares a message, and {@link dev.wirecord.annotation.KafkaField}
 * configures a field. {@link dev.wirecord.annotation.KafkaEvent} is the shorthand for a record that is stored in a topic.
 * Here {@code note} exists from version 1, {@code priority} is a tagged field, and {@code Line} is a struct:
 *
 * <pre>{@code
 * @KafkaMessage(type = MessageType.REQUEST, apiKey = 1000, versions = "0-1", flexible = "0+")
 * record OrderRequest(
 *         List<Line> lines,
 *         @KafkaField(versions = "1+") Optional<String> note,
 *         @KafkaField(tag = 0, defaultValue = "5") int priority) {
 *
 *     @KafkaStruct(name = "OrderLine")
 *     record Line(String item, int quantity) {}
 * }
 * }</pre>
 *
 * <p>A version range has one of four forms: {@code "3"} is version 3 alone, {@code "0-4"} is 0 to 4, both included,
 * {@code "2+"} is 2 and all later versions, {@code "none"} is no version at all. Numbers are decimal and lie within 0
 * to 32767. The grammar is that of Kafka's own message schemas.
 */
package dev.wirecord.annotation;
