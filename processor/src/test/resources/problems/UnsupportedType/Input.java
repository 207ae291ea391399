package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            Integer boxed,
            //      ^ [UnsupportedType] Integer has no Kafka encoding. Use int, or Optional<Integer> if it can be absent.
            float[] ratios,
            //      ^ [UnsupportedType] float[] has no Kafka encoding. Use List<Float>.
            char[] letters,
            //     ^ [UnsupportedType] char[] has no Kafka encoding. Use List<Character> with an adapter: `@KafkaField(adapter = X.class)`, where X has `static W toWire(char)` and `static char fromWire(W)` for a supported type W.
            List<Optional<String>> groups,
            //                     ^ [UnsupportedType] List<Optional<String>> has no Kafka encoding. Use a record with one component in place of Optional<String>.
            List<Map<String, String>> maps,
            //                        ^ [UnsupportedType] List<Map<String, String>> has no Kafka encoding. Use a record with one component in place of Map<String, String>.
            java.time.Duration[] timeouts,
            //                   ^ [UnsupportedType] Duration[] has no Kafka encoding. Use List<Duration>.
            String[] topics,
            //       ^ [UnsupportedType] String[] has no Kafka encoding. Use List<String>.
            int[][] matrix,
            //      ^ [UnsupportedType] int[][] has no Kafka encoding. Use List<int[]> with a record with one component in place of int[].
            List<List<Integer>> lists,
            //                  ^ [UnsupportedType] List<List<Integer>> has no Kafka encoding. Use a record with one component in place of List<Integer>.
            List<dev.wirecord.record.Records> batches,
            //                                ^ [UnsupportedType] List<Records> has no Kafka encoding. Use a record with one component in place of Records.
            List<? extends Entry> entries,
            //                    ^ [UnsupportedType] List<? extends Input.Entry> has no Kafka encoding. Use Input.Entry in place of ? extends Input.Entry.
            @SuppressWarnings("rawtypes") List raw,
            //                                 ^ [UnsupportedType] List has no Kafka encoding. Use List with the type of its elements.
            Object any,
            //     ^ [UnsupportedType] Object has no Kafka encoding. Use an adapter: `@KafkaField(adapter = X.class)`, where X has `static W toWire(Object)` and `static Object fromWire(W)` for a supported type W.
            Optional<Locale> locale,
            //               ^ [UnsupportedType] Optional<Locale> has no Kafka encoding. Use an adapter: `@KafkaField(adapter = X.class)`, where X has `static W toWire(Locale)` and `static Locale fromWire(W)` for a supported type W.
            TreeMap<String, Long> sorted,
            //                    ^ [UnsupportedType] TreeMap<String, Long> has no Kafka encoding. Use Map<String, Long>.
            Collection<String> names,
            //                 ^ [UnsupportedType] Collection<String> has no Kafka encoding. Use List<String>.
            Set<Entry> set,
            //         ^ [UnsupportedType] Set<Input.Entry> has no Kafka encoding. Use List<Input.Entry>, because the elements of a Set must be scalars; or @KafkaValue on Input.Entry, if no released message has it as a struct.
            Set<byte[]> digests,
            //          ^ [UnsupportedType] Set<byte[]> has no Kafka encoding. Use ByteBuffer in place of byte[], which Java compares by identity.
            Map<List<String>, Long> byPath,
            //                      ^ [UnsupportedType] Map<List<String>, Long> has no Kafka encoding. Use a List of records with a key and a value, because the keys of a Map must be scalars.
            Optional<OptionalInt> twice,
            //                    ^ [UnsupportedType] Optional<OptionalInt> has no Kafka encoding. Use OptionalInt.
            Language language) {}

    record Entry(int id) {}

    @KafkaValue record Language(Locale value) {}
    //                                 ^ [UnsupportedType] Locale has no Kafka encoding. Use an adapter: `@KafkaField(adapter = X.class)`, where X has `static W toWire(Locale)` and `static Locale fromWire(W)` for a supported type W.
}
