/**
 * Codecs, and the registry that finds them by API key and version, by record or by name.
 *
 * <p>Programs start with {@link dev.wirecord.codec.CodecRegistry}, which lists each {@link dev.wirecord.codec.Api} and
 * {@link dev.wirecord.codec.CodecEntry}. {@link dev.wirecord.codec.MessageCodec} and
 * {@link dev.wirecord.codec.VersionedCodec} encode and decode message bodies.
 * {@link dev.wirecord.codec.NegotiatedVersions} chooses a version from a peer's
 * {@link dev.wirecord.codec.ApiVersionRange}, and {@link dev.wirecord.codec.KafkaRequest} declares a request's response
 * type.
 *
 * <p>Only generated code needs {@link dev.wirecord.codec.CodecProvider}, {@link dev.wirecord.codec.CodecEntries},
 * {@link dev.wirecord.codec.Conversions}, {@link dev.wirecord.codec.TimeConversions},
 * {@link dev.wirecord.codec.ScalarStructs}, {@link dev.wirecord.codec.TaggedReads},
 * {@link dev.wirecord.codec.TaggedWrites}, {@link dev.wirecord.codec.EnumCodec},
 * {@link dev.wirecord.codec.ClassValues}, {@link dev.wirecord.codec.FieldRestorer} and
 * {@link dev.wirecord.codec.SealedCases}. It shares {@link dev.wirecord.codec.TopicPair} with the filter chain.
 */
package dev.wirecord.codec;
