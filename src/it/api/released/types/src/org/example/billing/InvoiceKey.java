package org.example.billing;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.time.LocalDate;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** A topic key without flexible versions. Its bytes decide the partition, so the order of its collections matters. */
@KafkaMessage(type = MessageType.DATA, versions = "0")
public record InvoiceKey(Sku sku, LocalDate day, OptionalInt region, Set<Long> accounts, Map<String, Status> filters) {}
